package replay

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// SlowCapture is how long FSM.Snapshot must take to be notable.
const SlowCapture sm.Time = 100e6

// noteCapture follows the calls of FSM.Snapshot. It reports whether an event ends a slow one. On real servers, they begin
// with the snapshot. One that begins without this call leaves its first state at once.
func (t *Timeline) noteCapture(e *sm.Event, m *Machine, event uint32) (slow bool) {
	if m == nil || m.model() != catalog.Snapshot {
		return false
	}
	n := m.life.node
	returned := e.Type == sm.Attributed && e.Key == catalog.AttrCaptured
	begins := e.Type == sm.Born && t.Joined() || e.Type == sm.Attributed && e.Key == catalog.AttrCaptureDue
	switch {
	case n.capturing == nil && begins:
		n.capturing = m
		addUse(&n.captures, t.now, event, 1)
	case n.capturing == m && (returned || e.Type == sm.Moved || e.Type == sm.Failed || e.Type == sm.Closed || e.Type == sm.Abandoned):
		n.capturing = nil
		addUse(&n.captures, t.now, event, -1)
	}
	return returned && sm.Time(e.Num) >= SlowCapture
}

// Captures returns the calls of FSM.Snapshot that overlap a time. They hold up its entries, because raft
// applies none during that call (runFSM). A simulated run only has them with the option fsm-snapshot.
func (v View) Captures(node string, from, to sm.Time) (calls HoldPeriods) {
	n := v.t.node(node)
	if n == nil {
		return nil
	}
	uses := v.waitChanges(&n.captures)
	for i := max(0, usesUntil(uses, from)-1); i < len(uses) && uses[i].at < to && len(calls) < holdsMax; i++ {
		call := HoldPeriod{uses[i].at, to}
		if i+1 < len(uses) {
			call.To = uses[i+1].at
		}
		if uses[i].open > 0 && call.From < call.To {
			calls = append(calls, call)
		}
	}
	return calls
}
