package debugger

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/engine"
	"raftscope/internal/base/crash"
	"raftscope/internal/base/progress"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// A cluster takes about as long to repeat a run as it took to make it. So a resumed run opens with an unstarted process, which resumes
// in the background. Meanwhile:
//
//	look, note, break, save, switch   need no cluster
//	step, write                       wait for it. If the user interrupts them, it keeps resuming
//	undo, act in the past             wait for its checkpoints, if these will help
//	drop the branch, quit             end the resuming
//
// If the commands give other events, the branch becomes a recording.

// backgroundResume is an unstarted process that starts its cluster in the background. A pool has at most one.
type backgroundResume struct {
	of     *unstartedProcess
	meter  progress.Meter
	cancel context.CancelFunc

	done chan struct{}
	err  error // valid once done is closed
}

// Unstarted returns a process for the recorded branch, whose journal is j, and runs nothing. It returns nil if the cluster should
// start before the investigation opens:
//
//   - The run is so short that repeating it only takes a moment, or the user records it again.
//   - Its commands set breakpoints, and no live cockpit has saved the file. Only the cluster can list them then.
//   - The file is damaged, or the cache has no room for a private copy. Without that copy, overwriting the file would lose branches.
//   - The file has no usable index, windows of another size, or other kinds of machines than this build.
func (r *Restoration) Unstarted(pool *Pool, j *engine.Journal) Process {
	setsBreakpoints := slices.ContainsFunc(j.Lines, func(l engine.JournalLine) bool { return grammar.AboutBreakpoints(l.Command) })
	lacksBreakpoints := setsBreakpoints && !listsAllBreakpoints(r.Investigation)
	if r.file == nil || window.AreFew(r.file.Last()) || lacksBreakpoints || pool.opt.Record.Path != "" {
		return nil
	}

	r.secure = r.file.Secure()
	if !r.secure {
		return nil
	}
	end := j.Past()
	events, ok := engine.OpenStored(end.Timeline(), save.KindsOf(end.Timeline()))
	if !ok {
		return nil
	}

	pool.opt.Origin = RunOrigin(r.file.Header) // nothing has shown yet that this build repeats the run
	return &unstartedProcess{pool: pool, events: events, number: r.Recorded, origin: pool.opt.Origin, stored: ClusterReport{At: end.Now()}, eager: true}
}

// HasReport reports whether Report has the rules and breakpoints of the branch's cluster. Those in a file do not count for the
// recorded branch, because a command may have been running.
func (b *Branch) HasReport() bool { return !b.IsRecording() && !b.unreported }

// awaitsResuming reports whether it has the process from [Restoration.Unstarted], and no report from that.
func (b *Branch) awaitsResuming() bool {
	p, isUnstarted := b.process.(*unstartedProcess)
	return isUnstarted && p.eager && b.unreported
}

// takeFirstReport takes the report of a cluster that has resumed, if the branch has none yet.
func (b *Branch) takeFirstReport() {
	if c := clusterIn(b.process); b.unreported && c != nil {
		b.report = c.State()
		b.unreported = false
	}
}

// ResumeCluster starts the cluster of the process from [Restoration.Unstarted] in the background. Call it once, before any command. The task
// only waits for that, so it may run next to others. It is nil if there is no such process.
func (d *Debugger) ResumeCluster() Task {
	i := slices.IndexFunc(d.branches, (*Branch).awaitsResuming)
	if i < 0 {
		return nil
	}

	b := d.branches[i]
	w := d.pool.startResuming(b.process.(*unstartedProcess))
	return func(ctx context.Context) TaskCommit {
		err := w.await(ctx)
		return func(bool) (string, error) { return d.resumed(b, w.of.origin, err) }
	}
}

// resumed is the commit of ResumeCluster.
func (d *Debugger) resumed(b *Branch, from RunOrigin, err error) (said string, _ error) {
	if errors.Is(err, context.Canceled) || !slices.Contains(d.branches, b) {
		return "", nil
	}
	if isAccident(err) {
		return "", accidentError(err)
	}
	if errors.Is(err, engine.ErrDiverged) {
		b.becomeRecording()
	}

	if err != nil {
		what := "your run"
		if b != d.current {
			what = b.name()
		}
		return "", plainError(fmt.Errorf("%s is back, but it cannot continue live: %w", what, from.ExplainResume(err, d.pool.opt.Resume)))
	}

	b.takeFirstReport()
	return from.Repeated(), nil
}

// Resuming returns how far the cluster from ResumeCluster is. ok is false if none is resuming.
func (d *Debugger) Resuming() (percent int, ok bool) {
	if d.pool == nil {
		return 0, false
	}

	w := d.pool.resuming.Load()
	if w == nil || w.isOver() {
		return 0, false
	}
	return w.percent(), true
}

func (p *Pool) startResuming(d *unstartedProcess) *backgroundResume {
	ctx, cancel := context.WithCancel(context.Background())
	w := &backgroundResume{of: d, cancel: cancel, done: make(chan struct{})}
	p.resuming.Store(w)

	go crash.Guard(func() {
		err := d.start(progress.With(ctx, &w.meter))
		if ctx.Err() != nil { // the Drop that has canceled it may have found no cluster yet
			p.Drop(d)
			err = ctx.Err()
		}
		p.putBehind(clusterIn(d))

		w.err = err
		close(w.done)
	})()
	return w
}

// putBehind keeps a cluster that has resumed by itself from counting as the one that the user has used last. c may be nil.
func (p *Pool) putBehind(c *liveCluster) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if n := len(p.all); n > 1 && p.all[n-1] == c {
		slices.Reverse(p.all[n-2:])
	}
}

// stopResuming ends the resuming, and waits for that.
func (p *Pool) stopResuming() {
	if w := p.resuming.Load(); w != nil {
		w.cancel()
		<-w.done
	}
}

// ResumeError returns why the cluster from ResumeCluster has not started. It is nil while that is still resuming, and if the user or an
// accident has ended it.
func (p *Pool) ResumeError() error {
	w := p.resuming.Load()
	if w == nil || !w.isOver() || clusterIn(w.of) != nil || errors.Is(w.err, context.Canceled) || isAccident(w.err) {
		return nil
	}
	return w.of.origin.ExplainResume(w.err, p.opt.Resume)
}

// awaitCheckpoints waits for the resuming, or until ctx ends, unless a second cluster would reach a time sooner.
func (p *Pool) awaitCheckpoints(ctx context.Context, at sm.Time) {
	w := p.resuming.Load()
	if w == nil || p.standby.Needed() {
		return
	}

	if isLate := at > w.of.stored.At/10*9; isLate {
		w.await(ctx) // if it fails, earlier moments may still repeat
	}
}

// isOf reports whether w resumes a process. w may be nil.
func (w *backgroundResume) isOf(p Process) bool { return w != nil && Process(w.of) == p }

func (w *backgroundResume) isOver() bool {
	select {
	case <-w.done:
		return true
	default:
		return false
	}
}

func (w *backgroundResume) percent() int {
	stage, _ := w.meter.Read()
	return stage.Percent
}

// await returns the result of the resuming, or the error of ctx. It passes the progress on.
func (w *backgroundResume) await(ctx context.Context) error {
	defer progress.Show(ctx, "re-executing the branch", func() float64 { return float64(w.percent()) / 100 })()
	select {
	case <-w.done:
		return w.err
	case <-ctx.Done():
		return ctx.Err()
	}
}
