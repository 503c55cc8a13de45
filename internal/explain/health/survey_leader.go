package health

import "raftscope/internal/explain/periods"

// FirstLeader returns the event of the run's first leader. A table only lists it if clients have waited for it.
func (s *Survey) FirstLeader() (_ periods.Event, ok bool) {
	for _, e := range s.log.Events {
		if e.Kind == periods.Leader {
			return e, true
		}
	}
	return periods.Event{}, false
}
