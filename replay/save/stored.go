package save

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"

	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/replay/notes"
	"raftscope/replay/window"
	"raftscope/sm"
)

// storedBranch is where a file has the events of a branch.
type storedBranch struct {
	file   *File
	kinds  []sm.KindSpec
	fork   wire.Fork
	base   *storedBranch  // nil for the recorded branch, whose events are the file's own
	frames []wire.Located // the intact ones with events
	end    notes.Moment   // of the last of these events
	hasGap bool           // a frame is lost before that one
}

// has reports whether the frames have all events up to a number.
func (s *storedBranch) has(last uint64) bool {
	if s.base == nil {
		return last <= s.file.last
	}
	return !s.hasGap && last <= s.end.Seq && s.base.has(min(last, s.fork.Shared))
}

// ReadBranches gives each branch of the investigation its events and its journal, as far as they are intact. If the list of
// branches is lost, it builds one from their events. It fails if the file has changed or exceeds a limit.
func (f *File) ReadBranches() error {
	kinds, err := f.kinds()
	if err != nil {
		return err
	}

	r := f.reader()
	found := f.findBranches(r, kinds)
	if len(f.Investigation.Branches) == 0 && len(found) > 0 {
		f.Investigation = f.listOf(found)
	}

	v := &f.Investigation
	v.Branches = slices.Clone(v.Branches)
	v.link(&storedBranch{file: f, kinds: kinds}, found)
	return f.readJournals(r)
}

func (f *File) kinds() ([]sm.KindSpec, error) {
	rec, err := f.held.Frames()
	if err != nil {
		return nil, err
	}
	return rec.Kinds()
}

// findBranches returns the branches that have an intact frame, by number. They have no bases yet.
func (f *File) findBranches(r *attachedReader, kinds []sm.KindSpec) map[int]*storedBranch {
	found := map[int]*storedBranch{}
	for _, at := range f.framesOf(wire.FrameBranch) {
		fork, inner, err := r.branchFrame(at)
		number := int(at.Count)
		isTooMany := found[number] == nil && len(found) >= BranchesMax-1
		if err != nil || number == 0 || isTooMany {
			continue
		}

		if found[number] == nil {
			found[number] = &storedBranch{file: f, kinds: kinds, fork: fork, end: notes.Moment{Seq: fork.Shared}}
		}
		found[number].add(at, inner)
	}
	return found
}

// add takes the next frame of the branch. inner is what that wraps.
func (s *storedBranch) add(at wire.Located, inner []byte) {
	h, _ := wire.ParseFrameHeader(inner) // only nil fails
	switch {
	case h.Kind == wire.FrameKinds:
		if frame, err := newFrameDecoder().decode(inner); err == nil {
			s.kinds = frame.Kinds
		}
	case h.Kind == wire.FrameEvents && h.First > s.end.Seq:
		s.hasGap = s.hasGap || h.First != s.end.Seq+1
		s.frames = append(s.frames, at)
		s.end = notes.Moment{Seq: h.First + uint64(h.Count) - 1, At: h.To}
	}
}

// listOf returns an investigation that has nothing but some branches and the recorded one.
func (f *File) listOf(found map[int]*storedBranch) (v Investigation) {
	v.Recorded = 1
	for found[v.Recorded] != nil {
		v.Recorded++
	}

	for number, s := range found {
		b := Branch{Number: number, End: s.end}
		if s.fork.Base < number {
			b.Parent = s.fork.Base
			b.Fork.Seq = s.fork.Shared
		}
		v.Branches = append(v.Branches, b)
	}
	slices.SortFunc(v.Branches, func(a, b Branch) int { return a.Number - b.Number })

	// The first branch that was written can only be based on the recorded one.
	if base := found[v.Branches[0].Number].fork.Base; base > 0 && found[base] == nil {
		v.Recorded = base
	}
	v.Current = v.Recorded
	v.Branches = append(v.Branches, Branch{Number: v.Recorded, End: notes.Moment{Seq: f.last}})
	slices.SortFunc(v.Branches, func(a, b Branch) int { return a.Number - b.Number })
	return v
}

