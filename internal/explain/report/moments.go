package report

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Moments returns the moments whose logs show what a page says: when the client got an error or a node still had its
// entries, and when it was decided what became of them. It returns nil if the tree of the machine shows more.
func Moments(v replay.View, m *replay.Machine) []replay.View {
	t := v.Timeline()
	after := func(event int) replay.View { return t.At(min(t.EndOfInstant(event), v.Events())) }
	w := v.Of(m)
	if !t.HasRoles() { // a trace without logs
		return nil
	}
	if event, at, _ := w.Entered(w.State()); w.Removed() || facts.Is(w, catalog.Truncate) && w.StateName() == catalog.Done {
		return []replay.View{t.AtTime(at - 1), after(event)}
	}
	o := v.Outcome(m)
	decided, ok := decided(v, m, o)
	if !ok || o.Told == catalog.ToldOK && !o.IsGone() {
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
