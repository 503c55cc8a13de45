package notes

import (
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// InstantOf names the moment of a view by its time. It is only cut if the timeline has more events of that time.
func InstantOf(v replay.View) grammar.Instant {
	t, at := v.Timeline(), v.Now()
	if t.AtTime(at).Events() <= v.Events() {
		return grammar.Instant{At: at}
	}
	return grammar.Instant{At: at, IsCut: true, Events: max(0, v.Events()-t.AtTime(at-1).Events())}
}

// AtInstant returns the view at an instant, or end if that is earlier. The timeline of end must have that time.
func AtInstant(i grammar.Instant, end replay.View) replay.View {
	t := end.Timeline()
	events := min(t.AtTime(i.At).Events(), end.Events())
	if i.IsCut {
		events = min(events, t.AtTime(i.At-1).Events()+i.Events)
	}
	return t.At(events).Later(min(i.At, end.Now()))
}
