package scenario

import (
	"cmp"
	"errors"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// errBeyond ends a scenario once it has passed the end of a run.
var errBeyond = errors.New("the scenario is longer than the run")

// sameActions compares a scenario's events with those of a run, until one of them ends. Unlike sameEvents, it also compares the
// commands that act, because a fault may have had no effect yet.
type sameActions struct {
	matchProgress
	end error // OtherCourse, errBeyond, or nil
}

// Take implements sm.Sink.
func (s *sameActions) Take(events []sm.Event) error {
	s.shown.Store(int64(s.next))
	for i := 0; i < len(events) && s.end == nil; i++ {
		s.wanted.take(events[i])
		s.end = s.take(events[i])
	}
	return s.end
}

func (s *sameActions) take(e sm.Event) error {
	for i := s.next; i < s.past.Events(); i++ {
		want := s.events.Event(i)
		switch e.Seq = want.Seq; {
		case sm.SameEvent(e, want):
			s.next = i + 1
			return nil
		case isPassive(want):
		case isPassive(e):
			return nil
		default:
			return OtherCourse
		}
	}

	switch {
	case e.At > s.past.Now():
		return errBeyond
	case e.At < s.past.Now() && !isPassive(e): // the user has let time pass without it
		return OtherCourse
	}
	return nil
}

// isExhausted reports whether the scenario has had all events of the past that count.
func (s *sameActions) isExhausted() bool {
	for i := s.next; i < s.past.Events(); i++ {
		if !isPassive(s.events.Event(i)) {
			return false
		}
	}
	return true
}

// verdict fails if the events have differed, or could not be read.
func (s *sameActions) verdict() error {
	if errors.Is(s.end, errBeyond) {
		return s.events.Err()
	}
	return cmp.Or(s.events.Err(), s.end)
}

// isPassive reports whether an event is a command that changes nothing in the cluster.
func isPassive(e sm.Event) bool {
	return e.Type == sm.Command && grammar.ClassOf(e.Text).Passive()
}
