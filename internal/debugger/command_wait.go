package debugger

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/progress"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/voters"
	"raftscope/replay"
	"raftscope/replay/breaks"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// A key that waits for something must not spend the user's time if that never comes. No rule can tell an idle cluster from one
// that is about to act, so the key tries: see [engine.Trial]. A typed command has no KeyWait, and its time always passes.

const (
	// notableMax is how long a search for a notable event waits.
	notableMax = 30 * time.Second
	// stepMax is how long a step waits. That outlasts raft's longest backoff, of about 10 s.
	stepMax = 20 * time.Second
	// roundsMin is how many rounds of elections any wait outlasts. It only matters if raft's timeouts are long.
	roundsMin = 4
	// expiryMax is how far away the end of a fault with for= can be, so that a wait still outlasts it.
	expiryMax = sm.Time(5 * time.Minute)
)

// KeyWait is what a key waits for. The zero value waits for nothing.
type KeyWait struct {
	Late string // what it means if that does not come, as a clause that "within 30 s" can follow
	Of   sm.ID  // the machine that it waits for; may be 0

	limit  time.Duration            // the command repeats for at least so long
	single bool                     // it does not repeat, because its own timeout matters
	found  func(replay.View) bool   // nil: it has come unless the command times out
	why    func(replay.View) string // gives MissedWait.Why for the end of the wait; may be nil
	back   *Moment                  // where the user has pressed the key; nil at the present
}

// MissedWait says that what a key has waited for has not come.
type MissedWait struct {
	Within time.Duration // how far the cluster has run for it
	Stays  bool          // the run is as if the key had not been pressed. On the wall clock, it never is
	Why    string        // what only shows after that time, as sentences; may be empty
}

// RunToNotable runs the cluster from the present to the next notable event, or until its elections begin to fail.
func (c Cursor) RunToNotable() Seek {
	began, wasStalled := c.End.Events(), voters.IsStalled(c.End)
	t := Seek{Command: grammar.Step{N: 1}, Late: "nothing that matters happens", limit: notableMax}
	if wasStalled {
		t.Late = "nobody wins an election"
	}
	t.found = func(v replay.View) bool {
		return NextStop(v.Timeline(), began-1, 1) >= 0 || !wasStalled && voters.IsStalled(v)
	}
	return t
}

// deadline returns when a wait that begins at a moment gives up.
func (w KeyWait) deadline(from replay.View) sm.Time {
	takesRealTime := from.Records().RunsBetweenCommands && w.found == nil
	if w.single || takesRealTime {
		return from.Now()
	}

	patience := sm.Time(w.limit)
	for _, node := range from.Roster() {
		t := facts.TimeoutsOf(from, node)
		patience = max(patience, roundsMin*sm.Time(t.Heartbeat+t.Election))
	}

	settled := from.Now()
	for _, at := range facts.Expiries(from) {
		if at <= from.Now()+expiryMax {
			settled = max(settled, at)
		}
	}
	return settled + patience
}

// waitRunner runs the commands of a wait.
type waitRunner interface {
	Do(context.Context, grammar.Command) ClusterReport
	// end returns the run after a command that has ended at a time.
	end(at sm.Time) (replay.View, error)
}

// directRunner is the runner for a process that cannot take anything back.
type directRunner struct {
	Process
	run *window.Run
}

func (p directRunner) end(at sm.Time) (replay.View, error) {
	return p.run.Newest().View().Later(at), nil
}

// waitResult is how a wait has ended.
type waitResult struct {
	ClusterReport
	copies []breaks.State // the breakpoints in the process before it, for counting their hits
	miss   *MissedWait    // may be nil
}

// after runs the commands of a request from a moment on. Those before the last one insert breakpoints, next to some copies.
func (w KeyWait) after(ctx context.Context, in waitRunner, from replay.View, copies []breaks.State, commands []grammar.Command) waitResult {
	last := len(commands) - 1
	for _, c := range commands[:last] {
		r := in.Do(ctx, c)
		if r.Err != nil || r.Interrupted {
			return waitResult{ClusterReport: r, copies: copies}
		}
		copies = r.Breaks
	}

	r, miss := w.repeat(ctx, in, from, commands[last])
	return waitResult{r, copies, miss}
}

// repeat runs a command from a moment on, until the wait is over.
func (w KeyWait) repeat(ctx context.Context, in waitRunner, from replay.View, cmd grammar.Command) (ClusterReport, *MissedWait) {
	var deadline sm.Time // most waits end before they need it
	for reached := from.Now(); ; {
		r := in.Do(ctx, cmd)
		if r.endsWait() || w.found == nil && !r.TimedOut {
			return r, nil
		}
		if w.found != nil {
			if v, err := in.end(r.At); err != nil || w.found(v) {
				return r, nil
			}
		}

		if deadline == 0 {
			deadline = w.deadline(from)
		}
		if isStuck := r.TimedOut && r.At <= reached; isStuck || r.At >= deadline {
			return r, w.miss(in, from.Now(), r.At)
		}
		reached = r.At
	}
}

// miss describes a wait between two times.
func (w KeyWait) miss(in waitRunner, from, to sm.Time) *MissedWait {
	miss := &MissedWait{Within: time.Duration(max(0, to-from))}
	if miss.Within > time.Second { // the last step runs a little too far
		miss.Within = miss.Within.Truncate(time.Second)
	}
	if w.why == nil {
		return miss
	}

	if end, err := in.end(to); err == nil { // without room for that, the miss is still true
		miss.Why = w.why(end)
	}
	return miss
}

