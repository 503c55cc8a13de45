package engine

import (
	"context"
	"math"
	"sync/atomic"
	"time"

	"raftscope/engine/internal/cluster"
	"raftscope/internal/base/crash"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// standbyProcess is the process of a Standby: a rerun that takes no stacks, and moves in the background.
type standbyProcess struct {
	opt    SessionOptions
	brake  *readerBrake
	ctx    context.Context
	cancel context.CancelFunc

	anchor  cluster.Moment // that the goal was chosen for
	goal    cluster.Moment
	digest  sm.Digest     // at the goal. It says which runs the process is on
	arrived chan struct{} // closed when it is at the goal, or has failed

	// These belong to the background until it has arrived.
	rerun *rerunSession // nil before the first move
	err   error         // why its process has ended

	repeated atomic.Int64                   // events so far
	awaited  atomic.Pointer[resumeProgress] // the progress of a journal that waits for it, or nil
}

// newStandbyProcess returns one that starts with the first move.
func newStandbyProcess(ctx context.Context, opt SessionOptions, b *readerBrake) *standbyProcess {
	sp := &standbyProcess{opt: opt, brake: b, arrived: make(chan struct{})}
	sp.ctx, sp.cancel = context.WithCancel(ctx)
	close(sp.arrived)
	return sp
}

func (sp *standbyProcess) isMoving() bool {
	select {
	case <-sp.arrived:
		return false
	default:
		return true
	}
}

// leadsTo reports whether the goal is on the way to a moment of any run.
func (sp *standbyProcess) leadsTo(ctx context.Context, to replay.View) bool {
	if !sp.isBefore(endOf(to)) {
		return false
	}
	digest, err := window.Digest(ctx, to.Timeline().At(sp.goal.Events))
	return err == nil && digest == sp.digest
}

// isBefore reports whether the goal is a moment, or before it.
func (sp *standbyProcess) isBefore(m cluster.Moment) bool {
	return sp.goal.Events <= m.Events && sp.goal.At <= m.At
}

// moveTo starts toward a moment, unless the process is past it. The last move must have succeeded.
func (sp *standbyProcess) moveTo(goal replay.View) error {
	goal = momentOf(goal)
	if !sp.isBefore(endOf(goal)) {
		return nil
	}
	j, err := journalAfter(sp.ctx, sp.rerun.lines(), goal)
	if err != nil {
		return err
	}
	sp.digest, err = window.Digest(sp.ctx, j.past)
	if err != nil {
		return err
	}

	j.passes = sp.pass
	sp.goal = j.end
	sp.arrived = make(chan struct{})
	go crash.Guard(func() {
		defer close(sp.arrived)
		sp.err = sp.run(j)
	})()
	return nil
}

func (sp *standbyProcess) run(j *Journal) (err error) {
	if sp.rerun != nil {
		return sp.rerun.pauseAfter(sp.ctx, j)
	}
	sp.rerun, err = startRerun(sp.ctx, j, math.MaxInt, sp.opt)
	return err
}

// pass is Journal.passes.
func (sp *standbyProcess) pass(m cluster.Moment) {
	sp.repeated.Store(int64(m.Events))
	if p := sp.awaited.Load(); p != nil {
		p.repeated.Store(int64(m.At))
	}
	sp.brake.wait(sp.ctx)
}

// await waits until it has arrived, and shows its way in p. It returns how many events needed no wait, and only fails if ctx ends.
func (sp *standbyProcess) await(ctx context.Context, p *resumeProgress) (skipped int, err error) {
	skipped = int(sp.repeated.Load())
	sp.awaited.Store(p)
	defer sp.awaited.Store(nil)
	defer sp.brake.lift()()

	select {
	case <-sp.arrived:
	case <-ctx.Done():
	}
	return skipped, ctx.Err()
}

// handOver ends a process that has arrived. Its session continues to the end of a journal.
func (sp *standbyProcess) handOver(ctx context.Context, j *Journal) (*Session, error) {
	defer sp.cancel()
	if sp.err != nil {
		return nil, sp.err
	}
	return sp.rerun.release(ctx, j)
}

// end ends the process, and removes its files.
func (sp *standbyProcess) end() {
	sp.cancel()
	<-sp.arrived
	if sp.rerun != nil {
		sp.rerun.session.Close() // if its folder stays, the next run removes it
	}
}

// brakeFor is how long a brake holds. It bridges the gaps of a key that repeats.
const brakeFor = 200 * time.Millisecond

// readerBrake delays the reader of a process, which then stops at its full pipe. A lower priority would not do: the process may become a
// branch, and on Unix only root can raise a priority again.
type readerBrake struct {
	until   atomic.Pointer[time.Time] // may be nil
	lifted  atomic.Bool
	changed chan struct{}
}

func newBrake() *readerBrake { return &readerBrake{changed: make(chan struct{}, 1)} }

func (b *readerBrake) press() { b.until.Store(new(time.Now().Add(brakeFor))) }

// lift turns the brake off, until restore is called.
func (b *readerBrake) lift() (restore func()) {
	b.lifted.Store(true)
	notify(b.changed)
	return func() { b.lifted.Store(false) }
}

// wait returns once the brake no longer holds, or ctx has ended. One goroutine may call it at a time.
func (b *readerBrake) wait(ctx context.Context) {
	for ctx.Err() == nil && !b.lifted.Load() {
		until := b.until.Load()
		if until == nil || !time.Now().Before(*until) {
			return
		}

		select {
		case <-time.After(time.Until(*until)):
		case <-b.changed:
		case <-ctx.Done():
		}
	}
}
