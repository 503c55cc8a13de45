package debugger

import (
	"sort"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Moment is a position in a run. It stays valid while the run grows, and in every timeline of a long run.
type Moment struct {
	Events int     // how many have happened
	Later  sm.Time // a time between these events and the next one, or 0
	End    bool    // always after the newest event. The other fields are zero then
}

// In returns the view of a timeline at the moment.
func (m Moment) In(t *replay.Timeline) replay.View {
	if m.End {
		return t.View()
	}
	return t.At(m.Events).Later(m.Later)
}

// momentAt returns the moment of a view in the past.
func momentAt(v replay.View) Moment {
	if v.Now() > v.Timeline().At(v.Events()).Now() {
		return Moment{Events: v.Events(), Later: v.Now()}
	}
	return Moment{Events: v.Events()}
}

// instantEnd returns the number of events at the end of the current instant.
func instantEnd(t *replay.Timeline, events int) int {
	if events <= 0 {
		return 0
	}
	return t.AtTime(t.At(events).Now()).Events()
}

// Ended returns the number of events after which a machine had ended and, if it is a write, it was decided what
// became of it. For a machine that has not ended, it is the instant of its birth.
func Ended(t *replay.Timeline, m *replay.Machine) int {
	events, ok := t.RestOf(m)
	if !ok {
		return t.EndOfInstant(m.BornEvent())
	}
	v := t.View()
	if decided, ok := v.Decided(v.Outcome(m)); ok {
		events = max(events, t.EndOfInstant(decided))
	}
	if v.Of(m).Failed() && v.Outcome(m).Fate == replay.FateApplied { // no answer has waited for the apply
		later := sort.Search(v.Events()-events, func(i int) bool { return t.At(events+i).Outcome(m).Fate == replay.FateApplied })
		events = t.EndOfInstant(events + later - 1)
	}
	return events
}

// covers reports whether a timeline answers for a moment of a run. end has the end of that.
func covers(t, end *replay.Timeline, at Moment) bool {
	last := end.Events()
	if !at.End {
		last = min(last, at.Events)
	}
	return window.ExactFrom(t) <= last && last <= t.Events()
}

// hasHad reports whether a machine was born before the end of a timeline, even if that has forgotten it.
func hasHad(t *replay.Timeline, id sm.ID) bool { return t.Machine(id) != nil || IsOlder(id, t) }

// IsOlder reports whether a machine was born before the first event of a timeline.
func IsOlder(id sm.ID, t *replay.Timeline) bool {
	return id != 0 && id <= t.At(t.FirstEvent()).Point().Machine
}
