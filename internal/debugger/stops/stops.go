// Package stops finds the moments at which the cockpit pauses, whether you step forward, step back or play.
//
// In this run, | marks the stops:
//
//	1.239027  write leader set x 1, exec born | step
//	1.239175  entry created | step
//	1.242912  entry stored | plan, cut n2 off | step
//	1.242916  sent to n1 | step
//	1.242931  sent to n3, step
//
// An instant has up to two: one after what the cluster did by itself, and one after what the user did then. Both come before
// the next command that lets time pass, which is where the live cluster stood. While a truncation is in progress, an instant
// only has the first if it matters for that: see [truncation.Injection.StopsAfter]. The same goes for a write under load: see write.go.
//
// On a real clock, all instants of a step count as one: see [narrate.StepBounds].
//
// A cluster cannot look ahead, so later events never take away a stop at which it has paused. A recording has the same events,
// and therefore the same stops. The command "step" knows none of this, and passes one visible instant.
package stops

import (
	"math"
	"slices"

	"raftscope/engine/truncation"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Stop is a moment at which the cockpit pauses.
type Stop struct {
	From, To int // the events that are new there. They are equal if only time has passed
	At       sm.Time
}

// In returns the view of a timeline at the stop.
func (s Stop) In(t *replay.Timeline) replay.View { return t.At(s.To).Later(s.At) }

// Finder finds stops among the events that are loaded. It reads each command once, so keep it between calls. The zero value is ready.
type Finder struct {
	Truncations truncation.Tracker
	Subject     sm.ID // under load, steps stay on it if it is a write; may be 0

	tree WriteTree
}

// Clone returns a finder for another goroutine.
func (f *Finder) Clone() *Finder {
	return &Finder{Truncations: f.Truncations.Clone(), Subject: f.Subject}
}

// Next returns the first stop after a moment.
func (f *Finder) Next(v replay.View) (_ Stop, ok bool) { return f.NextWithin(v, math.MaxInt) }

// NextWithin is Next, but gives up after a number of instants. Under load, a step of a truncation skips thousands.
func (f *Finder) NextWithin(v replay.View, instants int) (_ Stop, ok bool) {
	t, here := v.Timeline(), v.Events()
	for end, ok := narrate.EndOfStep(t, here-1), t.Events() > 0; ok && instants > 0; end, ok = nextInstant(t, end) {
		for _, s := range f.stopsOf(instantBefore(t, end)) {
			if s.To > here || s.To == here && s.At > v.Now() {
				return s, true
			}
		}
		instants--
	}
	return Stop{}, false
}

// Previous returns the last stop before a moment. It leaves out the run-up of a long run's window, which lacks its own past.
func (f *Finder) Previous(v replay.View) (_ Stop, ok bool) {
	t, here := v.Timeline(), v.Events()
	for end, ok := narrate.EndOfStep(t, here-1), here > 0; ok && end > window.ExactFrom(t); {
		in := instantBefore(t, end)
		for _, s := range slices.Backward(f.stopsOf(in)) {
			hasActedSince := s.To <= in.actions.From && in.actions.From < here
			if s.To <= here && (s.At < v.Now() || hasActedSince) {
				return s, true
			}
		}
		end, ok = previousInstant(t, in.own.From)
	}
	return Stop{}, false
}

// IsSkipped reports whether a cluster must step again, because its last step has not reached a stop. The view is its present.
func (f *Finder) IsSkipped(present replay.View) bool {
	t := present.Timeline()
	reached := instantBefore(t, present.Events()).own
	if hasTimedOut := reached.At < present.Now(); hasTimedOut {
		reached = Stop{present.Events(), present.Events(), present.Now()}
	}
	return f.skips(t, reached)
}

// Skims reports whether the step after a moment may skip something, because it follows a truncation or a write.
func (f *Finder) Skims(v replay.View) bool {
	_, truncates := f.Truncations.OnCourse(v)
	return truncates || followable(v, f.Subject).Known()
}

// stopsOf returns the stops of an instant, in order.
func (f *Finder) stopsOf(in stepInstant) (all []Stop) {
	hasActions := in.actions.From < in.actions.To
	pause := in.pause()
	switch {
	case pause == afterOtherWait && !hasActions: // the user began to step here
		all = append(all, in.own)
	case in.isVisible() || pause == afterStep:
		if !f.skips(in.t, in.own) && !in.isAboutNothing() {
			all = append(all, in.own)
		}
	}

	if hasActions {
		all = append(all, in.actions)
	}
	return all
}

// skips reports whether a truncation or a followed write is in progress that has no use for a stop.
func (f *Finder) skips(t *replay.Timeline, s Stop) bool {
	in, truncates := f.Truncations.OnCourse(t.At(s.From))
	if !truncates && f.Subject == 0 {
		return false
	}

	// No step pauses at raft's log, so the time of its lines belongs to this one.
	from := s.From
	for from > t.FirstEvent() && t.Event(from-1).Type == sm.Log {
		from--
	}
	if truncates {
		return !in.StopsAfter(t.At(from), s.In(t)) && !f.showsRetry(t.At(from), s.In(t))
	}
	return f.skipsForWrite(t.At(from), s.In(t))
}
