package periods

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// StopsSyncs returns the node of a Command that is "disk NODE nosync", or else "".
func (e Event) StopsSyncs() (node string) {
	if c, ok := e.command.(grammar.Disk); ok && c.State == grammar.DiskNoSync {
		return c.Node
	}
	return ""
}

// appendPowerCuts appends those that have taken writes, from a position on.
func appendPowerCuts(all []Event, v replay.View, from int) []Event {
	for _, cut := range v.PowerCuts() {
		if cut.Event < from {
			continue
		}
		o := facts.OutageOf(v, cut)
		all = append(all, Event{At: o.At, Position: cut.Event, Kind: Crash, Node: o.Node, IsPowerCut: true, Outage: o, CutBy: cut.Command})
	}
	return all
}

// crashBy returns the event in which a power cut has crashed its node, or nil if the node was down already.
func (l *EventLog) crashBy(cut Event) *Event {
	if cut.CutBy == 0 {
		return nil
	}

	for i, e := range slices.Backward(l.Events) {
		if e.At != cut.At {
			break
		}
		if e.IsPowerCut && e.Position > cut.CutBy {
			return &l.Events[i]
		}
	}
	return nil
}
