package engine

import (
	"cmp"
	"context"
	"slices"

	"raftscope/internal/base/memory"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
)

// Stored is a run whose events come from a file. It needs no process until it continues.
type Stored struct {
	events *window.Roller
	kinds  []sm.KindSpec
}

// ReadStored keeps the events that read passes to its argument. It fails with the error of read, or if memory or the disk is full.
func ReadStored(kinds []sm.KindSpec, read func(take func([]sm.Event) error) error) (*Stored, error) {
	events := SessionOptions{}.newRoller()
	defer events.EndInstant()
	if err := events.AddKinds(kinds); err != nil {
		return nil, err
	}

	var guard memory.Guard
	err := read(func(batch []sm.Event) error { return cmp.Or(events.AppendPart(batch), events.Store(), guard.Check(0)) })
	if err != nil {
		return nil, err
	}
	return &Stored{events: events, kinds: kinds}, nil
}

// Timeline returns the timeline with the newest events.
func (r *Stored) Timeline() *replay.Timeline { return r.events.Timeline() }

// CanContinue reports whether the run has all its events, and knows the kinds and states of the events that a cluster would add.
func (r *Stored) CanContinue() bool {
	sameState := func(a, b sm.StateSpec) bool { return a.Name == b.Name }
	sameKind := func(a, b sm.KindSpec) bool {
		return a.Name == b.Name && slices.EqualFunc(a.States, b.States, sameState)
	}
	return slices.EqualFunc(r.kinds, KindSpecs(), sameKind) && Resumable(r.Timeline().View()) == nil
}

// Continue returns a session that adds its events to the run. now is the time at which the run has ended. It fails like Resume.
func (r *Stored) Continue(ctx context.Context, now sm.Time, opt SessionOptions) (*Session, error) {
	return continueRun(ctx, r.events, now, opt)
}
