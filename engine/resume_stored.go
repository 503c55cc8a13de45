package engine

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"

	"raftscope/internal/base/memory"
	"raftscope/internal/base/progress"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// StoredRun is a run that has its events, but needs no process until it continues.
type StoredRun struct {
	run    *window.Run
	events *window.Appender // nil while they are only in the file
	kinds  []sm.KindSpec
}

// ReadStored keeps the events that read passes to its argument. It fails with the error of read, or if memory or the disk is full.
func ReadStored(kinds []sm.KindSpec, read func(take func([]sm.Event) error) error) (*StoredRun, error) {
	events := SessionOptions{}.newAppender()
	if err := events.AddKinds(kinds); err != nil {
		return nil, err
	}
	return fillStored(events, kinds, read)
}

// BranchStored is ReadStored for a run that shares the events of another one up to a view. read passes only the later ones.
func BranchStored(ctx context.Context, past replay.View, kinds []sm.KindSpec, read func(take func([]sm.Event) error) error) (*StoredRun, error) {
	opt, end := copying(ctx, "reading the shared past", past.Now(), kinds)
	events, err := window.Branch(ctx, past, opt)
	end()
	if err != nil {
		return nil, err
	}
	return fillStored(events, kinds, read)
}

// LoadStored returns the run on a disk run. doing names that work for the user. It fails like window.Branch.
func LoadStored(ctx context.Context, doing string, diskRun *window.DiskRun) (*StoredRun, error) {
	opt, end := copying(ctx, doing, diskRun.End().At, diskRun.Kinds())
	defer end()

	events, err := diskRun.Load(ctx, opt)
	if err != nil {
		return nil, err
	}
	return &StoredRun{run: events.Run(), events: events, kinds: diskRun.Kinds()}, nil
}

// copying returns the options for a branch that begins at a time. It shows the progress until end is called.
func copying(ctx context.Context, doing string, until sm.Time, kinds []sm.KindSpec) (_ window.BranchOptions, end func()) {
	var guard memory.Guard
	var copied atomic.Int64
	reached := func(at sm.Time) error {
		copied.Store(int64(at))
		return guard.Check(0)
	}

	end = progress.Show(ctx, doing, func() float64 { return float64(copied.Load()) / float64(max(1, until)) })
	return window.BranchOptions{AppenderOptions: SessionOptions{}.rolling(), Kinds: kinds, Reached: reached}, end
}

// Stored returns the run of a session that is closed.
func (s *Session) Stored() *StoredRun {
	return &StoredRun{run: s.Run(), events: s.events, kinds: KindSpecs()}
}

// OpenStored returns the run of a recording, and reads nothing. end must have its last event. ok is false if only Resume can
// continue it.
func OpenStored(end *replay.Timeline, kinds []sm.KindSpec) (_ *StoredRun, ok bool) {
	run := window.RunOf(end)
	if !canContinue(end, kinds) || !run.Reopen(end) {
		return nil, false
	}
	return &StoredRun{run: run, kinds: kinds}, true
}

func fillStored(events *window.Appender, kinds []sm.KindSpec, read func(take func([]sm.Event) error) error) (*StoredRun, error) {
	defer events.EndInstant()

	var guard memory.Guard
	err := read(func(batch []sm.Event) error { return cmp.Or(events.AppendPart(batch), events.Store(), guard.Check(0)) })
	if err != nil {
		return nil, err
	}
	return &StoredRun{run: events.Run(), events: events, kinds: kinds}, nil
}

// Timeline returns the timeline with the newest events.
func (r *StoredRun) Timeline() *replay.Timeline { return r.run.Newest() }

// CanContinue reports whether the run has all its events, and knows the kinds and states of the events that a cluster would add.
// A run that ends with a kill cannot, because the next event needs that number.
func (r *StoredRun) CanContinue() bool { return canContinue(r.Timeline(), r.kinds) }

func canContinue(end *replay.Timeline, kinds []sm.KindSpec) bool {
	sameState := func(a, b sm.StateSpec) bool { return a.Name == b.Name }
	sameKind := func(a, b sm.KindSpec) bool {
		return a.Name == b.Name && slices.EqualFunc(a.States, b.States, sameState)
	}
	return slices.EqualFunc(kinds, KindSpecs(), sameKind) && Resumable(end.View()) == nil && !EndsWithKill(end.View())
}

// Continue returns a session that adds its events to the run. now is the time at which the run has ended. It fails like Resume.
func (r *StoredRun) Continue(ctx context.Context, now sm.Time, opt SessionOptions) (*Session, error) {
	if r.events != nil {
		return continueRun(ctx, r.events, now, opt)
	}

	j, err := JournalOf(r.Timeline().View().Later(now))
	if err != nil {
		return nil, err
	}
	j.inPlace = true
	return Resume(ctx, j, opt)
}
