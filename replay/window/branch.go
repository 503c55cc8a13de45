package window

import (
	"cmp"
	"context"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/sm"
)

// BranchOptions are the options of Branch.
type BranchOptions struct {
	AppenderOptions // it only shares with Branches, and without Retired, which must get every part

	Kinds   []sm.KindSpec       // those of the new run
	Reached func(sm.Time) error // is told of the progress, and can end it with an error; may be nil
}

// Branch returns the appender of a new run that has the events up to a view. It shares the windows before the last savepoint, so it
// reads about one window. A short run stays whole, so it reads all of that. The parent may grow meanwhile, and neither run
// needs the other afterward.
//
// A recording has no savepoints, and another program can overwrite it. So its first branch copies all events, see branch_history.go. Later
// ones share the past of that branch.
//
// Branch fails like Events, with ErrDisk, or with the error of an option.
func Branch(ctx context.Context, v replay.View, opt BranchOptions) (*Appender, error) {
	run := RunOf(v.Timeline())
	events := func(ctx context.Context, from, to int, do func([]sm.Event) error) error {
		return Events(ctx, v.Timeline().At(to), from, do)
	}
	r, err := branchFrom(ctx, parentRun{run.currentState(), events}, v.Events(), opt)
	if err != nil {
		return nil, err
	}

	run.learnFrom(r.run)
	return r, nil
}

// parentRun is what a branch needs of the run that it begins in.
type parentRun struct {
	runState
	between func(ctx context.Context, from, to int, do func([]sm.Event) error) error // two positions
}

// branchFrom is Branch after a number of events.
func branchFrom(ctx context.Context, parent parentRun, fork int, opt BranchOptions) (*Appender, error) {
	b := &branchBuilder{Appender: NewAppender(opt.AppenderOptions), parent: parent, fork: fork, reached: opt.Reached}
	if err := b.AddKinds(opt.Kinds); err != nil {
		return nil, err
	}

	if opt.Branches && opt.Retired == nil {
		if err := b.inherit(ctx); err != nil {
			return nil, err
		}
	}

	err := b.read(ctx, b.taken, fork, func(events []sm.Event) error { return cmp.Or(b.AppendPart(events), b.Store()) })
	if err != nil {
		return nil, err
	}
	b.EndInstant()
	b.publish()
	return b.Appender, nil
}

// branchBuilder brings a new appender to a moment of another run.
type branchBuilder struct {
	*Appender
	parent  parentRun
	fork    int // events
	reached func(sm.Time) error
}

// read calls do with the parent's events between two positions.
func (b *branchBuilder) read(ctx context.Context, from, to int, do func([]sm.Event) error) error {
	return b.parent.between(ctx, from, to, func(events []sm.Event) error {
		if err := do(events); err != nil || b.reached == nil {
			return err
		}
		return b.reached(events[len(events)-1].At)
	})
}

// inherit brings the appender to the last savepoint before the fork, if there is one.
func (b *branchBuilder) inherit(ctx context.Context) error {
	if len(b.savepoints()) == 0 {
		if err := b.skim(ctx); err != nil {
			return err
		}
	}

	all := b.savepoints()
	n := len(all)
	if n == 0 {
		return nil
	}

	h := b.parent.history
	from := all[n-1]
	b.taken = from.events
	b.at = from.at
	b.history = historyBuilder{hashed: from.prefixDigest, savepoints: all[:n:n], due: never}
	b.run.updateState(func(s *runState) { s.digests = b.parent.digestsUpTo(from.events) })

	windows := from.closes
	if windows < len(h.closes) && h.closes[windows].Events < b.fork { // the savepoint's own one
		windows++
	}
	b.shareWindows(h, windows)
	if windows > from.closes {
		b.planSavepoint()
	}
	return b.resumeTimeline(ctx, h, from)
}

// savepoints returns those of the parent that the branch can begin at.
func (b *branchBuilder) savepoints() []savepoint {
	// One at the fork itself will not do. The branch may add to its instant, and its rules may have seen time pass after it.
	all := b.parent.history.savepointsFor(b.run.size, b.run.currentState().kinds)
	return all[:sort.Search(len(all), func(i int) bool { return all[i].events >= b.fork })]
}

// shareWindows takes the first n windows of a shared history.
func (b *branchBuilder) shareWindows(h *sharedHistory, n int) {
	if n == 0 {
		return
	}

	stored := min(n, len(h.stored))
	b.waiting = slices.Clone(h.waiting[:n-stored])
	b.history.closes = h.closes[:n:n]
	b.closed = h.closes[n-1].Point
	b.due = h.closes[n-1].due
	if stored == 0 {
		return
	}

	b.scratch = h.scratch.prefix(stored)
	b.run.updateState(func(s *runState) {
		s.windows = h.stored[:stored:stored]
		s.events = b.scratch
		s.index = b.scratch
	})
}

// resumeTimeline builds the timeline up to a savepoint without checking it, and then gives it the saved rules.
func (b *branchBuilder) resumeTimeline(ctx context.Context, h *sharedHistory, from savepoint) error {
	s := b.run.currentState()
	n := len(s.windows)
	for n > 0 && !h.size.hasRunUp(s.windows[n-1].To, from.events, from.at) {
		n--
	}
	k, err := s.keyframeBefore(n)
	if err != nil {
		return err
	}

	t, err := timelineFrom(s.kinds, k, h.findings[:from.findings])
	if err != nil {
		return err
	}
	if err := b.read(ctx, t.Events(), from.events, t.AppendPart); err != nil {
		return err
	}
	t.EndInstant()

	rules, err := b.history.rules.resume(h.rules, from.rules)
	if err != nil {
		return err
	}
	own := 0
	if n > 0 {
		own = from.events
	}
	b.show(t, own)
	return t.ResumeRules(rules)
}

// learnFrom takes what a branch knows of their common past, and r does not. The branch must have no events of its own yet.
func (r *Run) learnFrom(branch *Run) {
	known := branch.currentState()
	h := known.history
	r.updateState(func(s *runState) {
		if len(known.digests) > len(s.digests) {
			s.digests = slices.Clip(known.digests)
		}
		if h != nil && len(h.savepoints) > len(s.history.savepointsFor(h.size, h.kinds)) {
			s.history = h
		}
	})
}
