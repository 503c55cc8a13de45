package report

import (
	"context"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// Moments returns the moments whose logs show what a page says, in order: when the client got its response or a node still had its
// entries, when a leader without them was elected, and when it was decided what became of them. It returns nil if the tree of the
// machine shows more. It fails like window.Run.Load.
func Moments(ctx context.Context, v replay.View, m *replay.Machine) ([]replay.View, error) {
	all := beforeAndAfter(v, m)
	if all == nil {
		return nil, nil
	}

	if event, ok := electionAgainst(v, m); ok {
		t := v.Timeline()
		if !t.IsLoaded(event) { // a leader that is cut off can take a write long after that election
			then, err := window.RunOf(t).At(ctx, event+1)
			if err != nil {
				return nil, err
			}
			t = then.Timeline()
		}
		all = append(all, t.At(min(t.EndOfInstant(event), v.Events())))
	}
	slices.SortStableFunc(all, func(a, b replay.View) int { return a.Events() - b.Events() })
	return slices.CompactFunc(all, func(a, b replay.View) bool { return a.Events() == b.Events() }), nil
}

// IndexOf returns the index of the entry that the Moments of a machine are about, or 0.
func IndexOf(v replay.View, m *replay.Machine) uint64 {
	if entry := entryOf(v, m); entry != nil {
		return facts.IndexOf(entry)
	}
	return 0
}

// entryOf returns the entry of a write, the first one that a truncation has removed, or a removed entry itself. It can be nil.
func entryOf(v replay.View, m *replay.Machine) *replay.Machine {
	if v.Of(m).Removed() {
		return m
	}
	entry, _ := beginning(v, m)
	return entry
}

// electionAgainst returns the event at which a node without the entry of a machine became the leader that decided its fate.
func electionAgainst(v replay.View, m *replay.Machine) (event int, ok bool) {
	entry := entryOf(v, m)
	if entry == nil {
		return 0, false
	}

	next, ok := facts.SuccessorOf(facts.ViewAtDecision(v, entry), entry)
	return next.Event, ok && !next.HadEntry
}

// beforeAndAfter is Moments without the election.
func beforeAndAfter(v replay.View, m *replay.Machine) []replay.View {
	t := v.Timeline()
	after := func(event int) replay.View { return t.At(min(t.EndOfInstant(event), v.Events())) }
	w := v.Of(m)
	if !t.Records().Roles { // a trace without logs
		return nil
	}
	if event, at, _ := w.Entered(w.State()); w.Removed() || facts.IsKind(w, catalog.Truncate) && w.StateName() == catalog.Done {
		return []replay.View{t.AtTime(at - 1), after(event)}
	}
	o := v.Outcome(m)
	decided, ok := decided(v, m, o)
	switch {
	case o.Told == catalog.ToldOK && (o.IsGone() || wasTakenBack(v, m)):
		// A power cut can take a copy in the instant of the ok. A node that is cut off keeps its copy, so a rival decides.
		if !o.IsGone() || !ok {
			decided = facts.ViewAtDecision(v, o.Entry).Events() - 1
		}
		return []replay.View{t.At(facts.LastMove(w) + 1), after(decided)}
	case !ok || o.Told == catalog.ToldOK:
		return nil
	}

	told, _ := t.RestOf(m)
	switch told = min(told, v.Events()); {
	case w.Open():
		return []replay.View{after(decided)}
	case told > decided:
		return []replay.View{t.At(told)}
	}
	return []replay.View{t.At(told), after(decided)}
}

// decided returns the event after which the nodes show what became of a write. If its client got an error although it was
// applied, that is when a node applied it after that: until then, the nodes that still run may not know that it is committed.
func decided(v replay.View, m *replay.Machine, o replay.Outcome) (event int, ok bool) {
	event, ok = v.Decided(o)
	told, rests := v.Timeline().RestOf(m)
	if o.Fate != replay.FateApplied || o.Told == catalog.ToldOK || !rests {
		return event, ok
	}
	first := v.Events()
	for _, entry := range v.ByKind(catalog.Entry) {
		if !replay.SameEntry(entry, o.Entry) {
			continue
		}
		if w := v.Of(entry); w.StateName() == catalog.Applied {
			if at := facts.LastMove(w); at >= told {
				first = min(first, at)
			}
		}
	}
	if first < v.Events() {
		event = max(event, first)
	}
	return event, ok
}
