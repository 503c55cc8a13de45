package pane

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
)

// Timer is a node's election timer on the screen.
type Timer struct {
	facts.Timer
	Silent bool // no heartbeat will save it
}

// Timer returns the timer of a node, if the screen shows it.
func (s *Scene) Timer(n replay.NodeState) (t Timer, ok bool) {
	if !facts.CanTimeOut(s.View, n) {
		return t, false
	}
	if t.Silent = facts.MissesHeartbeats(s.View, n); !t.Silent && !s.Heartbeats {
		return t, false
	}
	t.Timer = facts.TimerOf(s.View, n).With(s.Readings[n.Name], s.View.Now())
	return t, true
}

// Timers yields all timers on the screen.
func (s *Scene) Timers(yield func(Timer) bool) {
	for _, name := range s.View.Roster() {
		if t, ok := s.Timer(s.View.Node(name)); ok && !yield(t) {
			return
		}
	}
}
