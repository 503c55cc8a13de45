package latency

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// DiskWrites is how long the writes of entries took on one node's disk, whether a client waited for them or not.
type DiskWrites struct {
	Node   string `json:"node"`
	Writes int    `json:"writes"`
	Spread
}

// Calls is how long the calls of one method of a node's state machine took, without the time in a queue.
type Calls struct {
	Node   string `json:"node"`
	Method string `json:"method"` // FSM.Apply, which includes ApplyBatch, or FSM.Snapshot
	Calls  int    `json:"calls"`
	Spread
}

// Spread describes some durations.
type Spread struct {
	Median  sm.Time `json:"median"`
	P99     sm.Time `json:"p99"`
	Longest sm.Time `json:"longest"`
}

// spreadOf sorts some durations. There must be at least one.
func spreadOf(d []sm.Time) Spread {
	slices.Sort(d)
	return Spread{d[len(d)/2], d[len(d)*99/100], d[len(d)-1]}
}

// Measure fills in the Disks and the StateMachines, sorted by node. It reads all entries, so do not call it for
// every frame.
func (s *Summary) Measure(v replay.View) {
	if !s.joined && !s.traced && len(s.Waits) == 0 {
		return
	}
	stores, captures := storeTimes(v), captureTimes(v)
	s.Disks, s.StateMachines = nil, nil
	for _, node := range v.Nodes() {
		if d := stores[node]; len(d) > 0 {
			s.Disks = append(s.Disks, DiskWrites{node, len(d), spreadOf(d)})
		}
		if d := applyTimes(v, node); len(d) > 0 {
			s.StateMachines = append(s.StateMachines, Calls{node, "FSM.Apply", len(d), spreadOf(d)})
		}
		if d := captures[node]; len(d) > 0 {
			s.StateMachines = append(s.StateMachines, Calls{node, "FSM.Snapshot", len(d), spreadOf(d)})
		}
	}
}

// storeTimes counts a write that has not finished with its time so far.
func storeTimes(v replay.View) map[string][]sm.Time {
	took := map[string][]sm.Time{}
	for _, m := range v.ByKind(catalog.Append) {
		motion, d := v.Of(m).Motion()
		if motion != replay.Finished && v.Timeline().Traced() { // the line of its end may be lost
			continue
		}
		took[m.Node()] = append(took[m.Node()], max(0, d))
	}
	return took
}

// applyTimes only has the calls that have returned.
func applyTimes(v replay.View, node string) []sm.Time {
	entries := v.ByKindOn(catalog.Entry, node)
	took := make([]sm.Time, 0, len(entries))
	var last Span
	for _, m := range entries {
		if call, returned := applyCall(v.Of(m)); returned && call != last { // the entries of a batch share a call
			took, last = append(took, max(0, call.To-call.From)), call
		}
	}
	return took
}

// applyCall returns when the state machine first got an entry, and when it returned. From is 0 if it has not got it.
func applyCall(entry replay.MachineView) (call Span, returned bool) {
	for mv := range entry.EachMove {
		switch entry.Kind().StateName(mv.State) {
		case catalog.Applying:
			call.From = mv.At
		case catalog.Applied:
			call.To = mv.At
			return call, call.From > 0
		}
	}
	return call, false
}

// captureTimes only has the calls that have returned.
func captureTimes(v replay.View) map[string][]sm.Time {
	took := map[string][]sm.Time{}
	for _, m := range v.ByKind(catalog.Snapshot) {
		if d, ok := v.Of(m).Attr(catalog.AttrCaptured); ok {
			took[m.Node()] = append(took[m.Node()], sm.Time(max(0, d.Num)))
		}
	}
	return took
}
