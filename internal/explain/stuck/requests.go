package stuck

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// requestKinds are the requests other than writes that can wait forever. A transfer has a timeout.
//
//raftscope:covers userRequestKind
//raftscope:except Exec Transfer: they are writes, or have a timeout
var requestKinds = []struct {
	kind      *sm.Kind
	one, many string
}{
	{catalog.Read, "read", "reads"},
	{catalog.ConfigChange, "membership change", "membership changes"},
	{catalog.UserRestore, "restore of a backup", "restores of a backup"},
}

// requests reports the requests without an answer, with what the oldest of a kind waits for. It leaves out the nodes for which
// known already says that no client gets an answer.
func (m stuckCheck) requests(known []Item) (all []Item) {
	for _, r := range requestKinds {
		open := m.Unfinished(r.kind)
		if len(open) == 0 || open[0].Born() > m.due {
			continue
		}
		for _, node := range m.Nodes() {
			queue := slices.DeleteFunc(slices.Clone(open), func(request replay.MachineView) bool { return request.Node() != node })
			told := slices.ContainsFunc(known, func(x Item) bool { return x.Node == node && (x.Kind == Shutdown || x.Kind == Writes || x.Kind == Disk) })
			if told || len(queue) == 0 || queue[0].Born() > m.due {
				continue
			}
			n, oldest := len(queue), queue[0]
			line := fmt.Sprintf(human.Pick(n, "%s %s on %s has had no response for %s", "%s %s on %s have had no response for up to %s"),
				human.Thousands(n), human.Pick(n, r.one, r.many), node, m.since(oldest.Born()))
			s := latency.PendingRequest(m.View, oldest)
			if m.waitsForBytes(s) {
				continue
			}
			waitsFor := human.Pick(n, ", and waits for ", ". The oldest waits for ")
			if batch, ok := facts.OversizedForMajority(m.View, node); ok && s.Cause.Resource == latency.OnBandwidth {
				line += waitsFor + Oversized(batch)
			} else if len(s.Chain) > 0 && !s.Unnamed() {
				line += waitsFor + s.RootReason()
			}
			all = append(all, Item{Kind: Requests, Node: node, Count: n, Since: oldest.Born(), Line: line, Cause: m.causedBy(m.Of(s.Operation()))})
		}
	}
	return all
}
