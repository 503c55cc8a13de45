package engine

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// heldMax is how many events a trial keeps in a slice. More go into a copy of the run, which moves them to the disk.
const heldMax = 1 << 16

// Trial runs commands that the user may not want afterwards. The debuggee runs them as always, but the session holds their events
// back from its timeline and from SessionOptions.Out:
//
//	run   ──write────────┤
//	trial                └─step──step──step──┤   Keep appends these events
//	                     ▲
//	                     Discard starts a new debuggee here
//
// So a trial that is kept costs almost nothing, and one that is discarded leaves nothing.
type Trial struct {
	session *Session
	before  Status
	from    int         // the events of the run
	base    *checkpoint // the newest one before the trial; may be nil
	now     atomic.Int64

	held []sm.Event       // empty once there is a copy
	copy *window.Appender // the run with the trial's events; nil until it is needed
}

// Try begins a trial in virtual time. All commands belong to it until Keep or Discard. If the session ends meanwhile, it keeps
// the trial, because that is the evidence.
func (s *Session) Try() *Trial {
	t := &Trial{session: s, before: s.status, from: s.Timeline().Events(), base: s.orders.last}
	t.now.Store(int64(s.status.At))
	s.opt.Checkpoints.pin(t.base, true)
	s.trial = t
	return t
}

// Now returns the virtual time that the trial has reached. It may be called from any goroutine.
func (t *Trial) Now() sm.Time { return sm.Time(t.now.Load()) }

// View returns the end of the run as it would be after Keep. The first call copies the run, and can fail with ErrFull.
func (t *Trial) View() (replay.View, error) {
	if err := t.copyRun(); err != nil {
		return replay.View{}, err
	}

	t.copy.EndInstant()
	t.copy.Timeline().AdvanceTo(t.Now())
	return t.copy.Timeline().View().Later(t.Now()), nil
}

// Keep adds the events of the trial to the run. If that fails, the session is closed.
func (t *Trial) Keep() error {
	if err := t.session.keepTrial(); err != nil {
		return errors.Join(err, t.session.Close())
	}
	return nil
}

// Discard closes the session, and returns a new one that continues the run from before the trial. If ctx ends, it only closes.
// After any other error, which is one of Resume, the old debuggee is the only one that can continue, and the trial is still open.
func (t *Trial) Discard(ctx context.Context) (*Session, error) {
	s := t.session
	next, err := continueRun(ctx, s.events, t.before.At, s.opt)
	if err != nil && ctx.Err() == nil {
		return nil, err
	}

	t.end()
	s.opt.Checkpoints.dropAfter(s.orders.last, t.from)
	s.status = t.before
	s.shutDown() // if its folder stays, the next run removes it
	return next, err
}

func (t *Trial) end() {
	t.session.trial = nil
	t.session.opt.Checkpoints.pin(t.base, false)
}

// keepTrial ends the open trial, if there is one, and adds its events to the run.
func (s *Session) keepTrial() (err error) {
	t := s.trial
	if t == nil {
		return nil
	}

	t.end()
	switch {
	case t.copy != nil:
		t.copy.EndInstant()
		all := t.copy.Timeline()
		err = window.Events(context.Background(), all.At(all.Events()), t.from, s.addEvents)
	case len(t.held) > 0:
		err = s.addEvents(t.held)
	}
	s.events.EndInstant()
	s.noteTime(t.Now())
	return err
}

// hold takes the next events of the debuggee.
func (t *Trial) hold(events []sm.Event) error {
	if t.copy != nil {
		return t.copy.AppendPart(events)
	}
	t.held = append(t.held, events...)
	return nil
}

// store is window.Appender.Store for the events of the trial. t may be nil.
func (t *Trial) store() error {
	if t == nil || t.copy == nil && len(t.held) < heldMax {
		return nil
	}
	if err := t.copyRun(); err != nil {
		return err
	}
	return t.copy.Store()
}

// timeline returns one that has all events that the debuggee has sent.
func (t *Trial) timeline() (*replay.Timeline, error) {
	if t.copy == nil && len(t.held) == 0 {
		return t.session.Timeline(), nil
	}
	if err := t.copyRun(); err != nil {
		return nil, err
	}
	return t.copy.Timeline(), nil
}

func (t *Trial) copyRun() error {
	if t.copy != nil {
		return nil
	}

	s := t.session
	opt := window.BranchOptions{AppenderOptions: SessionOptions{Whole: s.opt.Whole}.rolling(), Kinds: KindSpecs()}
	run, err := window.Branch(context.Background(), s.Timeline().At(t.from), opt)
	if err != nil {
		return fullError{err}
	}
	run.Timeline().AdvanceTo(t.before.At)
	if err := cmp.Or(run.AppendPart(t.held), run.Store()); err != nil {
		return fullError{err}
	}

	t.copy, t.held = run, nil
	return nil
}
