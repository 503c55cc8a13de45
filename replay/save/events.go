package save

import (
	"context"
	"sort"

	"raftscope/replay/window"
	"raftscope/sm"
)

// HasRun reports whether a cockpit has events of the branch.
func (b Branch) HasRun() bool { return b.Run.Timeline() != nil }

// HasEvents reports whether a cockpit or a file has events of the branch. Otherwise only its journal can give them.
func (b Branch) HasEvents() bool { return b.HasRun() || b.DiskRun != nil || b.stored != nil }

// SameRun reports whether two branches of a cockpit are states of one run. Missing ones are if they have the same number.
func (b Branch) SameRun(other Branch) bool {
	if b.Serial != 0 && other.Serial != 0 {
		return b.Serial == other.Serial
	}

	ours, theirs := b.Run.Timeline(), other.Run.Timeline()
	if ours == nil || theirs == nil {
		return ours == theirs && b.Number == other.Number
	}
	return window.RunOf(ours) == window.RunOf(theirs)
}

// Kinds returns the kinds that its events refer to.
func (b Branch) Kinds() []sm.KindSpec {
	switch {
	case b.HasRun():
		return KindsOf(b.Run.Timeline())
	case b.DiskRun != nil:
		return b.DiskRun.Kinds()
	case b.stored != nil:
		return b.stored.kinds
	}
	return nil
}

// Events calls do with all events of a branch that has some. It skips those that are damaged, and fails with the error of do, of
// ctx or of the disk.
func (b Branch) Events(ctx context.Context, do func([]sm.Event) error) error {
	return b.events(ctx, eventRange{last: b.End.Seq}, do)
}

// EventsAfter is Events without those up to a number.
func (b Branch) EventsAfter(ctx context.Context, after uint64, do func([]sm.Event) error) error {
	return b.events(ctx, eventRange{after, b.End.Seq}, do)
}

// IsStoredWhole reports whether the frames of its file have all of its events, by their headers.
func (b Branch) IsStoredWhole() bool { return b.stored != nil && b.stored.has(b.End.Seq) }

// inCockpit reports whether the branch is in a cockpit, which has its events or can read all of them.
func (b Branch) inCockpit() bool { return b.HasRun() || b.Serial != 0 && b.HasEvents() }

// events is Events for a part of them.
func (b Branch) events(ctx context.Context, in eventRange, do func([]sm.Event) error) error {
	run := b.Run.Timeline()
	switch {
	case b.DiskRun != nil:
		return window.IgnoreEnough(b.DiskRun.Events(ctx, in.after, in.last, do))
	case run == nil:
		return b.stored.events(ctx, in, do)
	}

	skip := min(run.AtSeq(in.after).Events(), b.Run.Events())
	return window.IgnoreEnough(window.Events(ctx, b.Run, skip, func(events []sm.Event) error { return in.pass(events, do) }))
}

// eventRange is the events after one number, up to and including another one.
type eventRange struct{ after, last uint64 }

// pass calls do with those of some events that are in the span. It returns window.ErrEnough if no later ones can be.
func (in eventRange) pass(events []sm.Event, do func([]sm.Event) error) error {
	from := sort.Search(len(events), func(i int) bool { return events[i].Seq > in.after })
	to := sort.Search(len(events), func(i int) bool { return events[i].Seq > in.last })
	if from < to {
		if err := do(events[from:to]); err != nil {
			return err
		}
	}

	if to < len(events) {
		return window.ErrEnough
	}
	return nil
}
