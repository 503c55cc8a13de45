package breaks

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
)

// Hit is an event that hits a breakpoint.
type Hit struct {
	N     int    // the breakpoint's number
	Cond  string // its condition
	Event int    // position in the timeline
	Why   string // the event, or what became true
	Also  []int  // other breakpoints that were hit, by this event or, in Check, by a later one
}

// Check checks the events of t at positions from to to-1. It returns the first event that hits an
// enabled breakpoint. If it hits several, Hit has the lowest number, and Also the others.
//
// Check also counts the hits of the events after the first hit, because no later call sees these
// events. It skips commands: if you give a command, you know about it.
func (s *Set) Check(t *replay.Timeline, from, to int) (first Hit, ok bool) {
	if !s.Active() {
		return Hit{}, false
	}
	for i := from; i < to; i++ {
		v := t.At(i + 1)
		command := v.LastType() == sm.Command
		for k := range s.all {
			if w := &s.all[k]; w.meets(t, v, command) && w.hit() {
				first.add(w, v)
			}
		}
	}
	return s.finish(first)
}

// CheckSilence is Check for a view that has changed without an event, because a liveness rule was broken.
func (s *Set) CheckSilence(v replay.View) (first Hit, ok bool) {
	for k := range s.all {
		w := &s.all[k]
		if w.Disabled || w.aboutEvent {
			continue
		}
		before := v.Timeline().At(v.Events()).Holds(w.Cond)
		if w.at == v.Events() {
			before = w.held
		}
		if w.held, w.at = v.Holds(w.Cond), v.Events(); w.held && !before && w.hit() {
			first.add(w, v)
		}
	}
	return s.finish(first)
}

// add adds a breakpoint that stops time at the newest event of v.
func (h *Hit) add(w *activeBreak, v replay.View) {
	switch {
	case h.N == 0:
		*h = Hit{N: w.N, Cond: w.Cond.String(), Event: v.Events() - 1, Why: v.DescribeHit(w.Cond)}
	case w.N != h.N && !slices.Contains(h.Also, w.N):
		h.Also = append(h.Also, w.N)
	}
}

// finish ends a check. It deletes the breakpoints that stop only once.
func (s *Set) finish(first Hit) (Hit, bool) {
	if first.N == 0 {
		return first, false
	}
	s.all = slices.DeleteFunc(s.all, func(w activeBreak) bool { return w.spent })
	slices.Sort(first.Also)
	return first, true
}

// meets reports whether the newest event of v meets the breakpoint.
func (w *activeBreak) meets(t *replay.Timeline, v replay.View, command bool) bool {
	if w.Disabled || w.spent {
		return false
	}
	if w.aboutEvent {
		return !command && v.Holds(w.Cond)
	}
	if w.at != v.Events()-1 { // the previous event was not checked
		w.held = t.At(v.Events() - 1).Holds(w.Cond)
	}
	before := w.held
	w.held, w.at = v.Holds(w.Cond), v.Events()
	return w.held && !before
}

// hit counts a hit. It returns false if the hit is ignored.
func (w *activeBreak) hit() bool {
	w.Hits++
	if w.Ignore > 0 {
		w.Ignore--
		return false
	}
	w.spent = w.Once
	return true
}
