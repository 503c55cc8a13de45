package replay

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// SlowCapture is how long FSM.Snapshot must take on a real server to be notable.
const SlowCapture sm.Time = 100e6

// noteCapture follows the calls of FSM.Snapshot on real servers. It reports whether an event ends a slow one. A snapshot that
// begins without this call leaves its first state at once.
func (t *Timeline) noteCapture(e *sm.Event, m *Machine, event uint32) (slow bool) {
	if m == nil || m.model() != catalog.Snapshot || !t.Joined() {
		return false
	}
	n := m.life.node
	returned := e.Type == sm.Attributed && e.Key == catalog.AttrCaptured
	switch {
	case n.capturing == nil && e.Type == sm.Born:
		n.capturing = m
		addUse(&n.captures, t.now, event, 1)
	case n.capturing == m && (returned || e.Type == sm.Moved || e.Type == sm.Failed || e.Type == sm.Closed || e.Type == sm.Abandoned):
		n.capturing = nil
		addUse(&n.captures, t.now, event, -1)
	}
	return returned && sm.Time(e.Num) >= SlowCapture
}

// CaptureTime returns how long a real server was in FSM.Snapshot between two times. Raft applies no entries during that call
// (runFSM). It is 0 unless the run is joined.
func (v View) CaptureTime(node string, from, to sm.Time) sm.Time {
	if n := v.t.roster.Load().find(node); n != nil {
		return v.timeIn(&n.captures, from, to)
	}
	return 0
}