// endsWait reports whether a breakpoint, the user or an error other than a timeout has ended a command.
func (r ClusterReport) endsWait() bool {
	hasFailed := r.Err != nil && !r.TimedOut
	atBreak := r.Stop != nil && (r.Stop.Break > 0 || len(r.Stop.Also) > 0)
	return hasFailed || atBreak || r.Interrupted
}

// run runs a key's commands, and then the commands of its script, which may be nil. Only the wait that misses is taken back.
func (w KeyWait) run(ctx context.Context, p Process, whole *window.Run, commands []grammar.Command, next CommandScript) waitResult {
	if resting, ok := p.(*unstartedProcess); ok {
		if r, ok := resting.await(ctx); !ok {
			return waitResult{ClusterReport: r, copies: r.Breaks}
		}
	}

	began := whole.Newest().Events()
	end := w.once(ctx, p, whole, commands)
	copies := end.copies
	for next != nil && end.miss == nil && !end.endsWait() && ctx.Err() == nil {
		c := next(whole.Newest().View().Later(end.At))
		if c == nil {
			break
		}
		end = w.once(ctx, p, whole, []grammar.Command{c})
	}

	end.copies = copies
	if end.miss != nil {
		end.miss.Stays = whole.Newest().Events() == began && end.Err == nil
	}
	return end
}

// once is after at the end of a run, on trial where that is possible.
func (w KeyWait) once(ctx context.Context, p Process, whole *window.Run, commands []grammar.Command) waitResult {
	state, from := p.State(), whole.Newest().View()
	from = from.Later(max(from.Now(), state.At))
	if c := clusterIn(p); c != nil && !from.Timeline().WallClock() {
		return c.try(ctx, w, from, commands)
	}
	return w.after(ctx, directRunner{p, whole}, from, state.Breaks, commands)
}

// missCache has the waits that have missed at the end of a branch. The same commands give the same events, so they would miss again,
// and a key that is held down gets its answer at once.
type missCache struct {
	events int
	breaks []breaks.State
	all    map[missKey]MissedWait
}

type missKey struct{ command, late string }

func missKeyOf(r CommandRequest) missKey { return missKey{r.Command.String(), r.Late} }

// knownMiss returns how a request has missed before at the end of the current branch. It forgets the misses that no longer hold.
func (d *Debugger) knownMiss(r CommandRequest) (miss MissedWait, ok bool) {
	if r.Late == "" {
		return MissedWait{}, false
	}

	m := &d.current.misses
	events, list := d.current.Whole().Newest().Events(), d.breakpoints.States()
	if m.events != events || !slices.EqualFunc(m.breaks, list, isCopy) {
		*m = missCache{events, list, map[missKey]MissedWait{}}
	}
	miss, ok = m.all[missKeyOf(r)]
	return miss, ok
}

// endMissedWait ends a request whose wait has left the run as it was.
func (b *Branch) endMissedWait(r CommandRequest) {
	if r.back != nil && b.moment.End {
		b.moveTo(*r.back)
	}
}

// trialRunner is the runner for a trial. Its reports only have what a wait needs, and the cockpit never sees them.
type trialRunner struct {
	session *engine.Session
	trial   *engine.Trial
	err     error // of the last call
}

func (t *trialRunner) Do(ctx context.Context, cmd grammar.Command) ClusterReport {
	t.err = t.session.DoContext(ctx, cmd)
	refused, _ := errors.AsType[*engine.CommandError](t.err)
	return ClusterReport{
		Err: t.err, TimedOut: refused != nil && refused.TimedOut(), Interrupted: errors.Is(t.err, engine.ErrInterrupted),
		Stop: t.session.Stop(), Breaks: t.session.Breaks(), At: t.trial.Now(),
	}
}

func (t *trialRunner) end(sm.Time) (replay.View, error) {
	v, err := t.trial.View()
	t.err = cmp.Or(err, t.err)
	return v, err
}

// try is KeyWait.after for a cluster in virtual time, which stands at a moment. If the wait misses or the user interrupts it, the
// cluster returns there.
func (c *liveCluster) try(ctx context.Context, w KeyWait, from replay.View, commands []grammar.Command) waitResult {
	c.using(c)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ended {
		return waitResult{ClusterReport: c.afterEnd(ctx)}
	}

	t := &trialRunner{session: c.session, trial: c.session.Try()}
	hide := progress.Show(ctx, "looking ahead", func() float64 {
		return min(1, float64(t.trial.Now()-from.Now())/float64(cmp.Or(w.limit, fateMax)))
	})
	end := w.after(ctx, t, from, c.session.Breaks(), commands)
	hide()

	if (end.miss != nil || end.Interrupted) && c.goBack(ctx, t.trial) {
		r := c.report(nil)
		r.Stop, r.Interrupted = nil, end.Interrupted
		return waitResult{r, r.Breaks, end.miss}
	}

	err := cmp.Or(t.trial.Keep(), t.err)
	c.record.start(context.WithoutCancel(ctx), c.session)
	end.ClusterReport = c.report(err)
	return end
}

// goBack discards a trial. It returns false if the run does not repeat, as with an app that is not deterministic. Then the time of
// the trial must pass, or the branch would lose its cluster.
func (c *liveCluster) goBack(ctx context.Context, t *engine.Trial) bool {
	// The user may have interrupted the wait, so only the end of the cluster stops this.
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(c.ending, cancel)()

	next, err := t.Discard(ctx)
	if err != nil {
		return ctx.Err() != nil
	}

	c.state.Lock()
	defer c.state.Unlock()
	c.session = next
	return true
}
