package window

import (
	"iter"

	"raftscope/replay"
	"raftscope/sm"
)

// Loaded yields the events of a view from a position on, with their positions. In a long run, it skips the time before the
// loaded part, because the timeline only has some of those events. [Events] reads them from the disk.
func Loaded(v replay.View, from int) iter.Seq2[int, sm.Event] {
	return func(yield func(int, sm.Event) bool) {
		t := v.Timeline()
		for i := max(from, t.FirstEvent()); i < v.Events(); i++ {
			if !yield(i, t.Event(i)) {
				return
			}
		}
	}
}

// LoadedFrom is Loaded, but if the position is in the lifetime of an old operation, it first yields the rest of that.
func LoadedFrom(v replay.View, from int) iter.Seq2[int, sm.Event] {
	return func(yield func(int, sm.Event) bool) {
		t := v.Timeline()
		for i := from; i < min(v.Events(), t.FirstEvent()) && t.IsLoaded(i); i++ {
			if !yield(i, t.Event(i)) {
				return
			}
		}
		Loaded(v, from)(yield)
	}
}

// LoadedBackward yields the events of Loaded, the newest first.
func LoadedBackward(v replay.View) iter.Seq2[int, sm.Event] {
	return func(yield func(int, sm.Event) bool) {
		t := v.Timeline()
		first := t.FirstEvent()
		for i := v.Events() - 1; i >= first; i-- {
			if !yield(i, t.Event(i)) {
				return
			}
		}
	}
}
