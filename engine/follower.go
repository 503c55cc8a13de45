package engine

import (
	"context"
	"math"
	"sync/atomic"

	"raftscope/engine/internal/cluster"
	"raftscope/internal/base/crash"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// follower is the process of a Trailer: a shadow that takes no stacks, and moves in the background.
type follower struct {
	opt    SessionOptions
	brake  *brake
	ctx    context.Context
	cancel context.CancelFunc

	anchor  cluster.Moment // that the goal was chosen for
	goal    cluster.Moment
	digest  sm.Digest     // at the goal. It says which runs the follower is on
	arrived chan struct{} // closed when it is at the goal, or has failed

	// These belong to the background until it has arrived.
	shadow *shadow // nil before the first move
	err    error   // why its process has ended

	repeated atomic.Int64            // events so far
	awaited  atomic.Pointer[headway] // the progress of a journal that waits for it, or nil
}

// newFollower returns a follower whose process starts with the first move.
func newFollower(ctx context.Context, opt SessionOptions, b *brake) *follower {
	f := &follower{opt: opt, brake: b, arrived: make(chan struct{})}
	f.ctx, f.cancel = context.WithCancel(ctx)
	close(f.arrived)
	return f
}

func (f *follower) isMoving() bool {
	select {
	case <-f.arrived:
		return false
	default:
		return true
	}
}

// leadsTo reports whether the goal is on the way to a moment of any run.
func (f *follower) leadsTo(ctx context.Context, to replay.View) bool {
	if !f.isBefore(endOf(to)) {
		return false
	}
	digest, err := window.Digest(ctx, to.Timeline().At(f.goal.Events))
	return err == nil && digest == f.digest
}

// isBefore reports whether the goal is a moment, or before it.
func (f *follower) isBefore(m cluster.Moment) bool {
	return f.goal.Events <= m.Events && f.goal.At <= m.At
}

// moveTo starts toward a moment, unless the follower is past it. The last move must have succeeded.
func (f *follower) moveTo(goal replay.View) error {
	goal = momentOf(goal)
	if !f.isBefore(endOf(goal)) {
		return nil
	}
	j, err := journalAfter(f.ctx, f.shadow.lines(), goal)
	if err != nil {
		return err
	}
	f.digest, err = window.Digest(f.ctx, j.past)
	if err != nil {
		return err
	}

	j.passes = f.pass
	f.goal = j.end
	f.arrived = make(chan struct{})
	go crash.Guard(func() {
		defer close(f.arrived)
		f.err = f.run(j)
	})()
	return nil
}

func (f *follower) run(j *Journal) (err error) {
	if f.shadow != nil {
		return f.shadow.pauseAfter(f.ctx, j)
	}
	f.shadow, err = startShadow(f.ctx, j, math.MaxInt, f.opt)
	return err
}

// pass is Journal.passes.
func (f *follower) pass(m cluster.Moment) {
	f.repeated.Store(int64(m.Events))
	if p := f.awaited.Load(); p != nil {
		p.repeated.Store(int64(m.At))
	}
	f.brake.wait(f.ctx)
}

// await waits until it has arrived, and shows its way in p. It returns how many events needed no wait, and only fails if ctx ends.
func (f *follower) await(ctx context.Context, p *headway) (skipped int, err error) {
	skipped = int(f.repeated.Load())
	f.awaited.Store(p)
	defer f.awaited.Store(nil)
	defer f.brake.lift()()

	select {
	case <-f.arrived:
	case <-ctx.Done():
	}
	return skipped, ctx.Err()
}

// handOver ends a follower that has arrived. Its session continues to the end of a journal.
func (f *follower) handOver(ctx context.Context, j *Journal) (*Session, error) {
	defer f.cancel()
	if f.err != nil {
		return nil, f.err
	}
	return f.shadow.release(ctx, j)
}

// end ends the process, and removes its files.
func (f *follower) end() {
	f.cancel()
	<-f.arrived
	if f.shadow != nil {
		f.shadow.session.Close() // if its folder stays, the next run removes it
	}
}
