package tui

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// openHit opens what a search has found in the event at position i. The screen is at its moment.
func (d *display) openHit(i int) {
	v, e := d.scene.View, d.timeline().Event(i)
	found := v.Machine(e.Machine)
	stake, _ := facts.StakeOf(v, found)
	if found.Known() { // on the way here, the live view may have taken the selection
		d.scene.Choose(pane.Select{Machine: found.ID()})
	}

	switch election := campaignAt(v, e); {
	case d.view == viewEvents: // it has a row for the event itself
		d.showSelected()
	case !found.Known(): // a command has no tree, so the screen shows what it has caused
		d.pick(0)
	case election.Known():
		d.pick(election.ID())
	case facts.IsKind(found, catalog.Apply) && stake.Call.Known(): // steps only stay on the request
		d.pick(stake.Call.ID())
		d.scene.Choose(pane.Select{Machine: found.ID()})
	default:
		d.openOperation(i, found)
	}
}

func (d *display) openOperation(i int, found replay.MachineView) {
	showsCause := d.showNewTerm(i)
	switch {
	case showsCause:
	case facts.IsKind(found, catalog.Node):
		d.pick(found.ID())
	default:
		d.showSelected()
	}
}

// campaignAt returns the election for which a node becomes candidate or leader with an event, or the zero view.
func campaignAt(v replay.View, e sm.Event) replay.MachineView {
	life := v.Machine(e.Machine)
	if !facts.IsKind(life, catalog.Node) || e.Type != sm.Moved {
		return replay.MachineView{}
	}

	if role := life.Kind().StateName(e.State); role != catalog.Candidate && role != catalog.Leader {
		return replay.MachineView{}
	}
	return v.Newest(catalog.Election, life.Node())
}
