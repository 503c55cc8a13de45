package search

import (
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// eventMatcher checks the events of one timeline for a meaning. No answer depends on which events it has checked before.
type eventMatcher struct {
	Meaning
	t       *replay.Timeline
	says    cond.Says     // the filter, if that is a text
	instant instantEvents // the last one that skips has looked at
}

func newMatcher(t *replay.Timeline, meaning Meaning) *eventMatcher {
	says, _ := meaning.Filter.Cond.(cond.Says)
	return &eventMatcher{Meaning: meaning, t: t, says: says}
}

// check says whether the event at a position matches, and whether it is the first one of its operation that does.
func (m *eventMatcher) check(i int) (matches window.Truth, isFirst bool) {
	if is := m.truthAt(i); is != window.False {
		return is, is == window.True && !m.repeats(i)
	}
	isTold := !m.skips(i) && sentence(m.t, m.Filter, i) != ""
	return window.TruthOf(isTold), isTold
}

func (m *eventMatcher) truthAt(i int) window.Truth {
	if m.skips(i) {
		return window.TruthOf(isDescribed(m.t, i, m.Filter.Cond))
	}
	return truthAt(m.t, m.Filter.Cond, i)
}

// Each window of a long run has at least this much past before the events that it answers for.
const (
	recentTime   = sm.Time(2 * time.Second)
	recentEvents = 1 << 18
)

// repeats reports whether an earlier event of the same operation matches.
//
// A window has the whole past of an open operation, but it may have forgotten an entry, or what has finished. For these only
// recent events count, also in a short run. Nodes and replications last so long that each of their instants is news.
func (m *eventMatcher) repeats(i int) bool {
	e := m.t.Event(i)
	before := m.t.At(i).Machine(e.Machine)
	if !before.Known() {
		return false
	}

	kind := before.Kind().Model()
	isLasting := catalog.IsLongLived(kind)
	isKept := before.Open() && kind != catalog.Entry
	for _, position := range slices.Backward(before.Events()) {
		k := int(position)
		earlier := m.t.Event(k)
		isRecent := e.At-earlier.At < recentTime && i-k < recentEvents
		switch {
		case isLasting && earlier.At != e.At, !isKept && !isRecent:
			return false
		case earlier.Machine == e.Machine && m.truthAt(k) == window.True: // the others are links to its effects
			return true
		}
	}
	return false
}
