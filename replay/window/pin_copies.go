package window

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Trees also follow links that no event states: see replay/tree_links.go. This file pins both ends of these. It may pin more.

// contentKey names an entry, or a snapshot on one node.
type contentKey struct {
	catalog.Position        // a snapshot only has the index
	snapshotOn       string // empty for an entry
}

// contentHolder is a copy of an entry or its fsm-apply, or an operation that writes, restores or sends a snapshot.
type contentHolder struct {
	id   sm.ID
	node string
	contentKey
}

// contentFamily has the pinned holders of the same content. Derived links only lead from older ones to younger ones.
type contentFamily struct {
	nodes       map[sm.ID]string // by holder
	effectsFrom sm.ID            // the oldest one whose effects are needed, or 0
	causesUntil sm.ID            // the youngest one whose causes are needed, or 0
	installed   map[string]sm.ID // by node, the newest pinned install that has brought the entry
}

// direction returns which links of a holder are needed.
func (f *contentFamily) direction(id sm.ID) (d linkDirection) {
	if f.effectsFrom != 0 && id >= f.effectsFrom {
		d |= effects
	}
	if id <= f.causesUntil {
		d |= causes
	}
	return d
}

// snapshotInstall is a snapshot that a node has received.
type snapshotInstall struct {
	id, message sm.ID
	node        string
	index       uint64
	done        bool // within its window
}

// logWipe is the start of a node whose log a user has deleted or replaced. For a power cut, life is the last machine before it.
type logWipe struct {
	life sm.ID
	node string
}

// join adds a pinned holder to its family.
func (p *pinFinder) join(h contentHolder, d linkDirection) {
	f := p.families[h.contentKey]
	if f == nil {
		f = &contentFamily{nodes: map[sm.ID]string{}, installed: map[string]sm.ID{}}
		p.families[h.contentKey] = f
		p.changes++
	}
	f.nodes[h.id] = h.node
	if h.snapshotOn == "" {
		p.copies[h.id] = h
	}

	news := d &^ f.direction(h.id)
	if news&effects != 0 {
		f.effectsFrom = h.id
		p.changes++
	}
	if news&causes != 0 {
		f.causesUntil = h.id
		p.changes++
	}

	// The tree of an entry has all of its copies, even the older ones.
	if h.snapshotOn == "" && f.effectsFrom > 1 && slices.Contains(p.roots, h.id) {
		f.effectsFrom = 1
		p.changes++
	}
}

// addFamilies pins the holders in a window that have the content of a pin. It reports whether there are new links to follow.
func (p *pinFinder) addFamilies(g *linkGraph) (more bool) {
	for _, h := range g.holders {
		if d, pinned := p.links[h.id]; pinned {
			p.join(h, d)
		}
	}

	for _, h := range g.holders {
		if f := p.families[h.contentKey]; f != nil {
			f.nodes[h.id] = h.node
			d := f.direction(h.id)
			isNews := p.add(h.id, d)
			more = more || isNews && d != 0
		}
	}
	return more
}

// mayHaveFamily reports whether a window may have a holder that a pin leads to.
func (p *pinFinder) mayHaveFamily(window int) bool {
	w := &p.windows[window]
	for c, f := range p.families {
		if c.snapshotOn == "" {
			if w.Entries.Has(c.Index) || p.hasBirth(window, catalog.FSMApply, "") {
				return true
			}
			continue
		}

		reads := p.hasBirth(window, catalog.Restore, c.snapshotOn) || p.hasBirth(window, catalog.InstallRPC, c.snapshotOn)
		if reads && f.direction(w.To.Machine)&effects != 0 {
			return true
		}
		if w.From.Machine < f.causesUntil && p.hasBirth(window, catalog.Snapshot, c.snapshotOn) && p.hasReached(window, c.Index) {
			return true
		}
	}
	return false
}

// hasBirth reports whether a machine of a kind is born on a node in a window.
func (p *pinFinder) hasBirth(window int, kind *sm.Kind, node string) bool {
	before := 0
	if window > 0 {
		before = p.windows[window-1].Born[kind.Name()][node]
	}
	return p.windows[window].Born[kind.Name()][node] > before
}

// hasReached reports whether a snapshot in a window can end at an index. That of a backup comes just before its first entry.
func (p *pinFinder) hasReached(window int, index uint64) bool {
	soFar := p.windows[:min(window+2, len(p.windows))]
	return slices.ContainsFunc(soFar, func(w Summary) bool { return w.Entries.Last >= index })
}

// addDeliveries pins the snapshots that have taken a pinned entry to a node without a copy. It needs all copies.
func (p *pinFinder) addDeliveries() error {
	forged := false
	for n := range p.windows {
		forged = forged || slices.ContainsFunc(p.windows[n].Commands, mayForge)
		mayWipe := forged && p.restartsBeforeInstall(n) || slices.ContainsFunc(p.windows[n].Commands, mayCutPower)
		if !mayWipe && !p.mayDeliver(n) {
			continue
		}
		g, err := p.graphOf(n)
		if err != nil {
			return err
		}

		p.wipes = append(p.wipes, g.wipes...)
		for _, in := range g.installs {
			for c, f := range p.families {
				if c.Index > in.index || !p.awaits(c, in.node, in.id, in.id) {
					continue
				}
				p.add(cmp.Or(in.message, in.id), delivery)
				p.add(p.lastWipe(in.node, in.id), 0)
				if in.done {
					f.installed[in.node] = in.id
				}
			}
		}
	}
	return nil
}

// mayForge reports whether a command may replace a log. Parsing it would need the cluster's options.
func mayForge(c CommandEvent) bool {
	return strings.Contains(c.Text, "forge")
}

func mayCutPower(c CommandEvent) bool {
	return strings.HasPrefix(c.Text, "crash ") && strings.Contains(c.Text, " power")
}

// restartsBeforeInstall reports whether a node starts in a window, and receives a snapshot then or later.
func (p *pinFinder) restartsBeforeInstall(window int) bool {
	installs := catalog.Install.Name()
	for node, total := range p.windows[len(p.windows)-1].Born[installs] {
		receives := total > p.windows[window].Born[installs][node] || p.hasBirth(window, catalog.Install, node)
		if node != "" && receives && p.hasBirth(window, catalog.Node, node) {
			return true
		}
	}
	return false
}

// lastWipe returns the newest life of a node that began with a new log before a machine was born, or 0.
func (p *pinFinder) lastWipe(node string, before sm.ID) sm.ID {
	for _, w := range slices.Backward(p.wipes) {
		if w.node == node && w.life < before {
			return w.life
		}
	}
	return 0
}

// mayDeliver reports whether a node that lacks a pinned entry receives a snapshot in a window.
func (p *pinFinder) mayDeliver(window int) bool {
	w := &p.windows[window]
	for node := range w.Born[catalog.Install.Name()] {
		if node == "" || !p.hasBirth(window, catalog.Install, node) {
			continue
		}
		for c := range p.families {
			if p.awaits(c, node, w.From.Machine, w.To.Machine) {
				return true
			}
		}
	}
	return false
}

// awaits reports whether a node lacks an entry of a tree at some time between the births of two machines.
func (p *pinFinder) awaits(c contentKey, node string, from, to sm.ID) bool {
	f := p.families[c]
	wiped := p.lastWipe(node, to)
	if c.snapshotOn != "" || f.effectsFrom == 0 || f.installed[node] > wiped {
		return false
	}

	exists := false
	for id, on := range f.nodes {
		if on == node && wiped < id && id <= from && !p.dropped[id] {
			return false
		}
		exists = exists || id <= to
	}
	return exists
}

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
