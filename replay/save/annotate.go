package save

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/recorder/wire"
)

var (
	// ErrReadOnly means that nobody may write to a file. A rename would ignore that.
	ErrReadOnly = errors.New("the file is read-only")

	errOpen     = errors.New("the recording is cut off, or still being written")
	errReplaced = errors.New("the file has another run now")
)

// Replaced reports whether the file's path no longer leads to its run. Storing notes makes a new file, but that has the same run.
func (f *File) Replaced() bool {
	now, err := f.reopen()
	if err == nil {
		now.Close()
	}
	return err != nil
}

// reopen opens what is at the file's path now. It fails unless that has the same run.
func (f *File) reopen() (*File, error) {
	now, err := Open(f.Path)
	if err != nil {
		return nil, errReplaced
	}

	endsElsewhere := f.ending.Complete && now.ending != f.ending
	if !now.Header.Start.Equal(f.Header.Start) || endsElsewhere {
		now.Close()
		return nil, errReplaced
	}
	return now, nil
}

// CanAnnotate says why Annotate cannot work, or returns nil.
func (f *File) CanAnnotate() error {
	switch info, err := os.Stat(f.Path); {
	case err != nil:
		return fsutil.Reason(err)
	case info.Mode().Perm()&0o222 == 0:
		return ErrReadOnly
	case !f.ending.Complete: // after a rename, its writer would append to a file without a name
		return errOpen
	case f.damaged:
		return errDamaged
	}
	return f.Unreadable
}

// Annotate writes a draft of the file with other notes, breakpoints and positions: those of ours, whose branches must be the file's.
// base is ours as it was opened or last saved. The draft has the file's mode, group and owner, all of its other frames, and the
// notes that others have saved meanwhile.
func (f *File) Annotate(ctx context.Context, draft string, base, ours Investigation) error {
	now, err := f.reopen()
	if err != nil {
		return err
	}
	defer now.Close()

	merged, ok := now.Investigation.merge(base, ours)
	if !ok {
		return errReplaced
	}
	frame, err := merged.Frame()
	if err := cmp.Or(now.CanAnnotate(), merged.Notes().Check(), err); err != nil {
		return err
	}

	old, err := os.OpenFile(f.Path, os.O_RDWR, 0) // a rename would ignore the file's permissions
	if err != nil {
		return fsutil.Reason(err)
	}
	defer old.Close()

	out, err := os.OpenFile(draft, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	return cmp.Or(copyFrames(ctx, out, old, frame), fsutil.CopyAccess(out, now.info), out.Close())
}

// merge adds the notes of ours, and removes those that only base has. ok is false if ours has a branch that v lacks.
func (v Investigation) merge(base, ours Investigation) (_ Investigation, ok bool) {
	if len(v.Branches) == 0 {
		return ours.Only(ours.Recorded), len(ours.Branches) == 1
	}

	deleted := base.Notes().Without(ours.Notes()...)
	v.Branches = slices.Clone(v.Branches)
	for i := range v.Branches {
		v.Branches[i].Notes = v.Branches[i].Notes.Without(deleted...)
	}

	for _, own := range ours.Branches {
		i := v.index(own.Number)
		if len(ours.Branches) == 1 { // a branch on its own has lost its number
			i = v.index(v.Recorded)
		}
		if i < 0 || v.Branches[i].Number != v.Recorded && v.Branches[i].End.Seq != own.End.Seq {
			return v, false
		}

		stored := v.Branches[i]
		own.Notes = stored.Notes.With(own.Notes...)
		v.Branches[i] = own.inPlaceOf(stored)
		if own.Number == ours.Current {
			v.Current = stored.Number
		}
	}

	v.View = ours.View
	return v, true
}

// copyFrames copies a complete recording frame by frame, with another investigation frame and a new index.
func copyFrames(ctx context.Context, to io.Writer, from io.Reader, investigation []byte) error {
	r, w := bufio.NewReader(from), bufio.NewWriter(to)
	fixed, _ := r.Peek(wire.HeaderFixedLen)
	start, err := wire.ParseHeaderLen(fixed)
	if err != nil {
		return err
	}
	if _, err := io.CopyN(w, r, int64(start)); err != nil {
		return err
	}
	var index []wire.IndexEntry
	for ctx.Err() == nil {
		h, frame, err := readFrame(r)
		switch {
		case err != nil:
			return err
		case len(index) >= wire.FramesMax:
			return wire.ErrTooLarge
		case h.Kind == wire.FrameEnd:
			sum, unread := wire.ParseEnd(frame[wire.FrameHeaderLen:])
			h, _ = wire.ParseFrameHeader(investigation) // it comes from NewFrame
			footer, err := wire.Footer(int64(start), append(index, wire.EntryOf(h)), sum)
			w.Write(slices.Concat(investigation, footer)) // Flush returns the error
			return cmp.Or(unread, err, w.Flush())
		case h.Kind != wire.FrameIndex && h.Kind != wire.FrameInvestigation:
			index = append(index, wire.EntryOf(h))
			if _, err := w.Write(frame); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}
