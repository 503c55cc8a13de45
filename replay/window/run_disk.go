package window

import (
	"cmp"
	"context"
	"errors"
	"sort"

	"raftscope/replay"
	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// A run that nobody looks at needs no timeline. Its disk run only writes the events that are not on disk yet:
//
//	|-- its own windows --|-- from the disk run of a relative --|-- written now --|
//
// So a branch that differs in its last second takes a few kilobytes.

// DiskRun is a run whose events are all on disk. It never changes, and any goroutine may use it.
type DiskRun struct {
	end    keyframe.Point
	isLong bool
	past   runState      // without timelines
	parts  []diskRunPart // in order, without gaps
}

// diskRunPart has the events between the previous part and a number.
type diskRunPart struct {
	events eventFile
	last   uint64
}

// SharedPrefix is the beginning of a disk run, which another run has too. It may be zero.
type SharedPrefix struct {
	DiskRun *DiskRun
	Events  int
}

// MoveToDisk returns the disk run of a run that lacks no event. end must be its newest moment. It fails with ErrDisk.
func MoveToDisk(end replay.View, shared SharedPrefix) (*DiskRun, error) {
	past := RunOf(end.Timeline()).currentState()
	s := &DiskRun{end: keyframe.Point{Events: end.Events(), Seq: end.Seq(), At: end.Now()}, isLong: past.long()}
	s.add(past.events, past.stored().Seq)
	if shared.DiskRun != nil {
		for _, p := range shared.DiskRun.parts {
			s.add(p.events, min(p.last, uint64(shared.Events), s.end.Seq))
		}
	}

	if from := int(s.covered()); from < end.Events() {
		own, err := spoolEvents(end, from)
		if err != nil {
			return nil, err
		}
		s.add(own, s.end.Seq)
	}

	past.newest = nil
	past.lifetime = nil
	s.past = past
	return s, nil
}

// covered returns the number of the last event in the parts.
func (s *DiskRun) covered() uint64 {
	if len(s.parts) == 0 {
		return 0
	}
	return s.parts[len(s.parts)-1].last
}

// add adds a part, unless it has nothing new.
func (s *DiskRun) add(events eventFile, last uint64) {
	if last > s.covered() {
		s.parts = append(s.parts, diskRunPart{events, last})
	}
}

// End returns the newest moment of the run.
func (s *DiskRun) End() keyframe.Point { return s.end }

// Long is Run.Long.
func (s *DiskRun) Long() bool { return s.isLong }

// Kinds returns the kinds that its events refer to.
func (s *DiskRun) Kinds() []sm.KindSpec { return s.past.kinds }

// Events calls do with the events after one number, up to and including another one. It fails like [Events].
func (s *DiskRun) Events(ctx context.Context, after, last uint64, do func([]sm.Event) error) error {
	for _, p := range s.parts {
		p.last = min(p.last, last)
		if p.last <= after {
			continue
		}

		if err := p.each(ctx, after, do); err != nil {
			return err
		}
		after = p.last
	}
	return nil
}

// each calls do with the part's events after a number. Its file may have later ones, which belong to another run.
func (p diskRunPart) each(ctx context.Context, after uint64, do func([]sm.Event) error) error {
	err := p.events.each(ctx, after, func(events []sm.Event) error {
		n := sort.Search(len(events), func(i int) bool { return events[i].Seq > p.last })
		isLast := events[n-1].Seq == p.last
		if err := cmp.Or(ctx.Err(), do(events[:n])); err != nil || !isLast {
			return err
		}
		return errStored
	})
	if errors.Is(err, errStored) {
		return nil
	}
	return cmp.Or(err, ErrStale)
}

// Load is Branch at the end of the run.
func (s *DiskRun) Load(ctx context.Context, opt BranchOptions) (*Appender, error) {
	events := func(ctx context.Context, from, to int, do func([]sm.Event) error) error {
		return s.Events(ctx, uint64(from), uint64(to), do)
	}
	r, err := branchFrom(ctx, parentRun{s.past, events}, s.end.Events, opt)
	if err != nil {
		return nil, err
	}

	r.now.AdvanceTo(s.end.At)
	r.run.updateState(func(own *runState) { own.cluster = s.past.cluster })
	return r, nil
}
