package health

import (
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// FirstLeader returns the event of the run's first leader. A table only lists it if clients have waited for it.
func (s *Survey) FirstLeader() (_ periods.Event, ok bool) {
	for _, e := range s.log.Events {
		if e.Kind == periods.Leader {
			return e, true
		}
	}
	return periods.Event{}, false
}

// ElectionAwaitedAt returns the election of the next leader, if no node led at a time. Otherwise, it returns the zero value.
func (s *Survey) ElectionAwaitedAt(at sm.Time) cond.Ref {
	if s.log.Leaderless(latency.Span{From: at, To: at + 1}) == 0 {
		return cond.Ref{}
	}
	for _, e := range s.log.Events {
		if e.Kind == periods.Leader && e.At > at {
			return e.Election
		}
	}
	return cond.Ref{}
}
