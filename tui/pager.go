package tui

import (
	"context"
	"fmt"
	"runtime"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
)

// paging says which part of a long run is on the screen, and what is loading. A short run is its only part.
//
// The cursor may move anywhere. If its moment is not loaded, the screen and the keys wait until it is. Near the border of a part,
// the next one is loaded ahead.
type paging struct {
	clock clock // required

	part   *replay.Timeline // nil until the first one is loaded
	pinned sm.ID            // an old subject whose tree it has; may be 0
	grew   bool             // it has been the newest timeline, so it can be several times as large as others
	shown  moment           // the last one that was on the screen
	failed bool             // loading has failed or was canceled. Nothing is loaded until the user moves

	far  func(context.Context) trip // of the trip that comes next, or nil
	near sm.Time                    // see trip

	job   *loadJob  // nil: none
	since time.Time // when the user began to wait; zero if the user does not
	legs  int       // how many jobs that has taken
	next  []func() tea.Cmd
	typed []tea.Msg

	stopScout context.CancelFunc // may be nil
}

// loadJob is a load in the background.
type loadJob struct {
	cancel context.CancelFunc
	ahead  bool // nobody waits for it
}

// covers reports whether a timeline answers for a moment of a run. end has the end of that.
func covers(t, end *replay.Timeline, at moment) bool {
	if t == nil {
		return false
	}
	last := end.Events()
	if !at.end {
		last = min(last, at.events)
	}
	return window.Own(t) <= last && last <= t.Events()
}

// waiting reports whether the user waits for a load.
func (p *paging) waiting() bool { return !p.since.IsZero() }

// doing says so in the header, once that takes a while.
func (p *paging) doing() string {
	switch {
	case p.clock.Now().Sub(p.since) <= busyShown:
		return ""
	case p.legs > 2:
		return "searching at " + human.Rounded(p.near, 0) + ", esc stops"
	}
	return "loading, esc stops"
}

// stops reports whether a key cancels the load. Until the header offers that, esc is meant for what follows.
func (p *paging) stops(key tea.KeyPressMsg) bool {
	v := globalVerb(key.String())
	return p.waiting() && (v == verbInterrupt || v == verbClose && p.doing() != "")
}

// typeAhead keeps input for the moment that is loading. It returns false if the message must not wait.
func (p *paging) typeAhead(msg tea.Msg) bool {
	if !p.waiting() {
		return false
	}
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		if p.stops(msg) || globalVerb(msg.String()) == verbSuspend {
			return false
		}
	case tea.MouseMotionMsg: // only the end of a drag matters
		if n := len(p.typed); n > 0 {
			if _, drags := p.typed[n-1].(tea.MouseMotionMsg); drags {
				p.typed = p.typed[:n-1]
			}
		}
	case tea.PasteMsg, tea.MouseClickMsg, tea.MouseWheelMsg:
	default:
		return false
	}
	if len(p.typed) < typedMax {
		p.typed = append(p.typed, msg)
	}
	return true
}

// stop cancels the job.
func (p *paging) stop() {
	if p.job != nil {
		p.job.cancel()
		p.job = nil
	}
}

// reset is for another run.
func (p *paging) reset() {
	p.stop()
	*p = paging{clock: p.clock, stopScout: p.stopScout}
}

// pager loads the parts of a long run that the cursor needs.
type pager struct{ *Model }

// place follows the runs to their newest timelines, and reports whether the part has the moment of the cursor.
func (p pager) place() bool {
	for _, b := range p.branches.all {
		if t := b.whole().Newest(); t != nil && t != b.run {
			b.run, p.src.Timeline, p.src.Resumed = t, nil, nil // or they would stay in memory
		}
	}
	w := &p.paging
	if w.failed = w.failed && p.moment == w.shown; w.part == p.run && w.failed {
		return true
	}
	has := covers(w.part, p.run, p.moment)
	mustFollow := p.moment.end && p.controller != nil && w.pinned == 0 // commands are about the newest timeline
	if (!has || mustFollow) && covers(p.run, p.run, p.moment) {
		p.show(p.run)
		return true
	}
	return has || w.part == p.run && window.Own(p.run) == 0
}

// show makes a timeline the part.
func (p pager) show(t *replay.Timeline) {
	w := &p.paging
	if t == w.part {
		return
	}
	old := w.part
	w.part, w.pinned, w.grew = t, 0, t == p.whole().Newest()
	if old == nil && !p.whole().Long() {
		return
	}
	p.display.move(t)
	p.watch.move(t)
	p.hits.move(t)
	p.timers.asked, p.timers.failed = replay.View{}, nil
	if p.changed.run == old {
		p.changed.run, p.changed.Of = t, nil
	}
}

// lacksSubject reports whether the subject needs a load. At the end of a growing run, each new event would need another one.
func (p pager) lacksSubject() bool {
	w, id := &p.paging, p.subjects.chosen
	grows := p.moment.end && (p.pace.on || p.queue.busy || p.onWallClock() && p.live() || !p.loading.Done)
	return w.part != nil && !grows && !w.failed && !p.subjects.roots && id != w.pinned && lacks(w.part, id)
}

// waits reports whether the screen must wait for a load.
func (p pager) waits() bool { return p.paging.far != nil || !p.place() || p.lacksSubject() }

// then calls next as soon as the moment of the cursor is on the screen. It does not if that fails.
func (p pager) then(next func() tea.Cmd) tea.Cmd {
	if !p.waits() {
		return next()
	}
	p.paging.next = append(p.paging.next, next)
	return nil
}

