package html

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// What counts as a series of the same event.
const (
	seriesMin         = 4   // instants
	pauseMax  sm.Time = 2e9 // between two of them
)

// repetition is what the events of a series have in common.
type repetition struct {
	lead, noun string // of its sentence
	err        string
}

// series is events that only get one line in the story.
type series struct {
	repetition
	first    int   // its event
	later    []int // the events after the first instant
	instants int
	until    sm.Time
}

// repetitionOf returns false if an event deserves a line however often it happens.
func (b *builder) repetitionOf(w weighed) (repetition, bool) {
	e := b.t.Event(w.event)
	m := b.v.Machine(e.Machine)
	if !m.Known() || !facts.IsMove(e.Type) || w.weight == weightViolation {
		return repetition{}, false
	}
	switch kind := m.Kind().Model(); {
	case kind == catalog.AppendFollower:
		return repetition{short(m.Node()) + " rejects", "more request", ""}, true
	case kind == catalog.Install:
		return repetition{short(m.Node()) + " installs", "more snapshot", ""}, true
	case catalog.IsCall(kind) && w.mark == markBad:
		return repetition{"The same error goes to", "more call", cmp.Or(m.Text(catalog.AttrTold), m.Reason())}, true
	case kind == catalog.Read && w.mark == markWarning:
		return repetition{short(m.Node()) + " answers", "more stale read", ""}, true
	}
	return repetition{}, false
}

// withoutRepeats keeps only the first instant of each series. It also returns these series, by their first events.
func (b *builder) withoutRepeats(events []weighed) (kept []weighed, rest map[int]*series) {
	var all []*series
	newest := make(map[repetition]*series)
	for _, w := range events {
		if w.mark == markLeader { // the reader wants to know if errors continue
			clear(newest)
		}
		r, ok := b.repetitionOf(w)
		if !ok {
			continue
		}
		switch s, at := newest[r], b.t.Event(w.event).At; {
		case s == nil || at-s.until > pauseMax:
			newest[r] = &series{repetition: r, first: w.event, instants: 1, until: at}
			all = append(all, newest[r])
		case at != s.until:
			s.later, s.instants, s.until = append(s.later, w.event), s.instants+1, at
		case s.instants > 1:
			s.later = append(s.later, w.event)
		}
	}
	rest, repeated := make(map[int]*series), make(map[int]bool)
	for _, s := range all {
		if s.instants >= seriesMin {
			rest[s.first] = s
			for _, event := range s.later {
				repeated[event] = true
			}
		}
	}
	return slices.DeleteFunc(events, func(w weighed) bool { return repeated[w.event] }), rest
}

// repeat adds what followed to the line of the first event of a series. s may be nil.
func (b *builder) repeat(l *line, s *series) {
	if s != nil {
		l.Repeats, l.later = sentences(l.Repeats, s.lead, human.Count(len(s.later), s.noun)+", until "+b.moment(s.until)+"."), s.later
	}
}
