package debugger

import (
	"context"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/replay/window/overview"
	"raftscope/sm"
)

// WindowViews are the states of a run that a client shows. At is not after Last, and Last is not after End.
type WindowViews struct {
	At      replay.View       // at the moment. While that is loading, it is the last one that was loaded
	Last    replay.View       // at the end of the loaded part
	End     replay.View       // at the end of the run
	Outline *overview.Outline // of a long run, else nil
}

// Window is the loaded part of the current branch. A short run is its only part. The moment may move anywhere, so the part can
// lack it until a client has run the leg from Around.
type Window struct {
	views  WindowViews      // as of the last Look
	part   *replay.Timeline // never nil
	failed bool             // loading has failed or was canceled. Nothing is loaded until the moment changes

	branch *Branch
	pinned sm.ID  // an old subject whose tree part has; may be 0
	grew   bool   // part has been the newest timeline, so it can be several times as large as others
	shown  Moment // that of views.At
}

// newWindow begins with the end of a branch, which is always loaded.
func newWindow(b *Branch) Window {
	w := Window{branch: b}
	w.Show(b.run)
	return w
}

// Views returns the views as of the last Look.
func (w *Window) Views() WindowViews { return w.views }

// Part returns the timeline that is loaded. While the moment is loading, that is the one before, or else the end of the run.
func (w *Window) Part() *replay.Timeline { return w.part }

// Failed reports whether loading has failed or was canceled. Nothing is loaded until the moment changes.
func (w *Window) Failed() bool { return w.failed }

// Look updates the views, and reports whether the moment is loaded.
func (w *Window) Look() (loaded bool) {
	b, loaded := w.branch, w.HasMoment()
	switch w.views.End = b.run.View(); {
	case loaded:
		w.views.Last, w.views.At, w.shown = w.part.View(), b.moment.In(w.part), b.moment
	case w.views.At.Timeline() == nil: // there is nothing to show yet
		w.views.Last, w.views.At = w.views.End, w.views.End
	}
	if !b.IsRecording() {
		now := max(b.report.At, b.process.Now()) // the clock also advances without events
		if w.views.End = w.views.End.Later(now); w.views.Last.Events() >= w.views.End.Events() {
			w.views.Last = w.views.Last.Later(now)
		}
		if b.moment.End {
			w.views.At = w.views.At.Later(now)
		}
	}
	w.views.Outline = b.outlineUpTo(w.views.End)
	return loaded
}

// HasMoment reports whether the part has the moment. It takes the newest timeline as the part if that helps.
func (w *Window) HasMoment() bool {
	b := w.branch
	b.followRun()
	if w.failed = w.failed && b.moment == w.shown; w.part == b.run && w.failed {
		return true
	}
	has := w.Covers(b.moment)
	mustFollow := b.moment.End && !b.IsRecording() && w.pinned == 0 // commands are about the newest timeline
	isOutdated := w.part != b.run && !b.Whole().Long()              // its cluster has resumed
	if (!has || mustFollow || isOutdated) && covers(b.run, b.run, b.moment) {
		w.Show(b.run)
		return true
	}
	return has || w.part == b.run && window.ExactFrom(b.run) == 0
}

// Covers reports whether the part answers for a moment.
func (w *Window) Covers(at Moment) bool { return covers(w.part, w.branch.run, at) }

// Show makes a timeline of the run the part.
func (w *Window) Show(t *replay.Timeline) {
	if t != w.part {
		w.part, w.pinned, w.grew = t, 0, t == w.branch.Whole().Newest()
	}
}

// Lacks reports whether the tree of a machine needs a load.
func (w *Window) Lacks(id sm.ID) bool {
	return !w.failed && id != w.pinned && lacksMachine(w.part, id)
}

// NearsBorder reports whether it is time to load ahead. playing means that the moment keeps moving forward.
func (w *Window) NearsBorder(playing bool) bool {
	b, here := w.branch, w.views.At.Events()

	// At a cluster's present, HasMoment would drop what was loaded ahead, and an old subject would be loaded again, forever.
	staysAtEnd := b.moment.End && (w.part == b.run || !b.IsRecording())
	if w.failed || staysAtEnd || !b.Whole().Long() {
		return false
	}
	margin := b.Whole().Margin()
	if own := window.ExactFrom(w.part); own > 0 && here-own < margin || w.grew && w.part != b.run {
		return true
	}
	if playing {
		margin *= 4
	}
	isWorthIt := playing || b.run.Events()-here >= margin // else each new event of a growing run would need a load
	return w.part.Events() < b.run.Events() && w.part.Events()-here <= margin && isWorthIt
}

// Around returns the leg that loads the moment, with the tree of a subject. That may be 0.
func (w *Window) Around(subject sm.ID, playing bool) SeekLeg {
	b := w.branch
	whole, here := b.Whole(), b.moment.In(b.run).Events()
	var has *replay.Timeline
	if w.HasMoment() && w.Lacks(subject) {
		has = w.part
	}
	return func(ctx context.Context) Seek {
		t, err := has, error(nil)
		if t == nil {
			if t, err = whole.Around(ctx, here, playing); err != nil {
				return Seek{Err: err}
			}
		}
		if !lacksMachine(t, subject) {
			return Seek{in: t}
		}
		v, err := WithMachine(ctx, subject)(t.At(here), nil)
		return Seek{in: v.Timeline(), pinned: subject, Err: err}
	}
}

// Arrive takes what a leg has loaded. ahead means that nobody has waited for it, so the moment may be elsewhere by now.
// After an error, call [Debugger.GiveUp]. Otherwise take the seek.
func (w *Window) Arrive(t Seek, ahead bool) error {
	switch b := w.branch; {
	case t.Err != nil && !t.Moves:
		return t.Err
	case t.in == nil:
	case t.Moves, covers(t.in, b.run, b.moment):
		w.Show(t.in)
		w.pinned = t.pinned
	case !ahead && t.in.Events() < b.moment.Events: // another load would give the same
		return window.ErrStale
	}
	return nil
}

// GiveUp ends the wait for a load. It travels back to the last moment that was loaded, or else to the end.
func (d *Debugger) GiveUp() {
	w, b := &d.window, d.current
	if !w.HasMoment() {
		d.Travel(SeekTo(w.shown))
	}
	if !w.HasMoment() {
		d.Travel(SeekTo(Moment{End: true}))
		w.Show(b.run)
	}

	w.shown = b.moment
	w.failed = true
}
