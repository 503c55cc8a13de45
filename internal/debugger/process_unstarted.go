package debugger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"raftscope/engine"
	"raftscope/internal/base/crash"
	"raftscope/replay/grammar"
	"raftscope/replay/save"
	"raftscope/replay/window"
	"raftscope/sm"
)

// unstartedProcess is the Process of a branch that comes from a file, was unloaded, or has had an accident. It starts a cluster for the
// first command, unless [Debugger.ResumeCluster] has done so.
type unstartedProcess struct {
	pool   *Pool
	events *engine.StoredRun // nil while the branch is unread
	number int
	origin RunOrigin     // of the file
	stored ClusterReport // as the branch's last process has left it
	eager  bool          // it is for [Debugger.ResumeCluster]
	hasRun bool          // an earlier cluster of this cockpit has run for the branch

	record  *branchRecorder // may be nil
	diskRun *window.DiskRun // for closing that
	end     runEnd          // likewise

	awake atomic.Pointer[liveCluster] // nil until it has started
}

func newUnstartedProcess(pool *Pool, events *engine.StoredRun, b save.Branch, origin RunOrigin) *unstartedProcess {
	stored := ClusterReport{At: b.End.At, Rules: b.Cluster.Rules, Breaks: b.Cluster.Breaks}
	return &unstartedProcess{pool: pool, events: events, number: b.Number, origin: origin, stored: stored, record: pool.recording(b.Number)}
}

// Do implements Process.
func (d *unstartedProcess) Do(ctx context.Context, cmd grammar.Command) ClusterReport {
	if r, ok := d.await(ctx); !ok {
		return r
	}
	return d.awake.Load().Do(ctx, cmd)
}

// await returns the report of its cluster, once that runs. Otherwise the report says why it does not.
func (d *unstartedProcess) await(ctx context.Context) (r ClusterReport, ok bool) {
	if err := d.resumeCluster(ctx); err != nil {
		r = d.stored
		r.Err = cmp.Or(accidentError(err), plainError(fmt.Errorf("this branch cannot continue: %w", d.origin.explainBranch(err))))
		r.Interrupted = ctx.Err() != nil
		return r, false
	}
	return d.State(), true
}

func (d *unstartedProcess) resumeCluster(ctx context.Context) error {
	if d.awake.Load() != nil {
		return nil
	}

	w := d.pool.resuming.Load()
	if !w.isOf(d) {
		d.pool.awaitCheckpoints(ctx, d.stored.At)
		return d.start(ctx)
	}

	err := w.await(ctx)
	if err == nil || ctx.Err() != nil || errors.Is(err, engine.ErrDiverged) {
		return err
	}
	return d.start(ctx) // the cause may have passed, like a full disk
}

func (d *unstartedProcess) start(ctx context.Context) error {
	opt := d.pool.SessionOptions()
	opt.Out = d.record.sink()
	s, err := d.events.Continue(ctx, d.stored.At, opt)
	if err != nil {
		return err
	}
	p, err := d.pool.add(s, d.record)
	if err != nil {
		return err
	}

	d.awake.Store(p.(*liveCluster))
	return nil
}

// State implements Process.
func (d *unstartedProcess) State() ClusterReport {
	if c := d.awake.Load(); c != nil {
		return c.State()
	}
	return d.stored
}

// Now implements Process.
func (d *unstartedProcess) Now() sm.Time {
	if c := d.awake.Load(); c != nil {
		return c.Now()
	}
	return d.stored.At
}

// clusterIn returns the cluster of a process, or nil if it has none.
func clusterIn(p Process) *liveCluster {
	switch p := p.(type) {
	case *liveCluster:
		return p
	case *unstartedProcess:
		return p.awake.Load()
	}
	return nil
}

// OnlyRead reports whether its events come from a recording, and no cluster has run for it.
func (b *Branch) OnlyRead() bool {
	d, isUnstarted := b.process.(*unstartedProcess)
	return b.IsRecording() || isUnstarted && !d.hasRun && d.awake.Load() == nil
}

// The recording of a branch outlasts its cluster. The next cluster appends to it, or else the pool closes it.

// suspend ends the cluster of a branch that becomes unstarted, if it has one. It returns the process that takes its place.
func (p *Pool) suspend(b *Branch) *unstartedProcess {
	d := &unstartedProcess{
		pool: p, number: b.number, stored: b.report, record: recordingOf(b.process), hasRun: !b.OnlyRead(),
		diskRun: b.diskRun, end: runEnd{at: b.run.View().Now()},
	}
	if old, ok := b.process.(*unstartedProcess); ok && !d.hasRun {
		d.origin = old.origin
	}
	if w := p.resuming.Load(); w.isOf(b.process) {
		p.resuming.Store(nil) // it has succeeded, and would keep the run
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if i := slices.Index(p.all, clusterIn(b.process)); i >= 0 {
		c := p.all[i]
		p.all = slices.Delete(p.all, i, i+1)
		p.stopping.Go(crash.Guard(func() { c.session.Close() })) // no command runs. If its folder stays, the next run removes it
	}
	if i := p.restingIndex(b.process); i >= 0 {
		p.resting = slices.Delete(p.resting, i, i+1)
	}
	if d.record.name() != "" {
		p.resting = append(p.resting, d)
	}
	return d
}

// restingIndex returns the position of a process in Pool.resting, or -1. The caller must hold the lock.
func (p *Pool) restingIndex(of Process) int {
	return slices.IndexFunc(p.resting, func(d *unstartedProcess) bool { return Process(d) == of })
}

// stopResting is stop for a process without a cluster.
func (p *Pool) stopResting(d *unstartedProcess, work save.Investigation) {
	p.stopping.Go(crash.Guard(func() {
		end := d.end
		needsIndex := d.record.branch == 0 // the readers of the other files build their own
		switch {
		case !needsIndex:
		case d.events != nil:
			end.view = d.events.Timeline().View()
		case d.diskRun.Long():
			if events, err := engine.LoadStored(context.Background(), "indexing", d.diskRun); err == nil {
				end.view = events.Timeline().View()
			}
		}
		p.closeRecording(d.record, end, work, func(b save.Branch) bool { return b.Number == d.number })
	}))
}

// recordingOf returns the recording of a process, or nil.
func recordingOf(p Process) *branchRecorder {
	switch p := p.(type) {
	case *liveCluster:
		return p.record
	case *unstartedProcess:
		return p.record
	}
	return nil
}
