package tui

import (
	"raftscope/replay"
	"raftscope/sm"
)

// moment is a position of the cursor in time: after a number of events, or always after the
// newest one.
type moment struct {
	events int
	later  sm.Time // a time between these events and the next one, or 0
	end    bool
}

func (m moment) view(t *replay.Timeline) replay.View {
	if m.end {
		return t.View()
	}
	return t.At(m.events).Later(m.later)
}

// instantEnd returns the number of events at the end of the current instant.
func instantEnd(t *replay.Timeline, events int) int {
	if events <= 0 {
		return 0
	}
	return t.AtTime(t.At(events).Now()).Events()
}

// ended returns the number of events after which a machine had ended and, if it is a write, it was decided what
// became of it. For a machine that has not ended, it is the instant of its birth.
func ended(t *replay.Timeline, m *replay.Machine) int {
	events, ok := t.RestOf(m)
	if !ok {
		return t.EndOfInstant(m.BornEvent())
	}
	v := t.View()
	if decided, ok := v.Decided(v.Outcome(m)); ok {
		events = max(events, t.EndOfInstant(decided))
	}
	return events
}
