package narrate

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Awaited returns the operations that a client's call is waiting for, as its headline says. The one
// that should end first comes first.
func Awaited(v replay.View, call *replay.Machine) []replay.MachineView {
	if !facts.IsOpen(v.Of(call)) {
		return nil
	}
	return AwaitedOn(v, call, latency.Path(v, call))
}

// AwaitedOn is Awaited for an open call whose critical path is known.
func AwaitedOn(v replay.View, call *replay.Machine, path []latency.PathStretch) []replay.MachineView {
	m := v.Of(call)
	var all []replay.MachineView
	if s := latency.Last(path); isBlocked(s) {
		if op := v.Of(s.Operation()); facts.IsOpen(op) {
			return append(all, op)
		}
	}
	apply := newestEffect(v, m, catalog.Apply, "")
	entry := newestEffect(v, apply, catalog.Entry, "")
	switch node := m.Node(); {
	case m.StateName() == catalog.Verifying:
		all = slices.Collect(v.Recent(catalog.Heartbeat, node, heartbeatsBack)) // most are not recorded
	case !apply.Known(), facts.IsIn(entry, catalog.Committed), facts.IsIn(entry, catalog.Applying):
		all = append(all, facts.EntryInApply(v, node))
	case !entry.Known():
		all = append(all, facts.MainBlockerOf(v, node).Root, facts.BlockingApply(v, node))
	case entry.StateName() == catalog.Created:
		all = append(all, newestEffect(v, entry, catalog.Append, ""))
	case entry.StateName() == catalog.Stored:
		all = majorityWords{facts.MajorityOf(v, entry)}.operations(v)
	}
	return slices.DeleteFunc(all, func(m replay.MachineView) bool { return !facts.IsOpen(m) })
}

const heartbeatsBack = 64 // heartbeats among which Awaited looks for open ones

// operations returns what a majority is waiting for.
func (q majorityWords) operations(v replay.View) (all []replay.MachineView) {
	if q.Known >= q.Needs {
		return []replay.MachineView{facts.MainBlockerOf(v, q.Leader).Root, facts.BlockingApply(v, q.Leader)}
	}
	for _, x := range slices.Concat(q.Open, q.Away) {
		if x.Stage == facts.Storing {
			all = append(all, facts.MainBlockerOf(v, x.Node).Root)
		} else {
			all = append(all, facts.BlockingApply(v, x.Node), x.Request)
		}
	}
	return all
}