// link gives the branches their stored events. If a base is lost, the recorded branch supplies what it has in common with them.
func (v *Investigation) link(recorded *storedBranch, found map[int]*storedBranch) {
	if i := v.index(v.Recorded); i >= 0 {
		v.Branches[i].stored = recorded
	}

	for i, b := range v.Branches {
		s := found[b.Number]
		if s == nil || b.Number == v.Recorded {
			continue
		}

		s.base = v.Branch(s.fork.Base).stored // only earlier ones are set, so there is no cycle
		if s.base == nil {
			s.base = recorded
			s.hasGap = true
			s.fork = wire.Fork{Base: v.Recorded, Shared: min(s.fork.Shared, v.shared(v.Main(), b))}
		}
		v.Branches[i].stored = s
	}
}

// readJournals leaves a branch without a journal if any part of that is damaged.
func (f *File) readJournals(r *attachedReader) error {
	journals := map[int][]byte{}
	damaged := map[int]bool{}
	total := 0
	for _, at := range f.framesOf(wire.FrameJournal) {
		number := int(at.Count)
		part, err := r.payload(at)
		if err != nil {
			damaged[number] = true
		}

		total += len(part)
		if total > journalBytesMax {
			return errLongJournals
		}
		journals[number] = append(journals[number], part...)
	}

	for i, b := range f.Investigation.Branches {
		if !damaged[b.Number] {
			f.Investigation.Branches[i].Journal = journals[b.Number]
		}
	}
	return nil
}

// events is Branch.events.
func (s *storedBranch) events(ctx context.Context, in eventRange, do func([]sm.Event) error) error {
	if s.base == nil {
		return s.file.events(ctx, in, do)
	}

	if in.after < s.fork.Shared {
		if err := s.base.events(ctx, eventRange{in.after, min(in.last, s.fork.Shared)}, do); err != nil {
			return err
		}
	}
	if in.last <= s.fork.Shared {
		return nil
	}
	return window.IgnoreEnough(s.ownEvents(ctx, in, do))
}

func (s *storedBranch) ownEvents(ctx context.Context, in eventRange, do func([]sm.Event) error) error {
	r := s.file.reader()
	var room frames.MemoryBudget
	decoder := newFrameDecoder()
	for _, at := range s.frames {
		_, inner, err := r.branchFrame(at)
		if err != nil {
			continue
		}
		frame, err := decoder.decode(inner)
		if err != nil {
			continue
		}

		if err := cmp.Or(room.Take(&frame, window.StreamSlack*s.file.info.Size(), 0), ctx.Err()); err != nil {
			return err
		}
		if err := in.pass(frame.Events, do); err != nil {
			return err
		}
	}
	return nil
}

// events is Branch.events for the recorded branch.
func (f *File) events(ctx context.Context, in eventRange, do func([]sm.Event) error) error {
	return f.held.Events(ctx, in.after, func(events []sm.Event) error { return in.pass(events, do) })
}

func (r *attachedReader) branchFrame(at wire.Located) (fork wire.Fork, inner []byte, err error) {
	payload, err := r.payload(at)
	if err != nil {
		return fork, nil, err
	}
	return wire.ParseBranch(payload)
}

// frameDecoder checks and cleans single frames, as a reader of recordings does.
type frameDecoder struct {
	pending *bytes.Buffer
	reader  *frames.Reader
}

func newFrameDecoder() frameDecoder {
	header, _ := wire.AppendHeader(nil, wire.Header{}) // an empty one fits
	pending := bytes.NewBuffer(header)
	return frameDecoder{pending, frames.NewReader(pending)}
}

// decode returns a frame of kinds or events, which is valid until the next call.
func (d frameDecoder) decode(frame []byte) (frames.Frame, error) {
	if frame == nil {
		return frames.Frame{}, errors.New("the frame is empty")
	}

	d.pending.Write(frame)
	return d.reader.Next()
}
