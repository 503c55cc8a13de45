package debugger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftscope/engine"
	"raftscope/internal/base/crash"
	"raftscope/internal/base/human"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/save"
	"raftscope/replay/window"
)

// PoolOptions say how the clusters of a pool run.
type PoolOptions struct {
	Base   string // relative paths of commands begin here
	Seed   uint64
	Record RecordTarget
	Origin RunOrigin                  // of the run that branches begin in
	Refuse func(at replay.View) error // says why the commands up to a moment may not run again; may be nil

	Resume string // what the user has resumed, as words for a shell, or ""
}

// Pool has the clusters of an investigation, one for each branch. It records each branch.
//
// Its life is [NewPool], [Pool.Adopt] unless the user opens a recording, [Pool.Close] and [Pool.Settle].
type Pool struct {
	Saver
	opt         PoolOptions
	ahead       engine.EarlyResumer
	stackReader *engine.StackReader
	standby     *engine.Standby
	first       *RecordingFile // the recording of the cluster from Adopt, or nil

	warning  atomic.Pointer[string]           // see TakeWarning
	resuming atomic.Pointer[backgroundResume] // nil before Debugger.ResumeCluster

	mu       sync.Mutex
	all      []*liveCluster      // the one that was used last is at the end
	resting  []*unstartedProcess // those whose recordings have started
	closed   bool
	broken   error             // why the first incomplete recording has ended early
	recorded []*branchRecorder // of the stopped clusters, except the first one
	stopping sync.WaitGroup
}

// NewPool returns a pool without clusters. The caller must close it.
func NewPool(opt PoolOptions) *Pool {
	if opt.Refuse == nil {
		opt.Refuse = func(replay.View) error { return nil }
	}
	p := &Pool{opt: opt}
	p.Header, p.payload = recorder.Header{Seed: opt.Seed, Start: time.Now().UTC(), Versions: engine.Versions()}, opt.Record.Payload
	p.ahead.Options = engine.SessionOptions{
		Base:        opt.Base,
		Checkpoints: engine.NewCheckpoints(),
		Sources:     new(engine.SourceChecksums),
		Results:     new(engine.ResultCache),
		Restarts:    true,
	}
	p.ahead.Options.Warn = func(text string) { p.warning.Store(&text) }
	p.standby = engine.NewStandby(p.ahead.Options)
	p.ahead.Options.Standby = p.standby
	p.stackReader = engine.NewStackReader(p.ahead.Options)
	return p
}

// SessionOptions returns the options for the first session, so that later branches can use its checkpoints.
func (p *Pool) SessionOptions() engine.SessionOptions { return p.ahead.Options }

// TakeWarning returns once what the user should know before the running command ends, or "". The pool may be nil.
func (p *Pool) TakeWarning() string {
	if p != nil {
		if text := p.warning.Swap(nil); text != nil {
			return *text
		}
	}
	return ""
}

// Adopt takes over the first session and starts its recording. If it fails, it closes the session.
func (p *Pool) Adopt(ctx context.Context, s *engine.Session) (Process, error) {
	r := p.recording(0)
	if r != nil {
		r.start(ctx, s)
		if r.file == nil {
			return nil, errors.Join(r.err, ctx.Err(), s.Close())
		}
		p.first = r.file
		p.first.keepAll = true // the last SaveCheck may have found the user's work in an old file
	}
	return p.add(s, r)
}

// add takes over a session. record may be nil.
func (p *Pool) add(s *engine.Session, record *branchRecorder) (Process, error) {
	c := newLiveCluster(s, record)
	c.using = p.use
	p.mu.Lock()
	closed := p.closed
	if !closed {
		p.all = append(p.all, c)
		p.resting = slices.DeleteFunc(p.resting, func(d *unstartedProcess) bool { return d.record == record })
	}
	p.mu.Unlock()
	if closed {
		return nil, errors.Join(context.Canceled, c.end(), record.close(endOf(s.Timeline().View()), save.Investigation{}))
	}
	return c, nil
}

// use notes that a cluster is about to run.
func (p *Pool) use(c *liveCluster) {
	p.mu.Lock()
	defer p.mu.Unlock()
	i := slices.Index(p.all, c)
	if i < 0 {
		return
	}
	p.all = append(slices.Delete(p.all, i, i+1), c)
}

// isUsedLast reports whether a process has the cluster that has run the last command.
func (p *Pool) isUsedLast(of Process) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.all) > 0 && p.all[len(p.all)-1] == clusterIn(of)
}

// Check says why no branch can begin at a moment, or returns nil.
func (p *Pool) Check(at replay.View) error {
	if err := cmp.Or(p.opt.Origin.check(at), p.opt.Refuse(at)); err != nil {
		return fmt.Errorf("this cannot continue live: %w", err)
	}
	return nil
}

// Prepare says that Branch may soon be called for a moment. The zero View takes that back.
func (p *Pool) Prepare(at replay.View) { p.ahead.Prepare(at) }

// Yield says that the user is typing, so that work in the background leaves a processor to the screen. The pool may be nil.
func (p *Pool) Yield() {
	if p != nil {
		p.standby.Yield()
	}
}

