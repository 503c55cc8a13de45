package search

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Matches reports whether the filter selects the event at position i. On top of
// replay.Filter.Event, it finds machines by the words of the screen: "disk write" finds the birth of
// append#94. Plain words also find the sentences of the screen. Unlike there, a text only matches at the
// beginning of a word.
func Matches(t *replay.Timeline, f replay.Filter, i int) bool {
	return f.Cond == nil || holds(t, f.Cond, i) || sentence(t, f, i) != ""
}

// Words says what a filter has found at position i. That is never empty.
func Words(t *replay.Timeline, f replay.Filter, i int, u HitUnit) string {
	m := t.Machine(t.Event(i).Machine)
	if key, ok := KeyOf(f); ok && m != nil && keyIn(m.Label()) == key {
		return m.Node() + " " + m.Label()
	}

	says, isText := f.Cond.(cond.Says)
	isFoundByLabel := isText && !isDescribed(t, i, says) && isCalled(t, i, says.Text)
	isOperation := !isText && u == Operations && m != nil
	if isFoundByLabel || isOperation {
		return operationWords(t.At(t.EndOfInstant(i)), m)
	}

	switch {
	case sentence(t, f, i) != "":
		from, to := narrate.StepBounds(t, i)
		return narrate.ShowInstant(t, from, to)
	case u == Events: // view 5 lists them in this form
		return t.Describe(i, false)
	}
	return EventWords(t, i)
}

func labelOf(v replay.View, m *replay.Machine) string {
	l := narrate.LabelOf(v, m)
	return l.What + " " + l.Detail
}

// sentence returns the sentence about the step that ends with the event at position i, if that is the only place
// where the step has the words of a filter. Otherwise it returns "".
func sentence(t *replay.Timeline, f replay.Filter, i int) string {
	says, ok := f.Cond.(cond.Says)
	_, isKey := replay.SearchedKey(says.Text)
	if !ok || isKey || !narrate.EndsStep(t, i) {
		return ""
	}
	from, to := narrate.StepBounds(t, i)
	text := narrate.TellInstant(t, from, to)
	if !hasWords(text, says.Text) {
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
	return truthAt(t, c, i) == window.True
}

func truthAt(t *replay.Timeline, c cond.Cond, i int) window.Truth {
	return window.Evaluate(c, func(c cond.Cond) window.Truth {
		if says, isText := c.(cond.Says); isText {
			return window.TruthOf(isDescribed(t, i, c) || isCalled(t, i, says.Text))
		}
		return window.EventFits(t, i, c)
	})
}

// isDescribed reports whether the description of an event has a text. A run command only counts if it
// begins with the text: at "run until leader", there is no leader to see.
func isDescribed(t *replay.Timeline, i int, text cond.Cond) bool {
	if !t.At(i + 1).Holds(text) {
		return false
	}
	says := text.(cond.Says) // as a parameter, it would be allocated again for each event
	if _, isKey := replay.SearchedKey(says.Text); isKey {
		return true
	}
	e, line := t.Event(i), t.Describe(i, false)
	_, awaits := t.CommandAt(i).Typed.(grammar.RunUntil)
	switch {
	case awaits && hasWords(e.Text, says.Text):
		return strings.HasPrefix(plain(e.Text), plain(says.Text))
	case e.Type == sm.Log && !strings.Contains(says.Text, "="):
		line = emptyFields.ReplaceAllString(line, "")
	}
	return hasWords(line, says.Text)
}

// emptyFields end some lines of raft's log. "leader-address= leader-id=" is not about a leader.
var emptyFields = regexp.MustCompile(`( [a-z-]+=)+$`)

// hasWords reports whether a text has the typed one at the beginning of a word: x=1 is not in index=1. A
// capital begins a word too, as in AppendEntries.
func hasWords(text, typed string) bool {
	inWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	typed = plain(typed)
	rest, before := plain(text), ' '
	if !strings.Contains(rest, typed) {
		return false
	}
	for _, r := range text {
		begins := !inWord(before) || !inWord(r) || unicode.IsUpper(r) && !unicode.IsUpper(before)
		if begins && strings.HasPrefix(rest, typed) {
			return true
		}
		_, size := utf8.DecodeRuneInString(rest)
		rest, before = rest[size:], r
	}
	return false
}

// isCalled reports whether a machine's label contains the text from this event on.
func isCalled(t *replay.Timeline, i int, text string) bool {
	e := t.Event(i)
	m := t.Machine(e.Machine)
	called := func(events int) bool { return hasWords(labelOf(t.At(events), m), text) }
	switch {
	case m == nil:
	case e.Type == sm.Born:
		return called(t.EndOfInstant(i)) // its fields are set by then
	case e.Type == sm.Moved:
		return called(i+1) && !called(i)
	}
	return false
}

// plain returns a text as people type it: 4-6 instead of 4–6, and in lower case.
func plain(text string) string { return strings.ToLower(strings.ReplaceAll(text, "–", "-")) }
