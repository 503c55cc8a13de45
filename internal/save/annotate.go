package save

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/wire"
)

var (
	errReadOnly = errors.New("the file is read-only")
	errOpen     = errors.New("the recording is cut off, or still being written")
	errReplaced = errors.New("the file has another run now")
	errBusy     = errors.New("another cockpit is just saving this file")
)

// CanAnnotate says why Annotate cannot work, or returns nil.
func (f *File) CanAnnotate() error {
	switch info, err := os.Stat(f.Path); {
	case err != nil:
		return fsutil.Reason(err)
	case info.Mode().Perm()&0o222 == 0:
		return errReadOnly
	case !f.ending.Complete: // after a rename, its writer would append to a file without a name
		return errOpen
	case f.damaged:
		return errDamaged
	}
	return f.Unreadable
}

// Annotate stores the notes, breakpoints and position of an investigation's recorded branch in the file. The file keeps its mode
// and all other frames, and the notes that others have saved meanwhile. If Annotate fails, the file is unchanged.
func (f *File) Annotate(ctx context.Context, ours Investigation) error {
	path, err := filepath.EvalSymlinks(f.Path)
	if err != nil {
		return fsutil.Reason(err)
	}
	before, err := os.Stat(path)
	if err != nil {
		return fsutil.Reason(err)
	}
	now, err := Open(path)
	if err != nil || !now.Header.Start.Equal(f.Header.Start) || f.ending.Complete && now.ending != f.ending {
		return errReplaced
	}
	merged := now.Investigation.merge(f.Investigation, ours)
	frame, err := merged.Frame()
	if err := cmp.Or(now.CanAnnotate(), merged.Main().Notes.Check(), err); err != nil {
		return err
	}
	if err := replaceFrame(ctx, path, before, frame); err != nil {
		return err
	}
	f.Investigation = ours
	return nil
}

// merge applies the changes from base to ours.
func (v Investigation) merge(base, ours Investigation) Investigation {
	if len(v.Branches) == 0 {
		return ours.Only(ours.Recorded)
	}
	main, old := ours.Main(), base.Main().Notes
	added, deleted := main.Notes.Without(old...), old.Without(main.Notes...)
	v.Current, v.View, v.Branches = v.Recorded, ours.View, slices.Clone(v.Branches)
	for i, b := range v.Branches {
		if b.Notes = b.Notes.Without(deleted...); b.Number == v.Recorded {
			main.Notes = b.Notes.With(added...)
			b = main.inPlaceOf(b)
		}
		v.Branches[i] = b
	}
	return v
}

// replaceFrame gives a recording another investigation frame, unless path has become another file.
func replaceFrame(ctx context.Context, path string, expected os.FileInfo, frame []byte) error {
	old, err := os.OpenFile(path, os.O_RDWR, 0) // a rename would ignore the file's permissions
	if err != nil {
		return fsutil.Reason(err)
	}
	defer old.Close()
	locked := errors.Is(fsutil.Lock(old.Fd()), fsutil.ErrLocked)
	if info, _ := os.Stat(path); locked || !os.SameFile(info, expected) {
		return errBusy
	}
	return fsutil.WriteFile(path, true, func(name string) error {
		if runtime.GOOS == "windows" { // it cannot replace an open file
			defer old.Close()
		}
		out, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		return cmp.Or(copyFrames(ctx, out, old, frame), out.Chmod(expected.Mode().Perm()), out.Sync(), out.Close())
	})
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
