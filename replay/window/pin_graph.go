package window

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// linkGraph has all that leads from one machine to another in a window.
type linkGraph struct {
	links     []graphLink
	holders   []contentHolder
	installs  []*snapshotInstall
	wipes     []logWipe
	removed   []entryRemoval
	truncated []possibleTruncation
	unlinked  map[string][]machineOnNode // the elections and compactions, by kind
	dropped   []sm.ID                    // the entries that were truncated or not stored, among other machines
	calls     map[string]sm.ID           // by ordinal

	// While it is read:
	installing map[sm.ID]*snapshotInstall
	sending    map[sm.ID]bool // the messages with a snapshot
	newest     sm.ID
}

type graphLink struct {
	cause, effect sm.ID
	forth         linkDirection // what the effect gets, if the cause has it
	back          linkDirection // what the cause leads to
	shared        linkDirection // what the cause gets, if the effect has it
}

// graphsMax is how many graphs pins keep. A tree that crosses a border leads back and forth between its windows.
const graphsMax = 4

func (p *pinFinder) graphOf(window int) (*linkGraph, error) {
	if g := p.graphs[window]; g != nil {
		return g, nil
	}

	g := &linkGraph{
		calls: map[string]sm.ID{}, installing: map[sm.ID]*snapshotInstall{}, sending: map[sm.ID]bool{},
		unlinked: map[string][]machineOnNode{}, newest: p.windows[window].From.Machine,
	}
	err := p.each(window, g.take)
	g.linkInherited(p.unlinked)
	if len(p.graphs) < graphsMax {
		p.graphs[window] = g
	}
	return g, err
}

// take adds the next event of the window.
func (g *linkGraph) take(e *sm.Event) {
	switch e.Type {
	case sm.Born:
		g.takeBirth(e)
	case sm.Linked:
		g.takeLink(e)
	case sm.Attributed:
		if e.Key == catalog.AttrIndex || e.Key == catalog.AttrLastIndex {
			g.takeIndex(e)
		}
		if e.Key == catalog.AttrForgedEntries {
			g.wipes = append(g.wipes, logWipe{e.Machine, e.Node})
		}
	case sm.Note:
		if note, ok := catalog.ParseCacheNote(e); ok && note.Change == catalog.CacheForgets {
			g.wipes = append(g.wipes, logWipe{g.newest, note.Node})
		}
	case sm.Moved:
		wasInLog := e.From == catalog.EntryStored || e.From == catalog.EntryReplaced
		if wasInLog && e.State == catalog.EntryTruncated {
			g.truncated = append(g.truncated, possibleTruncation{e.Machine, g.newest})
		}
		if e.State == catalog.InstallDone && g.installing[e.Machine] != nil {
			g.installing[e.Machine].done = true
			delete(g.installing, e.Machine)
		}
	case sm.Failed:
		g.dropped = append(g.dropped, e.Machine)
	case sm.Abandoned:
		if e.State == catalog.EntryCreated {
			g.dropped = append(g.dropped, e.Machine)
		}
	}
}

func (g *linkGraph) takeBirth(e *sm.Event) {
	g.newest = e.Machine
	at, isEntry := entryOf(e)
	switch {
	case isEntry:
		g.holders = append(g.holders, contentHolder{e.Machine, e.Node, contentKey{Position: at}})
	case e.Kind == catalog.FSMApply.Name():
		at, _ = catalog.ParsePosition(e.Key)
		g.holders = append(g.holders, contentHolder{e.Machine, e.Node, contentKey{Position: at}})
	case isCall(e.Kind):
		g.calls[e.Key] = e.Machine
	case e.Kind == catalog.Install.Name():
		in := &snapshotInstall{id: e.Machine, node: e.Node}
		g.installs = append(g.installs, in)
		g.installing[in.id] = in
	case e.Kind == catalog.InstallRPC.Name():
		g.sending[e.Machine] = true
	case e.Kind == catalog.Election.Name(), e.Kind == catalog.Compact.Name():
		g.unlinked[e.Kind] = append(g.unlinked[e.Kind], machineOnNode{e.Machine, e.Node})
	}
}

func (g *linkGraph) takeLink(e *sm.Event) {
	l := graphLink{cause: e.Other, effect: e.Machine, forth: effects, back: causes}
	switch role, _ := catalog.PlainRole(e.Key); role {
	case catalog.RetriedAs: // an attempt's entry decides what a retry means
		l.back |= effects
	case catalog.ArrivesAs, catalog.Writes, catalog.RestoresBy:
		l.forth |= delivery
		l.shared = conflict
		if in := g.installing[e.Machine]; in != nil {
			in.message = e.Other
		}
	case catalog.SentBy:
		l.shared = conflict
	case catalog.TruncatesBy:
		l.forth |= removal
		l.shared = removal | conflict
	case catalog.Removes:
		g.removed = append(g.removed, entryRemoval{entry: e.Machine, by: e.Other})
		g.dropped = append(g.dropped, e.Machine)
	}
	g.links = append(g.links, l)
}

// takeIndex takes an attribute that may say where a snapshot ends. A snapshot can get it long after its birth.
func (g *linkGraph) takeIndex(e *sm.Event) {
	index := uint64(e.Num)
	if in := g.installing[e.Machine]; in != nil {
		in.index = index
	} else if e.Key == catalog.AttrIndex || g.sending[e.Machine] {
		g.holders = append(g.holders, contentHolder{e.Machine, e.Node, contentKey{catalog.Position{Index: index}, e.Node}})
	}
}
