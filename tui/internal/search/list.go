package search

import (
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// List has the hits of a query in one branch. It fills in from where the user is, and reads each event once:
//
//	read      . . . . . . . . # # # # # # # # . . . .
//	matches                       x x   x
//	firsts                        x     x
//	                          ^ the user
//
// Here the next two hits are known, but not their numbers, nor the previous hit. A list has no timeline, and is not safe for
// concurrent use.
type List struct {
	query    Query
	meanings []Meaning // the current one, and those that follow if it has no hit

	events      int // of the run
	lastInstant int // where it begins
	version     int // changes whenever a running ReadJob becomes useless

	meaningHits
}

// meaningHits is what is known about one meaning.
type meaningHits struct {
	read    positionSet
	matches positionSet
	firsts  positionSet // the matches that stand for an operation

	undecided positionSet // the events that may match, see window.Undecided

	rows    []OutcomeRow
	hasRows bool
}

// NewList returns a list of which nothing is read yet.
func NewList(q Query, end replay.View) *List {
	l := &List{query: q, meanings: q.meanings(end)}
	l.Grow(end)
	return l
}

// Query returns what the list is for.
func (l *List) Query() Query { return l.query }

// Meaning returns what the query is taken for. That can change until the list IsDecided.
func (l *List) Meaning() Meaning { return l.meanings[0] }

// Text returns the words that the list is for, or "" if that is a condition.
func (l *List) Text() string {
	if key, ok := KeyOf(l.Meaning().Filter); ok {
		return key
	}
	says, _ := l.query.Filter.Cond.(cond.Says)
	return says.Text
}

// HasTextAt reports whether the Text in quotes has a hit in the last instant of a view. It only checks the start of a large instant.
func (l *List) HasTextAt(v replay.View) bool {
	const checksMax = 256
	t := v.Timeline()
	if l.Text() == "" || v.Events() <= t.FirstEvent() {
		return false
	}

	quoted := replay.Filter{Cond: cond.Says{Text: l.Text()}}
	from, to := narrate.StepBounds(t, v.Events()-1)
	for i := from; i < min(to, from+checksMax); i++ {
		if Matches(t, quoted, i) {
			return true
		}
	}
	return false
}

// IsDecided reports whether the meaning has a hit, or is the last one.
func (l *List) IsDecided() bool { return len(l.meanings) == 1 || l.Count(Events) > 0 }

// Events returns how many events of the run the list is about.
func (l *List) Events() int { return l.events }

// Grow extends the list to the end of its run, and keeps the meaning.
func (l *List) Grow(end replay.View) {
	l.hasRows = false // notes change without an event
	if end.Events() <= l.events {
		return
	}

	// A command can continue the last instant, which then has another sentence.
	for i := l.lastInstant; i < l.events; i++ {
		l.read.remove(i)
		l.matches.remove(i)
		l.firsts.remove(i)
		l.undecided.remove(i)
	}
	l.events = end.Events()
	l.lastInstant, _ = narrate.StepBounds(end.Timeline(), l.events-1)
	l.version++
}

// Reconsider drops the meanings that have turned out to have no hit.
func (l *List) Reconsider() {
	for l.IsComplete() && !l.IsDecided() {
		l.meanings = l.meanings[1:]
		l.restart()
	}
	if l.Meaning().Kind == Skimmed && l.events <= skimsAfter {
		l.stopSkimming()
	}
}

func (l *List) stopSkimming() {
	l.meanings[0].Kind = Text
	l.restart()
}

func (l *List) restart() {
	l.meaningHits = meaningHits{}
	l.version++
}

// IsComplete reports whether all hits of the meaning are known.
func (l *List) IsComplete() bool {
	if l.Meaning().Kind == Outcome {
		return l.hasRows
	}
	return l.read.size == l.events
}

// Percent returns how much of the run is read for the meaning, at most 99.
func (l *List) Percent() int { return int(min(99, 100*int64(l.read.size)/int64(max(1, l.events)))) }

// NeedsRows reports whether the list waits for SetRows, and not for a ReadJob.
func (l *List) NeedsRows() bool { return l.Meaning().Kind == Outcome && !l.hasRows }

// SetRows takes all rows of the outcome, in the order of time. shown returns a text as the screen has it.
func (l *List) SetRows(all []OutcomeRow, shown func(string) string) {
	says, _ := l.query.Filter.Cond.(cond.Says)
	l.rows = rowsWith(says.Text, all, shown)
	l.hasRows = true
}

// HitUnit is what counts as one hit. A row of the outcome always does.
type HitUnit uint8

// The units.
const (
	Operations HitUnit = iota
	Events
)

func (l *List) hits(u HitUnit) *positionSet {
	if u == Events {
		return &l.matches
	}
	return &l.firsts
}

// Count returns the number of hits so far.
func (l *List) Count(u HitUnit) int { return len(l.rows) + l.hits(u).size }

// Undecided returns how many of the events so far may be hits too. They are about entries that a long run has forgotten.
func (l *List) Undecided() int { return l.undecided.size }

// Spot is a hit, or another place from which a search continues.
type Spot struct {
	Event int     // the position of the last event there; -1 before the first one
	At    sm.Time // only rows are found by their time
	Row   int     // its number among the rows that are hits, from 1; 0 if it is none
}

// Row returns the row of a hit. ok is false if that is an event.
func (l *List) Row(hit Spot) (_ OutcomeRow, ok bool) {
	if hit.Row == 0 || hit.Row > len(l.rows) {
		return OutcomeRow{}, false
	}
	return l.rows[hit.Row-1], true
}

// Rank returns the number of a hit, from 1. ok is false until all earlier ones are known.
func (l *List) Rank(hit Spot, u HitUnit) (n int, ok bool) {
	if hit.Row > 0 {
		return hit.Row, true
	}
	after := hit.Event + 1
	return l.hits(u).below(after), l.read.below(after) == after
}

// NextResult says whether there is a next hit.
type NextResult uint8

// The answers.
const (
	Unknown NextResult = iota // more must be read
	None                      // not in the whole run
	Ahead
	Wrapped // only from the other end of the run
)

// Next returns the nearest hit after a spot if dir is 1, or before it if dir is -1.
func (l *List) Next(from Spot, dir int, u HitUnit) (Spot, NextResult) {
	switch {
	case l.NeedsRows(), !l.IsDecided():
		return Spot{}, Unknown
	case l.Meaning().Kind == Outcome:
		return nextRow(l.rows, from, dir)
	}

	hits := l.hits(u)
	i, answer := l.around(from.Event, dir, func(n int) uint64 { return hits.word(n) | ^l.read.word(n) })
	if answer != None && !l.read.has(i) {
		return Spot{}, Unknown
	}
	return Spot{Event: i}, answer
}

// around is nearest for the positions after one. At the end of the run, it continues at the other end.
func (l *List) around(after, dir int, word func(n int) uint64) (int, NextResult) {
	if i := nearest(min(after, l.events)+dir, dir, l.events, word); i >= 0 {
		return i, Ahead
	}

	otherEnd := 0
	if dir < 0 {
		otherEnd = l.events - 1
	}
	if i := nearest(otherEnd, dir, l.events, word); i >= 0 {
		return i, Wrapped
	}
	return 0, None
}
