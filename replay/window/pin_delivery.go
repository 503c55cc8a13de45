package window

import (
	"context"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// Delivery is how a node has got an entry in a snapshot.
type Delivery struct {
	View    replay.View // has the way from the entry's request to the install
	Entry   sm.ID       // any copy
	Install sm.ID       // 0 if the events show none
}

// FindDelivery returns the newest delivery of an entry like n3:2/4 to its node. It fails like With.
func FindDelivery(ctx context.Context, v replay.View, entry cond.Ref) (Delivery, error) {
	anyCopy := entry
	anyCopy.Node = ""
	withCopies, _, err := With(ctx, v, anyCopy)
	if err != nil {
		return Delivery{}, err
	}

	var d Delivery
	found := withCopies.Find(anyCopy)
	refs := []cond.Ref{anyCopy}
	for _, install := range withCopies.InstallsOf(found.Machine) {
		refs = append(refs, install.Ref()) // the sender may have got it in a snapshot too
		if install.Node() == entry.Node {
			d = Delivery{Entry: found.ID(), Install: install.ID()}
		}
	}

	if d.Install != 0 {
		d.View, _, err = WithLifetime(ctx, v, refs...)
	}
	return d, err
}
