package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/human"
	"raftscope/internal/memory"
	"raftscope/sm"
	"raftscope/tui"
)

// live controls the cluster of a session for the cockpit. It implements tui.Controller.
type live struct {
	session atomic.Pointer[engine.Session] // wake replaces it
	record  *liveRecording                 // nil: the run is not recorded
	using   func(*live)                    // called before each command

	mu     sync.Mutex // held while a command runs, and by end
	rules  []tui.Rule // including cleared ones
	dead   *tui.Death
	asleep bool
	ended  bool

	unfollow func() // see follow; guarded by mu

	state sync.Mutex // guards last, which is also read while a command runs
	last  tui.Report
}

func newLive(s *engine.Session, record *liveRecording) *live {
	l := &live{record: record, using: func(*live) {}, unfollow: func() {}}
	l.session.Store(s)
	l.report(nil)
	l.last.Stop = nil // of a command that the user has not run here
	l.follow()
	return l
}

// Do implements tui.Controller.
func (l *live) Do(ctx context.Context, cmd grammar.Command) tui.Report {
	l.using(l)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.unfollow()
	defer l.follow()
	if err := l.wake(ctx); err != nil {
		r := l.State()
		r.Err, r.Interrupted = plainError(fmt.Errorf("this branch cannot continue: %w", err)), ctx.Err() != nil
		r.Refused, r.TimedOut, r.Stop = false, false, nil
		return r
	}
	s := l.session.Load()
	if grammar.Waits(cmd) {
		l.record.start(s)
	}
	err := s.DoContext(ctx, cmd)
	if refused, ok := errors.AsType[*engine.CommandError](err); !ok || refused.TimedOut() { // else the branch may be taken back
		l.record.start(s)
	}
	return l.report(err)
}

// follow keeps the timeline and the report of a cluster on the wall clock up to date between commands.
// The session belongs to it until unfollow returns.
func (l *live) follow() {
	s := l.session.Load()
	if !s.Timeline().WallClock() || l.dead != nil || l.ended || l.State().Full {
		return
	}
	var refused error // the cockpit may not have seen it yet
	if last := l.State(); last.Refused {
		refused = last.Err
	}
	ctx, cancel := context.WithCancel(context.Background())
	var following sync.WaitGroup
	following.Go(func() {
		if err := s.Follow(ctx, func() { l.report(refused) }); err != nil {
			l.report(err)
		}
	})
	l.unfollow = func() {
		cancel()
		following.Wait()
	}
}

// sleep ends the cluster's process. The next command starts another one.
func (l *live) sleep() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.asleep = l.dead == nil && !l.ended
	l.session.Load().Close() // if its folder stays, the next run removes it
}

func (l *live) wake(ctx context.Context) error {
	if l.ended {
		return context.Canceled
	}
	if !l.asleep {
		return nil
	}
	s, err := l.session.Load().Reopen(ctx)
	if err == nil {
		l.session.Store(s)
		l.asleep = false
	}
	return err
}

// State implements tui.Controller.
func (l *live) State() tui.Report {
	l.state.Lock()
	defer l.state.Unlock()
	return l.last
}

// Now implements tui.Controller.
func (l *live) Now() sm.Time { return l.session.Load().Now() }

// endAfter is how long end waits for an interrupted command before it kills the cluster.
const endAfter = 2 * time.Second

// end interrupts the running command and closes the session.
func (l *live) end() error {
	l.session.Load().Interrupt()
	kill := time.AfterFunc(endAfter, l.session.Load().Kill)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.unfollow()
	kill.Stop()
	l.asleep, l.ended = false, true
	return l.session.Load().Close()
}

// report returns the result of a command. After a refused command, or if memory is full, the cluster
// stays as it is. After any other error, it is dead.
func (l *live) report(err error) tui.Report {
	status := l.session.Load().Status()
	l.keepRules(status.Rules)
	r := tui.Report{
		Rules: slices.Clone(l.rules), Breaks: l.session.Load().Breaks(), Stop: l.session.Load().Stop(),
		At: status.At, Goroutines: status.Stats.Goroutines, Heap: status.Stats.Heap,
	}
	var refused *engine.CommandError
	switch {
	case err == nil:
	case errors.Is(err, engine.ErrInterrupted):
		r.Interrupted = true
	case errors.Is(err, memory.ErrFull):
		r.Err, r.Full = plainError(err), true
	case errors.As(err, &refused):
		r.Err, r.Refused, r.TimedOut = plainError(err), true, refused.TimedOut()
	default:
		r.Err = plainError(err)
		l.die(err)
	}
	r.Dead, r.Recording = l.dead, l.record.name()
	why, isNew := l.record.broken()
	if why != nil {
		r.Unrecorded = human.OneLine(why)
	}
	if isNew && r.Err == nil {
		r.Err = plainError(why)
	}
	l.state.Lock()
	defer l.state.Unlock()
	l.last = r
	return r
}

// die records how the cluster ended. Later errors only say that it has.
func (l *live) die(err error) {
	if l.dead != nil {
		return
	}
	l.dead = &tui.Death{Reason: human.OneLine(err)}
	if d := l.session.Load().Death(); d != nil {
		l.dead.Reason, l.dead.Stacks = human.Clean(d.Reason), human.CleanLines(d.Stacks)
	}
}

// keepRules updates the list of rules. The session only knows rules that are not cleared.
func (l *live) keepRules(now []tui.Rule) {
	for i := range l.rules {
		l.rules[i].Cleared = true
	}
	for _, rule := range now {
		if i := slices.IndexFunc(l.rules, func(old tui.Rule) bool { return old.N == rule.N }); i >= 0 {
			l.rules[i] = rule
		} else {
			l.rules = append(l.rules, rule)
		}
	}
}

// plainError makes the text of an error safe to print and puts it on one line.
func plainError(err error) error { return &lineError{human.OneLine(err), err} }

type lineError struct {
	line string
	err  error
}

func (e *lineError) Error() string { return e.line }
func (e *lineError) Unwrap() error { return e.err }
