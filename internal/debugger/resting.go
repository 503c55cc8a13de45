package debugger

import (
	"context"
	"slices"

	"raftscope/engine"
	"raftscope/internal/base/crash"
	"raftscope/replay/save"
)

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
