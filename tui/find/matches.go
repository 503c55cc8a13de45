package find

import (
	"cmp"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/narrate"
	"raftscope/sm"
)

// matches reports whether the filter selects the event at position i. On top of
// replay.Filter.Event, it finds machines by the words of the screen: "disk write" finds the birth of
// append#94. Plain words also find the sentences of the screen.
func matches(t *replay.Timeline, f replay.Filter, i int) bool {
	return f.Cond == nil || holds(t, f.Cond, i) || sentence(t, f, i) != ""
}

// Why returns the words by which a filter finds the event at position i.
func Why(t *replay.Timeline, f replay.Filter, i int) string {
	if says, ok := f.Cond.(cond.Says); ok && !t.At(i+1).Holds(says) && isCalled(t, i, says.Text) {
		m := t.Machine(t.Event(i).Machine)
		l := narrate.LabelOf(t.At(t.EndOfInstant(i)), m)
		return strings.TrimSpace(m.Node() + " " + l.What + " " + l.Detail)
	}
	return cmp.Or(sentence(t, f, i), t.Describe(i, false))
}

// sentence returns the sentence about the instant that ends with the event at position i, if that is the only place
// where the instant has the words of a filter. Otherwise it returns "".
func sentence(t *replay.Timeline, f replay.Filter, i int) string {
	says, ok := f.Cond.(cond.Says)
	if !ok || i+1 < t.Events() && t.Event(i+1).At == t.Event(i).At {
		return ""
	}
	from, to := narrate.Bounds(t, i)
	text := narrate.Instant(t, from, to)
	if !strings.Contains(plain(text), plain(says.Text)) {
		return ""
	}
	for k := from; k < to; k++ {
		if holds(t, says, k) {
			return ""
		}
	}
	return text
}

func holds(t *replay.Timeline, c cond.Cond, i int) bool {
	switch c := c.(type) {
	case cond.And:
		return holds(t, c.A, i) && holds(t, c.B, i)
	case cond.Or:
		return holds(t, c.A, i) || holds(t, c.B, i)
	case cond.Not:
		return !holds(t, c.C, i)
	case cond.Says:
		return t.At(i+1).Holds(c) || isCalled(t, i, c.Text)
	}
	return t.At(i + 1).Holds(c)
}

// isCalled reports whether a machine's label contains the text from this event on.
func isCalled(t *replay.Timeline, i int, text string) bool {
	e := t.Event(i)
	m := t.Machine(e.Machine)
	called := func(events int) bool {
		l := narrate.LabelOf(t.At(events), m)
		return strings.Contains(plain(l.What+" "+l.Detail), plain(text))
	}
	switch e.Type {
	case sm.Born:
		return called(t.EndOfInstant(i)) // its fields are set by then
	case sm.Moved:
		return called(i+1) && !called(i)
	}
	return false
}

// plain returns a text as people type it: 4-6 instead of 4–6, and in lower case.
func plain(text string) string { return strings.ToLower(strings.ReplaceAll(text, "–", "-")) }
