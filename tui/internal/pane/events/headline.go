package events

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/search"
)

// Headline implements pane.View. It says what happened at the cursor, or how many events match the
// filter.
func (p *Events) Headline(s *pane.Scene) narrate.Headline {
	p.follow(s)
	l := &p.list
	p.said = l.progress()
	if areElsewhere := s.Outline != nil && s.Matches.Found > 0; l.index != nil && !l.has() && areElsewhere {
		return narrate.Headline{Text: matches(l, s), More: "None is near this moment. Scroll up or down to the next one."}
	}
	if l.index != nil {
		return narrate.Headline{Text: matches(l, s), More: p.sentence()}
	}
	if !l.has() {
		return narrate.Headline{Text: "Nothing has happened yet."}
	}
	number := human.Thousands(int(l.t.Event(l.at).Seq)) + " of " + human.Thousands(int(s.End.Seq()))
	return narrate.Headline{Text: p.sentence(), Side: "event", Value: number}
}

// matches returns a sentence like "12 of 2,000 events match node:n2."
func matches(l *eventList, s *pane.Scene) string {
	n, _ := l.index.Count()
	events, done := l.t.Events(), l.index.Done()
	isLong := s.Outline != nil
	if isLong {
		n, events, done = s.Matches.Found, s.Matches.Events, s.Matches.Done
	}
	all := human.Thousands(events)
	f := l.index.Filter()
	one, many, what := "matches", "match", f.String()
	if key, ok := search.KeyOf(f); ok {
		one, many, what = "writes the key", "write the key", `"`+key+`"`
	} else if text, ok := f.Cond.(cond.Says); ok {
		one, many, what = "contains", "contain", `"`+text.Text+`"`
	}
	what = pane.FilterName(what)
	switch {
	case !done:
		return fmt.Sprintf("%s events %s %s so far.", human.Thousands(n), many, what)
	case isLong && s.Matches.Skims:
		return fmt.Sprintf("%s %s %s, without the sentences about routine traffic.", human.Count(n, "event"), human.Pick(n, one, many), what)
	case isLong && s.Matches.Undecided > 0 && n == 0:
		return fmt.Sprintf("%s. No other event %s %s.", narrate.UndecidedEvents(s.Matches.Undecided), one, what)
	case isLong && s.Matches.Undecided > 0:
		return fmt.Sprintf("At least %s %s %s. %s.", human.Count(n, "event"), human.Pick(n, one, many), what, narrate.UndecidedEvents(s.Matches.Undecided))
	case n == 0:
		return fmt.Sprintf("No event %s %s.", one, what)
	}
	return fmt.Sprintf("%s of %s events %s %s.", human.Thousands(n), all, human.Pick(n, one, many), what)
}

// sentence says what matters about the machine at the cursor, after the whole instant: in the middle
// of one, a leader may not have counted its votes yet.
func (p *Events) sentence() string {
	l := &p.list
	if !l.has() {
		return ""
	}
	e := l.t.Event(l.at)
	text := grid.Clean(human.Clip(e.Text, sentenceMax))
	switch m := l.t.Machine(e.Machine); {
	case m != nil && e.Type != sm.Log:
		return narrate.HeadlineOf(l.t.At(l.t.EndOfInstant(l.at)), m).Text
	case l.t.CommandAt(l.at).Refused:
		return `The cluster refused the command "` + text + `".`
	case e.Type == sm.Command:
		return `The command "` + text + `" began.`
	case e.Type == sm.Log:
		return grid.Clean(human.Clip(e.Node, nodeMax)) + ` logged "` + text + `".`
	default:
		return text
	}
}

// sentenceMax is how much of an event's text the headline shows.
const sentenceMax = 200