// visit goes to the view that load returns, and then calls then.
func (p pager) visit(load func(context.Context) (replay.View, error), then func()) {
	p.take(p.cursor().via(load, func(c cursor) trip { return trip{moves: true, to: momentAt(c.scene.View), then: then} }))
}

// nearsBorder reports whether it is time to load the part around the cursor.
func (p pager) nearsBorder() bool {
	w, here, margin := &p.paging, p.scene.View.Events(), p.whole().Margin()
	if w.failed || p.moment.end && w.part == p.run || !p.whole().Long() {
		return false
	}
	if own := window.Own(w.part); own > 0 && here-own < margin || w.grew && w.part != p.run {
		return true
	}
	if p.pace.on {
		margin *= 4
	}
	isWorthIt := p.pace.on || p.run.Events()-here >= margin // else each new event of a growing run would need a load
	return !p.cursor().hasEnd() && w.part.Events()-here <= margin && isWorthIt
}

// load starts the load that is due. If the user has nothing more to wait for, it continues with what has waited.
func (p pager) load() (cmd tea.Cmd) {
	w := &p.paging
	for !p.waits() && len(w.next) > 0 {
		next := w.next[0]
		w.since, w.next = time.Time{}, w.next[1:]
		cmd = tea.Batch(cmd, next())
		p.look()
	}
	switch waits := p.waits(); {
	case waits && (w.job == nil || w.job.ahead):
		if w.legs++; !w.waiting() {
			w.since, w.legs = p.clock.Now(), 1
		}
		return tea.Batch(cmd, p.start(false), p.frames())
	case waits:
	case w.waiting() || len(w.typed) > 0:
		typed := w.typed
		w.stop()
		w.since, w.typed = time.Time{}, nil
		return tea.Batch(cmd, p.retype(typed), p.load())
	case w.job == nil && p.nearsBorder():
		return tea.Batch(cmd, p.start(true))
	}
	return cmd
}

// start starts a job: the far trip, or else a load of the moment and the subject.
func (p pager) start(ahead bool) tea.Cmd {
	w, work := &p.paging, p.paging.far
	if work == nil {
		work = p.around()
	}
	w.stop()
	ctx, cancel := context.WithCancel(p.ctx)
	job, far := &loadJob{cancel, ahead}, w.far != nil
	w.job = job
	return guarded(func() tea.Msg {
		t := work(ctx)
		return resumeMsg(func() tea.Cmd {
			if w.job == job {
				w.stop()
				p.arrive(t, far)
			}
			return collect
		})
	})
}

// collect frees the parts that were dropped. Otherwise the heap would grow to twice the size of all of them.
func collect() tea.Msg {
	runtime.GC()
	return nil
}

// around returns the work of loading the moment of the cursor, with the subject.
func (p pager) around() func(context.Context) trip {
	whole, playing, here := p.whole(), p.pace.on, p.moment.view(p.run).Events()
	var subject sm.ID
	if !p.subjects.roots {
		subject = p.subjects.chosen
	}
	var has *replay.Timeline
	if p.place() && p.lacksSubject() {
		has = p.paging.part
	}
	return func(ctx context.Context) trip {
		t, err := has, error(nil)
		if t == nil {
			if t, err = whole.Around(ctx, here, playing); err != nil {
				return trip{err: err}
			}
		}
		if !lacks(t, subject) {
			return trip{in: t}
		}
		v, err := with(ctx, subject)(t.At(here), nil)
		return trip{in: v.Timeline(), pinned: subject, err: err}
	}
}

// arrive takes the result of a job.
func (p pager) arrive(t trip, far bool) {
	w := &p.paging
	if far {
		w.far = nil
	}
	switch {
	case t.err != nil:
		p.giveUp()
		p.message.fail(t.err)
		return
	case t.in == nil:
	case far, covers(t.in, p.run, p.moment):
		p.show(t.in)
		w.pinned = t.pinned
	case w.waiting() && !p.moment.end && t.in.Events() < p.moment.events: // it would be the same again
		p.giveUp()
		p.message.fail(window.ErrStale)
	}
	p.take(t)
	if t.then != nil {
		p.look()
		t.then()
	}
}

// giveUp returns to what is on the screen, and drops all that has waited.
func (p pager) giveUp() {
	w := &p.paging
	w.stop()
	if w.far = nil; !p.place() {
		p.moment = w.shown
	}
	if !p.place() {
		p.moment = moment{end: true}
		p.show(p.run)
	}
	w.shown, w.failed, w.since, w.next, w.typed = p.moment, true, time.Time{}, nil, nil
	p.opening, p.pace.on = false, false
}

// cancels reports whether a key has canceled the load.
func (p pager) cancels(key tea.KeyPressMsg) bool {
	if !p.paging.stops(key) {
		return false
	}
	p.giveUp()
	p.message.say("interrupted")
	return true
}

// scout loads the part beyond a position for a search, which goes on in next. Keys do not wait for it, and it replaces the last one.
func (p pager) scout(position, dir int, next func(*replay.Timeline) tea.Cmd) tea.Cmd {
	w, whole := &p.paging, p.whole()
	if w.stopScout != nil {
		w.stopScout()
	}
	ctx, cancel := context.WithCancel(p.ctx)
	w.stopScout = cancel
	return guarded(func() tea.Msg {
		collect()
		t, err := whole.Beyond(ctx, position, dir)
		return resumeMsg(func() tea.Cmd {
			defer cancel()
			switch {
			case ctx.Err() != nil:
			case err != nil:
				p.search.stop()
				p.hits = &hits{began: p.hits.began}
				p.message.fail(fmt.Errorf("the search has stopped: %w", err))
			default:
				return next(t)
			}
			return nil
		})
	})
}
