package debugger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"raftscope/engine"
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
