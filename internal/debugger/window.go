package debugger

import (
	"context"

	"raftscope/internal/window"
	"raftscope/internal/window/overview"
	"raftscope/replay"
	"raftscope/sm"
)

// Views are the states of a run that a client shows. At is not after Last, and Last is not after End.
type Views struct {
	At      replay.View       // at the moment. While that is loading, it is the last one that was loaded
	Last    replay.View       // at the end of the loaded part
	End     replay.View       // at the end of the run
	Outline *overview.Outline // of a long run, else nil
}

// Window is the loaded part of the current branch. A short run is its only part. The moment may move anywhere, so the part can
// lack it until a client has run the leg from Around.
type Window struct {
	Views                   // as of the last Look
	Part   *replay.Timeline // nil until the first one is loaded
	Failed bool             // loading has failed or was canceled. Nothing is loaded until the moment changes

	branch *Branch
	pinned sm.ID  // an old subject whose tree Part has; may be 0
	grew   bool   // Part has been the newest timeline, so it can be several times as large as others
	shown  Moment // that of At
}

// Look updates the views, and reports whether the moment is loaded.
func (w *Window) Look() (loaded bool) {
	b, loaded := w.branch, w.HasMoment()
	switch w.End = b.Run.View(); {
	case loaded:
		w.Last, w.At, w.shown = w.Part.View(), b.Moment.In(w.Part), b.Moment
	case w.At.Timeline() == nil: // there is nothing to show yet
		w.Last, w.At = w.End, w.End
	}
	if !b.IsRecording() {
		now := max(b.Report.At, b.process.Now()) // the clock also advances without events
		if w.End = w.End.Later(now); w.Last.Events() >= w.End.Events() {
			w.Last = w.Last.Later(now)
		}
		if b.Moment.End {
			w.At = w.At.Later(now)
		}
	}
	w.Outline = b.outlineUpTo(w.End)
	return loaded
}

// HasMoment reports whether the part has the moment. It takes the newest timeline as the part if that helps.
func (w *Window) HasMoment() bool {
	b := w.branch
	b.followRun()
	if w.Failed = w.Failed && b.Moment == w.shown; w.Part == b.Run && w.Failed {
		return true
	}
	has := w.Covers(b.Moment)
	mustFollow := b.Moment.End && !b.IsRecording() && w.pinned == 0 // commands are about the newest timeline
	if (!has || mustFollow) && covers(b.Run, b.Run, b.Moment) {
		w.Show(b.Run)
		return true
	}
	return has || w.Part == b.Run && window.Own(b.Run) == 0
}

// Covers reports whether the part answers for a moment.
func (w *Window) Covers(at Moment) bool { return covers(w.Part, w.branch.Run, at) }

// Show makes a timeline of the run the part.
func (w *Window) Show(t *replay.Timeline) {
	if t != w.Part {
		w.Part, w.pinned, w.grew = t, 0, t == w.branch.Whole().Newest()
	}
}

// Lacks reports whether the tree of a machine needs a load.
func (w *Window) Lacks(id sm.ID) bool {
	return w.Part != nil && !w.Failed && id != w.pinned && lacks(w.Part, id)
}

// NearsBorder reports whether it is time to load ahead. playing means that the moment keeps moving forward.
func (w *Window) NearsBorder(playing bool) bool {
	b, here := w.branch, w.At.Events()
	if w.Failed || b.Moment.End && w.Part == b.Run || !b.Whole().Long() {
		return false
	}
	margin := b.Whole().Margin()
	if own := window.Own(w.Part); own > 0 && here-own < margin || w.grew && w.Part != b.Run {
		return true
	}
	if playing {
		margin *= 4
	}
	isWorthIt := playing || b.Run.Events()-here >= margin // else each new event of a growing run would need a load
	return w.Part.Events() < b.Run.Events() && w.Part.Events()-here <= margin && isWorthIt
}

// Around returns the leg that loads the moment, with the tree of a subject. That may be 0.
func (w *Window) Around(subject sm.ID, playing bool) Leg {
	b := w.branch
	whole, here := b.Whole(), b.Moment.In(b.Run).Events()
	var has *replay.Timeline
	if w.HasMoment() && w.Lacks(subject) {
		has = w.Part
	}
	return func(ctx context.Context) Trip {
		t, err := has, error(nil)
		if t == nil {
			if t, err = whole.Around(ctx, here, playing); err != nil {
				return Trip{Err: err}
			}
		}
		if !lacks(t, subject) {
			return Trip{in: t}
		}
		v, err := WithMachine(ctx, subject)(t.At(here), nil)
		return Trip{in: v.Timeline(), pinned: subject, Err: err}
	}
}

// Arrive takes what a leg has loaded. ahead means that nobody has waited for it, so the moment may be elsewhere by now.
// After an error, call GiveUp. Otherwise take the trip.
func (w *Window) Arrive(t Trip, ahead bool) error {
	switch b := w.branch; {
	case t.Err != nil && !t.Moves:
		return t.Err
	case t.in == nil:
	case t.Moves, covers(t.in, b.Run, b.Moment):
		w.Show(t.in)
		w.pinned = t.pinned
	case !ahead && t.in.Events() < b.Moment.Events: // another load would give the same
		return window.ErrStale
	}
	return nil
}

// GiveUp returns to the last moment that was loaded, or else goes to the end.
func (w *Window) GiveUp() {
	b := w.branch
	if !w.HasMoment() {
		b.Moment = w.shown
	}
	if !w.HasMoment() {
		b.Moment = Moment{End: true}
		w.Show(b.Run)
	}
	w.shown, w.Failed = b.Moment, true
}
