package debugger

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/awake"
	"raftscope/internal/base/crash"
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// liveCluster runs the commands of one branch in its session. It implements Process.
type liveCluster struct {
	session *engine.Session    // a trial can replace it, under both locks
	record  *branchRecorder    // nil: the run is not recorded
	using   func(*liveCluster) // called before each command

	mu    sync.Mutex // held while a command runs, and by end
	dead  *ProcessDeath
	ended bool

	ending    context.Context // done once end is called
	beginsEnd context.CancelFunc

	unfollow func() // see follow; guarded by mu

	state sync.Mutex // guards last, which is also read while a command runs
	last  ClusterReport
}

func newLiveCluster(s *engine.Session, record *branchRecorder) *liveCluster {
	c := &liveCluster{session: s, record: record, using: func(*liveCluster) {}, unfollow: func() {}}
	c.ending, c.beginsEnd = context.WithCancel(context.Background())
	c.report(nil)
	c.last.Stop = nil // of a command that the user has not run here
	c.follow()
	return c
}

// Do implements Process.
func (c *liveCluster) Do(ctx context.Context, cmd grammar.Command) ClusterReport {
	c.using(c)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.unfollow()
	defer c.follow()
	if c.ended {
		return c.afterEnd(ctx)
	}
	s := c.session
	if grammar.Waits(cmd) {
		c.record.start(ctx, s)
	}
	err := s.DoContext(ctx, cmd)
	if refused, ok := errors.AsType[*engine.CommandError](err); !ok || refused.TimedOut() { // else the branch may be taken back
		c.record.start(ctx, s)
	}
	return c.report(err)
}

// afterEnd returns the report for a command that comes too late.
func (c *liveCluster) afterEnd(ctx context.Context) ClusterReport {
	r := c.State()
	r.Err, r.Interrupted = fmt.Errorf("this branch cannot continue: %w", context.Canceled), ctx.Err() != nil
	r.Refused, r.TimedOut, r.Stop = false, false, nil
	return r
}

// follow keeps the timeline and the report of a cluster on the wall clock up to date between commands.
// The session belongs to it until unfollow returns.
func (c *liveCluster) follow() {
	s := c.session
	if !s.Timeline().Records().RunsBetweenCommands || c.dead != nil || c.ended || c.State().Full {
		return
	}
	var refused error // the cockpit may not have seen it yet
	if last := c.State(); last.Refused {
		refused = last.Err
	}
	ctx, cancel := context.WithCancel(context.Background())
	var following sync.WaitGroup
	following.Go(crash.Guard(func() {
		if err := s.Follow(ctx, func() { c.report(refused) }); err != nil {
			c.report(err)
		}
	}))
	c.unfollow = func() {
		cancel()
		following.Wait()
	}
}

// State implements Process.
func (c *liveCluster) State() ClusterReport {
	c.state.Lock()
	defer c.state.Unlock()
	return c.last
}

// Now implements Process.
func (c *liveCluster) Now() sm.Time { return c.currentSession().Now() }

// currentSession returns the session while a command may be running.
func (c *liveCluster) currentSession() *engine.Session {
	c.state.Lock()
	defer c.state.Unlock()
	return c.session
}

// endAfter is how long end waits for an interrupted command before it kills the cluster.
const endAfter = 2 * time.Second

// end interrupts the running command and closes the session.
func (c *liveCluster) end() error {
	c.beginsEnd()
	c.currentSession().Interrupt()
	spare := awake.AfterFunc(endAfter, func() { c.currentSession().Kill() })
	c.mu.Lock()
	defer c.mu.Unlock()
	c.unfollow()
	spare()
	c.ended = true
	return c.session.Close()
}

// report returns the result of a command. After a refused command, or if memory or the disk is full, the cluster
// stays as it is. After an accident in virtual time, another one can continue the run. After any other error, it is dead.
func (c *liveCluster) report(err error) ClusterReport {
	status := c.session.Status()
	r := ClusterReport{
		Rules: status.Rules, Breaks: status.Breaks, Stop: status.Stop,
		At: status.At, Goroutines: status.Stats.Goroutines, Heap: status.Stats.Heap,
	}
	var refused *engine.CommandError
	switch {
	case err == nil:
	case errors.Is(err, engine.ErrInterrupted):
		r.Interrupted = true
	case errors.Is(err, engine.ErrFull):
		r.Err, r.Full = plainError(err), true
	case errors.As(err, &refused):
		r.Err, r.Refused, r.TimedOut = plainError(err), true, refused.TimedOut()
	case isAccident(err) && !c.session.Timeline().WallClock():
		r = c.afterAccident(err)
	default:
		r.Err = plainError(err)
		c.die(err)
	}
	c.shareCounts(r)

	r.Dead, r.Recording = c.dead, c.record.name()
	why, isNew := c.record.broken()
	switch {
	case why != nil:
		r.Unrecorded = human.OneLine(why)
	case c.record.isDisplaced():
		r.Unrecorded = errDisplaced.Error()
	}
	if isNew && r.Err == nil {
		r.Err = plainError(why)
	}
	c.state.Lock()
	defer c.state.Unlock()
	c.last = r
	return r
}

// die records how the cluster ended. Later errors only say that it has.
func (c *liveCluster) die(err error) {
	if c.dead != nil {
		return
	}
	c.dead = &ProcessDeath{Reason: human.OneLine(err)}
	if d := c.session.Death(); d != nil {
		c.dead.Reason, c.dead.Stacks = human.Clean(d.Reason), human.CleanLines(d.Stacks)
	}
	if isAccident(err) {
		c.dead.Reason += ". A run on the wall clock cannot be re-executed, so it ends here"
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

// Only the cluster knows all matches of a fault rule. Its counts go to the run, where every view finds them: see facts.MatchesOf.

// shareCounts gives the run the counts of the session's newest report. The caller must own the session.
func (c *liveCluster) shareCounts(r ClusterReport) {
	t := c.session.Timeline()
	end := t.View()
	end = end.Later(max(end.Now(), r.At))

	if standsStill := !t.Records().RunsBetweenCommands && (r.Err == nil || r.Refused); standsStill {
		window.RunOf(t).Reports().Add(end.Injected(), end.Now(), r.Rules)
	} else {
		shareOldCounts(end, r.Rules)
	}
}

// shareOldCounts gives a run the counts that its cluster had reported by a moment.
func shareOldCounts(by replay.View, rules []FaultRule) {
	window.RunOf(by.Timeline()).Reports().AddOutdated(by.Injected(), by.Now(), rules)
}
