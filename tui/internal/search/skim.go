package search

import (
	"strings"
	"unicode"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// To word every instant of a run costs more than to simulate it. But nearly all instants are routine traffic, and say the same
// few things. So a large run is skimmed: a routine event only matches by its line in view 5, and only a sample of them is worded.
//
//	leads in term           no sample has these words, so the search keeps skimming, and says so
//	completes a majority    a sample has them, so the search starts over and skips nothing
//	stores entry 4711       the same, because a sample has "stores entry 12"
//
// The sample goes by positions, so it is the same for any windows and any order of reading.

const (
	skimsAfter  = 100_000 // events, which take about a second to word
	sampleEvery = 61      // a prime, so that a regular load does not always show the same step
)

// instantEvents is the events of one time.
type instantEvents struct {
	from, to  int
	isRoutine bool
}

// skips reports whether the labels and the sentence at a position are left out.
func (m *eventMatcher) skips(i int) bool {
	if m.Kind != Skimmed {
		return false
	}

	switch last := m.instant; {
	case i == last.to:
		m.instant = instantFrom(m.t, i)
	case i < last.from || i > last.to:
		from, _ := narrate.StepBounds(m.t, i)
		m.instant = instantFrom(m.t, from)
	}
	return m.instant.isRoutine
}

func instantFrom(t *replay.Timeline, from int) instantEvents {
	is := instantEvents{from: from, to: narrate.EndOfStep(t, from), isRoutine: true}
	for i := from; i < is.to && is.isRoutine; i++ {
		is.isRoutine = isRoutine(t, i)
	}
	return is
}

// isRoutine reports whether an event is a step of a call or a heartbeat that goes well.
func isRoutine(t *replay.Timeline, i int) bool {
	e := t.Event(i)
	isInjected := e.Type == sm.Attributed && (e.Key == catalog.AttrFault || e.Key == catalog.AttrHeld)
	if e.Machine == 0 || e.Type == sm.Failed || e.Type == sm.Abandoned || e.Type == sm.Violation || isInjected {
		return false
	}

	m := t.Machine(e.Machine)
	if m == nil { // an entry that a window has forgotten
		return true
	}
	//raftscope:covers frequentKind
	switch m.Kind().Ordinary() {
	case catalog.Exec, catalog.Read, catalog.Apply, catalog.Entry, catalog.Append, catalog.FSMApply:
		return true
	case catalog.AppendRPC, catalog.AppendFollower, catalog.Heartbeat:
		return e.Type != sm.Moved || m.Kind().StateName(e.State) != catalog.Rejected
	}
	return false
}

// sampleHasWords reports whether a sample begins at a position, and shows that skimming would miss hits.
func (m *eventMatcher) sampleHasWords(i int) bool {
	if i%sampleEvery != 0 || !m.skips(i) || i != m.instant.from {
		return false
	}

	end := m.instant.to
	for k := i; k < end; k++ {
		e := m.t.Event(k)
		op := m.t.Machine(e.Machine)
		getsLabel := op != nil && (e.Type == sm.Born || e.Type == sm.Moved)
		if getsLabel && resembles(labelOf(m.t.At(end), op), m.says.Text) {
			return true
		}
	}
	return resembles(narrate.TellInstant(m.t, i, end), m.says.Text)
}

// resembles is hasWords, but in a phrase the numbers may differ. A single word with digits is data, which the lines have too.
func resembles(text, typed string) bool {
	if !strings.Contains(typed, " ") {
		return hasWords(text, typed)
	}
	return hasWords(withoutDigits(text), withoutDigits(typed))
}

func withoutDigits(text string) string {
	return strings.Join(strings.FieldsFunc(text, unicode.IsDigit), "")
}
