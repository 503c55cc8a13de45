// Package search finds what a user has typed in a whole run, and keeps the hits in one [List].
//
// Plain words can have several meanings. The first one with a hit anywhere in the run wins, so it does not matter what is loaded:
//
//	typed          Key         Name        Outcome     Text
//	term           1 write
//	truncation     none        2 events
//	removed        none        -           2 rows
//	leads in       none        -           none        4 sentences
//
// The cheap meanings come first. A key needs no timeline, and the outcome is usually known already. Only the last one has to
// put the run into words. A condition, or a text in quotes, has only one meaning.
package search

import (
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// Query is what a user searches for.
type Query struct {
	Filter  replay.Filter
	Literal bool // its text is only that, and no event may be skipped
}

// QueryOf returns the query for a filter and the text that it was read from.
func QueryOf(f replay.Filter, typed string) Query {
	typed = strings.TrimSpace(typed)
	return Query{f, strings.HasPrefix(typed, `"`) || strings.HasPrefix(typed, cond.TextLabel)}
}

// Parse reads the search line. It fails like Timeline.ParseFilter, except for plain words whose only fault is their punctuation.
// These are copied from the screen, or their closing quote is still to come.
func Parse(t *replay.Timeline, typed string) (Query, error) {
	f, err := t.ParseFilter(typed)
	if err == nil {
		return QueryOf(f, typed), nil
	}

	bare, _ := t.ParseFilter(punctuation.Replace(typed))
	if _, isText := bare.Cond.(cond.Says); !isText {
		return Query{}, err
	}
	text := strings.TrimPrefix(strings.TrimSpace(typed), `"`)
	return QueryOf(replay.Filter{Cond: cond.Says{Text: text}}, typed), nil
}

var punctuation = strings.NewReplacer(`"`, " ", ";", " ")

// QueryKind says what a query is taken for.
type QueryKind uint8

// The kinds, in the order in which they are tried.
const (
	Key     QueryKind = iota // the writes of a key
	Name                     // the events that run until knows by this name
	Outcome                  // the rows of the outcome with these words
	Skimmed                  // Text, without the labels and sentences of routine traffic: see skim.go
	Text                     // all events that match
)

// Meaning is one way to read a query.
type Meaning struct {
	Kind   QueryKind
	Filter replay.Filter // selects its events; empty for Outcome
}

// meanings returns at least one meaning, the best first.
func (q Query) meanings(end replay.View) []Meaning {
	says, isText := q.Filter.Cond.(cond.Says)
	if !isText || q.Literal {
		return []Meaning{{Text, q.Filter}}
	}

	asKey := Meaning{Key, replay.Filter{Cond: cond.Says{Text: replay.KeySearch(says.Text)}}}
	if _, ok := KeyOf(q.Filter); ok { // the name of a key can begin with "key:" too
		return []Meaning{{Key, q.Filter}, asKey}
	}

	all := []Meaning{asKey}
	event, isName := eventNamed(says.Text, end.Roster())
	if !isName {
		event, isName = endOfRole(says.Text)
	}
	if isName {
		if end.Timeline().Traced() {
			event = inTrace(event)
		}
		all = append(all, Meaning{Name, replay.Filter{Cond: event}})
	}
	if end.Records().Writes { // server logs have no outcome
		all = append(all, Meaning{Kind: Outcome})
	}
	return append(all, Meaning{Skimmed, q.Filter})
}

// eventNamed returns the condition that run until makes of words like "truncation" or "n2 steps down".
func eventNamed(text string, nodes []string) (_ cond.Cond, ok bool) {
	commands, err := grammar.Parser{Nodes: nodes}.Line(1, "run until "+text)
	if err != nil || len(commands) != 1 {
		return nil, false
	}

	until, ok := commands[0].(grammar.RunUntil)
	return until.Cond, ok && cond.AboutEvent(until.Cond)
}

// endOfRole is eventNamed for words like "leader crashes". For run until, that is the node that leads now. A search covers the
// whole run, so it takes each node that had the role until the event.
func endOfRole(text string) (_ cond.Cond, ok bool) {
	role, name, _ := strings.Cut(strings.TrimPrefix(strings.ToLower(text), "the "), " ")
	if role != catalog.Leader && role != catalog.Follower {
		return nil, false
	}

	event, _ := eventNamed(name, nil)
	both, _ := event.(cond.And)
	isOfNode := both.A == cond.KindIs{Kind: catalog.Node.Name()}
	return cond.And{A: event, B: cond.MoveIs{From: role}}, isOfNode
}

// inTrace adds dqlite's own names for a finished truncation to the condition of an event.
func inTrace(event cond.Cond) cond.Cond {
	switch event {
	case cond.KindIs{Kind: catalog.Truncate.Name()}:
		removesNothing := cond.MoveIs{From: "BARRIER", To: catalog.Done} // its node is stopping
		onDisk := cond.And{A: cond.KindIs{Kind: catalog.DqliteTrunc.Name()}, B: cond.Not{C: removesNothing}}
		return cond.Or{A: onDisk, B: cond.KindIs{Kind: catalog.DqliteFixtureTrunc.Name()}}
	case cond.StateIs{State: catalog.Done}:
		return cond.Or{A: event, B: cond.StateIs{State: "END"}}
	}

	if both, ok := event.(cond.And); ok {
		return cond.And{A: inTrace(both.A), B: inTrace(both.B)}
	}
	return event
}

// KeyOf returns the key whose writes a filter finds. ok is false for all other filters.
func KeyOf(f replay.Filter) (key string, ok bool) {
	says, _ := f.Cond.(cond.Says)
	return replay.SearchedKey(says.Text)
}
