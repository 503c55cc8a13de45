package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"raftscope/engine"
	"raftscope/replay"
	"raftscope/tui"
)

// processesMax is how many branches keep their processes, which take 15 to 150 MB each. The others
// get a new one when they run a command.
const processesMax = 3

// branches has the clusters of a cockpit, one for each branch. It implements tui.Brancher.
type branches struct {
	ahead   engine.Ahead
	record  recordFlags
	seed    uint64
	origin  origin
	unasked *unasked

	mu       sync.Mutex
	all      []*live // the one that was used last is at the end
	closed   bool
	broken   error            // why the first incomplete recording has ended early
	recorded []*liveRecording // of the stopped clusters, except the first one
	stopping sync.WaitGroup
}

// newBranches returns an empty set. Relative paths of commands begin at base.
func newBranches(base string, seed uint64, record recordFlags, from origin) *branches {
	b := &branches{record: record, seed: seed, origin: from}
	b.ahead.Options = engine.SessionOptions{Base: base, Checkpoints: engine.NewCheckpoints()}
	return b
}

// add takes over a session. record may be nil.
func (b *branches) add(s *engine.Session, record *liveRecording) (*live, error) {
	l := newLive(s, record)
	l.using = b.use
	b.mu.Lock()
	closed := b.closed
	if !closed {
		b.all = append(b.all, l)
	}
	b.mu.Unlock()
	if closed {
		return nil, errors.Join(context.Canceled, l.end(), record.close())
	}
	b.use(l)
	return l, nil
}

// use notes that a cluster is about to run, and ends the process that was not used for longest.
func (b *branches) use(l *live) {
	b.mu.Lock()
	defer b.mu.Unlock()
	i := slices.Index(b.all, l)
	if i < 0 {
		return
	}
	b.all = append(slices.Delete(b.all, i, i+1), l)
	if old := len(b.all) - 1 - processesMax; old >= 0 {
		b.stopping.Go(b.all[old].sleep)
	}
}

// Check implements tui.Brancher.
func (b *branches) Check(at replay.View) error {
	if err := cmp.Or(b.origin.check(at), b.unasked.refuse(at)); err != nil {
		return fmt.Errorf("this cannot continue live: %w", err)
	}
	return nil
}

// Prepare implements tui.Brancher.
func (b *branches) Prepare(at replay.View) { b.ahead.Prepare(at) }

// Progress implements tui.Brancher.
func (b *branches) Progress() float64 { return b.ahead.Progress() }

// Branch implements tui.Brancher.
func (b *branches) Branch(ctx context.Context, at replay.View, number int) (*replay.Timeline, tui.Controller, error) {
	if err := b.unasked.refuse(at); err != nil {
		return nil, nil, err
	}
	s, err := b.ahead.Resume(ctx, at)
	if err != nil {
		return nil, nil, plainError(fmt.Errorf("cannot go back: %w", b.origin.explain(err)))
	}
	l, err := b.add(s, b.record.ofBranch(number, b.seed))
	if err != nil {
		return nil, nil, err
	}
	return s.Timeline(), l, nil
}

// Refused implements tui.Brancher.
func (b *branches) Refused(ctx context.Context, at replay.View) (refused []int, err error) {
	j, err := b.origin.journal(at)
	if err = cmp.Or(err, b.unasked.refuse(at)); err == nil {
		refused, err = j.Refused(ctx, b.ahead.Options)
	}
	if err != nil {
		return nil, plainError(fmt.Errorf("cannot go back: %w", b.origin.explain(err)))
	}
	return refused, nil
}

// Drop implements tui.Brancher. The branch's recording stays.
func (b *branches) Drop(c tui.Controller) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if i := slices.IndexFunc(b.all, func(l *live) bool { return tui.Controller(l) == c }); i >= 0 {
		b.stop(b.all[i])
		b.all = slices.Delete(b.all, i, i+1)
	}
}

// stop ends a cluster and its recording in the background. If its folder stays, the next run removes it.
func (b *branches) stop(l *live) {
	b.stopping.Go(func() {
		l.end()
		l.record.finish(l.session.Load().Timeline().View())
		err := l.record.close()
		b.mu.Lock()
		defer b.mu.Unlock()
		b.broken = cmp.Or(b.broken, err)
		if r := l.record; r != nil && r.file != nil && r.branch > 0 {
			b.recorded = append(b.recorded, r)
		}
	})
}

// newest returns the run of the cluster that was used last, or nil.
func (b *branches) newest() *replay.Timeline {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.all) == 0 {
		return nil
	}
	return b.all[len(b.all)-1].session.Load().Timeline()
}

// death returns how the cluster that was used last has died, or nil.
func (b *branches) death() *tui.Death {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.all) == 0 {
		return nil
	}
	return b.all[len(b.all)-1].State().Dead
}

// close stops all clusters and closes their recordings. It returns why the first incomplete one ended early.
func (b *branches) close() error {
	b.mu.Lock()
	for _, l := range b.all {
		b.stop(l)
	}
	b.all, b.closed = nil, true
	b.mu.Unlock()
	b.ahead.Close()
	b.stopping.Wait()
	b.ahead.Options.Checkpoints.Close()
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.broken
}