// Branch returns a cluster that stands at a moment, or at the end of its instant, and its run so far.
func (p *Pool) Branch(ctx context.Context, at replay.View, number int) (*replay.Timeline, Process, error) {
	if err := p.opt.Refuse(at); err != nil {
		return nil, nil, err
	}

	p.secureOpened()
	p.awaitCheckpoints(ctx, at.Now())
	s, err := p.ahead.Resume(ctx, at)
	if err != nil {
		return nil, nil, plainError(fmt.Errorf("cannot go back: %w", p.opt.Origin.explainBranch(err)))
	}
	c, err := p.add(s, p.recording(number))
	return s.Timeline(), c, err
}

// Refused runs the commands up to a moment again, and returns the positions of those that the cluster refuses.
func (p *Pool) Refused(ctx context.Context, at replay.View) (refused []int, err error) {
	j, err := p.journal(at)
	if err == nil {
		refused, err = j.Refused(ctx, p.ahead.Options)
	}
	if err != nil {
		return nil, plainError(fmt.Errorf("cannot go back: %w", p.opt.Origin.Explain(err)))
	}
	return refused, nil
}

// journal returns the journal up to a moment, if its commands can and may run again.
func (p *Pool) journal(at replay.View) (*engine.Journal, error) {
	j, err := p.opt.Origin.Journal(at)
	return j, cmp.Or(err, p.opt.Refuse(at))
}

// Drop stops a cluster. The branch's recording stays.
func (p *Pool) Drop(dropped Process) {
	if w := p.resuming.Load(); w.isOf(dropped) {
		w.cancel()
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if i := slices.Index(p.all, clusterIn(dropped)); i >= 0 {
		p.stop(p.all[i], save.Investigation{})
		p.all = slices.Delete(p.all, i, i+1)
	}
	if i := p.restingIndex(dropped); i >= 0 {
		p.stopResting(p.resting[i], save.Investigation{})
		p.resting = slices.Delete(p.resting, i, i+1)
	}
}

// stop ends a cluster and its recording in the background, and adds an investigation to that.
// If its folder stays, the next run removes it.
func (p *Pool) stop(c *liveCluster, work save.Investigation) {
	p.stopping.Go(crash.Guard(func() {
		c.end()
		run := c.session.Run()
		isRecorded := func(b save.Branch) bool { return b.HasRun() && window.RunOf(b.Run.Timeline()) == run }
		p.closeRecording(c.record, endOf(run.Newest().View()), work, isRecorded)
	}))
}

// closeRecording closes a recording, which may be nil. It adds the investigation if that has the recorded branch.
func (p *Pool) closeRecording(r *branchRecorder, end runEnd, work save.Investigation, isRecorded func(save.Branch) bool) {
	var attached save.Investigation
	if i := slices.IndexFunc(work.Branches, isRecorded); i >= 0 && r.name() != "" {
		work.Recorded = work.Branches[i].Number
		if r.branch > 0 { // only the file that the user has named brings back all branches
			work = work.Only(work.Recorded)
		}
		attached = p.withJournals(work)
	}
	err := r.close(end, attached)

	p.mu.Lock()
	defer p.mu.Unlock()
	p.broken = cmp.Or(p.broken, err)
	if r != nil && r.file != nil && r.branch > 0 {
		p.recorded = append(p.recorded, r)
	}
}

// Death returns how the cluster that was used last has died, or nil.
func (p *Pool) Death() *ProcessDeath {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.all) == 0 {
		return nil
	}
	return p.all[len(p.all)-1].State().Dead
}

// Close stops all clusters and closes their recordings. It returns why the first incomplete one ended early.
func (p *Pool) Close() error {
	p.stopResuming()
	work, _ := p.work.newest()
	p.mu.Lock()
	for _, c := range p.all {
		p.stop(c, work)
	}
	for _, d := range p.resting {
		p.stopResting(d, work)
	}
	p.all, p.resting, p.closed = nil, nil, true
	p.mu.Unlock()
	p.ahead.Close()
	p.stackReader.Close()
	p.standby.Close()
	p.stopping.Wait()
	p.ahead.Options.Checkpoints.Close()
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.broken
}

// ListBranches names the recordings of the later branches, after Close.
func (p *Pool) ListBranches(w io.Writer) {
	slices.SortFunc(p.recorded, func(a, b *branchRecorder) int { return a.branch - b.branch })
	for _, r := range p.recorded {
		if r.file.isIntact() {
			fmt.Fprintf(w, "Branch %d is recorded in %s\n", r.branch, human.ShellWord(r.name()))
		} else {
			fmt.Fprintf(w, "Branch %d is not recorded: %s\n", r.branch, r.file.lost())
		}
	}
}

// Settle is RecordingFile.Settle for the first recording, after Close. If that is no longer in its file, it says so. The cockpit has treated
// the run as unsaved then, so that is only a failure if an old file was to be replaced.
func (p *Pool) Settle(w io.Writer, failed bool) error {
	switch r := p.first; {
	case r == nil:
		return nil
	case r.isIntact():
		return r.Settle(w, failed)
	case r.path != r.target:
		return r.lost()
	default:
		fmt.Fprintln(w, "raftscope:", r.lost())
		return nil
	}
}
