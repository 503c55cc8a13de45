package window

import (
	"cmp"
	"errors"
	"io"
	"math"
	"os"

	"raftscope/internal/base/fsutil"
	"raftscope/replay/frames"
)

// Secure copies the recording into a file without a name, and reads that from now on. Then even a program that writes into the
// original, as cp does, takes nothing away. It fails like Frames, or if neither the cache nor the temporary folder has room. After
// a success, later calls do nothing.
func (f *File) Secure() error {
	f.securing.Lock()
	defer f.securing.Unlock()
	if f.private.Load() != nil {
		return nil
	}

	err := f.secureIn(fsutil.CachePath("")) // first, because the temporary folder is often in memory
	if err == nil || errors.Is(err, ErrStale) {
		return err
	}
	return f.secureIn(os.TempDir())
}

func (f *File) secureIn(folder string) error {
	private, err := fsutil.CreateNameless(folder)
	if err != nil {
		return err
	}
	if err := f.copyRest(private); err != nil {
		return errors.Join(err, private.Close())
	}

	f.private.Store(private)
	return nil
}

// CatchUp adds to the copy from Secure what a recorder has appended since. If that fails for lack of room, the original takes the
// place of the copy again.
func (f *File) CatchUp() {
	private := f.private.Load()
	if !f.mayGrow || private == nil {
		return
	}

	f.securing.Lock()
	defer f.securing.Unlock()
	if err := f.copyRest(private); err != nil && !errors.Is(err, ErrStale) {
		f.private.Store(nil) // others may still read it, so the garbage collector closes it
	}
}

// copyRest appends the bytes that a copy lacks. It fails with ErrStale, and appends nothing, if the original is overwritten.
func (f *File) copyRest(private *os.File) error {
	size, err := private.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	if _, err := f.handle.Seek(size, io.SeekStart); err != nil { // no reader uses the position
		return err
	}
	if !f.isOriginal(size) {
		return ErrStale
	}

	n, err := io.Copy(private, f.handle) // unlike a loop over ReadAt, this lets the file system share the blocks
	if err != nil {
		return err
	}
	if size+n < f.size || !f.isOriginal(size+n) {
		return cmp.Or(private.Truncate(size), ErrStale)
	}
	return nil
}

// isOriginal reports whether the opened file still has the recording, with some size at least.
func (f *File) isOriginal(size int64) bool {
	header, err := frames.NewReader(io.NewSectionReader(f.handle, 0, math.MaxInt64)).Header()
	if err != nil || headerText(header) != headerText(f.header) {
		return false
	}

	info, err := f.handle.Stat()
	return err == nil && info.Size() >= size
}
