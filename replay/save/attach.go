package save

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"raftscope/internal/base/progress"
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Attach appends an investigation to the recording: the events and journals of the other branches, and then the frame that lists
// them. The file must have the events of the recorded branch.
func (w *Writer) Attach(ctx context.Context, v Investigation) error {
	journalBytes := 0
	for _, b := range v.Branches {
		if b.Number == v.Recorded {
			continue
		}

		journalBytes += len(b.Journal)
		if journalBytes > journalBytesMax {
			return errLongJournals
		}
		if err := cmp.Or(w.attachEvents(ctx, v, b), w.attachJournal(b)); err != nil {
			return err
		}
	}

	frame, err := v.Frame()
	if err != nil {
		return err
	}
	return w.file.Attach(frame)
}

func (w *Writer) attachJournal(b Branch) error {
	for part := range slices.Chunk(b.Journal, wire.PayloadMax) {
		frame, _ := wire.NewFrame(wire.FrameJournal, b.Number, part) // it fits
		if err := w.file.Attach(frame); err != nil {
			return err
		}
	}
	return nil
}

// attachEvents appends the events that a branch shares with no branch before it.
func (w *Writer) attachEvents(ctx context.Context, v Investigation, b Branch) error {
	if !b.HasEvents() {
		return nil
	}

	out := &branchWriter{file: w.file, number: b.Number, fork: v.forkOf(b)}
	to := branchFramer{recorder.NewEncoder(out)}
	if kinds := b.Kinds(); !window.SameKinds(kinds, v.Main().Kinds()) { // a recording of another release, and a branch of it
		if err := to.WriteKinds(kinds); err != nil {
			return err
		}
	}

	own := eventRange{out.fork.Shared, b.End.Seq}
	take, end := progress.Count(ctx, fmt.Sprint("saving branch ", b.Number), int(own.last-own.after), func(events []sm.Event) error { return w.write(to, events) })
	defer end()

	err := b.events(ctx, own, take)
	if err := cmp.Or(err, to.Flush()); err != nil || out.frames > 0 {
		return err
	}

	_, err = out.Write(nil) // a reader must still learn where its events are
	return err
}

// forkOf returns the branch that has the most events in common with b, among the recorded one and those with lower numbers. The
// recorded branch is often a child, so this need not be b's parent.
func (v Investigation) forkOf(b Branch) wire.Fork {
	if !b.inCockpit() { // the new file has the same branches as the old one
		return b.stored.fork
	}

	best := wire.Fork{Base: v.Recorded}
	for _, base := range v.Branches {
		comesFirst := base.Number == v.Recorded || base.Number < b.Number
		if !comesFirst || !base.inCockpit() {
			continue
		}

		shared := v.shared(base, b)
		isIntact := !base.HasRun() || base.Run.Timeline().AtSeq(shared).Missing() == 0
		if isIntact && shared > best.Shared {
			best = wire.Fork{Base: base.Number, Shared: shared}
		}
	}
	return best
}

// shared returns the number of the last event that two branches are known to have in common.
func (v Investigation) shared(a, b Branch) uint64 {
	last := min(a.End.Seq, b.End.Seq)
	for a.Number != b.Number {
		if a.Number < b.Number { // a parent has a lower number than its children
			a, b = b, a
		}

		last = min(last, a.Fork.Seq)
		a = v.Branch(a.Parent)
		if a.Number == 0 {
			return 0
		}
	}
	return last
}

// branchWriter attaches frames of kinds and events as those of a branch.
type branchWriter struct {
	file   *recorder.File
	number int
	fork   wire.Fork
	frames int
}

// Write implements io.Writer for one whole frame, or for none.
func (w *branchWriter) Write(inner []byte) (int, error) {
	frame, err := wire.BranchFrame(w.number, w.fork, inner)
	if err != nil {
		return 0, err
	}

	w.frames++
	return len(inner), w.file.Attach(frame)
}

// branchFramer is the framer of a branch.
type branchFramer struct{ *recorder.Encoder }

// Take implements sm.Sink.
func (f branchFramer) Take(events []sm.Event) error {
	for i := range events {
		if err := f.Add(&events[i]); err != nil {
			return err
		}
	}
	return nil
}
