package window

import (
	"cmp"
	"errors"
	"fmt"
	"hash/fnv"
	"hash/maphash"
	"io"
	"io/fs"
	"math"
	"os"
	"slices"
	"sync"
	"sync/atomic"

	"raftscope/internal/base/fsutil"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
)

// File is a recording that is held open. It stays readable if it is renamed, replaced or deleted, also on Windows. Any goroutine
// may use it.
type File struct {
	handle  *os.File
	header  wire.Header
	size    int64 // when it was opened
	mayGrow bool  // it was not closed by then

	securing sync.Mutex
	private  atomic.Pointer[os.File] // the copy from Secure, or nil
}

// OpenFile opens a recording, but not its run: see [Open] for that. It fails like frames.OpenFile.
func OpenFile(path string) (*File, error) {
	first, err := frames.OpenFile(path)
	if err != nil {
		return nil, err
	}
	return fileOf(first), nil
}

func fileOf(first *frames.File) *File {
	return &File{handle: first.Handle(), header: first.Header(), size: first.Size(), mayGrow: !first.Complete()}
}

// Close closes the file. A long run in it cannot load any more parts then.
func (f *File) Close() error {
	if private := f.private.Load(); private != nil {
		private.Close()
	}
	return f.handle.Close()
}

// contents returns the file to read from.
func (f *File) contents() *os.File { return cmp.Or(f.private.Load(), f.handle) }

var sumSeed = maphash.MakeSeed()

// Sum returns a checksum of all bytes. Another process gets another one.
func (f *File) Sum() (uint64, error) {
	var hash maphash.Hash
	hash.SetSeed(sumSeed)
	_, err := io.Copy(&hash, io.NewSectionReader(f, 0, math.MaxInt64))
	return hash.Sum64(), err
}

// Path returns the name under which the file was opened. That may lead to another file by now.
func (f *File) Path() string { return f.handle.Name() }

// Header returns the header of the recording.
func (f *File) Header() wire.Header { return f.header }

// Stat returns the current state of the file.
func (f *File) Stat() (fs.FileInfo, error) { return f.handle.Stat() }

// ReadAt implements io.ReaderAt.
func (f *File) ReadAt(b []byte, offset int64) (int, error) { return f.contents().ReadAt(b, offset) }

// Frames returns a reader for one goroutine, which needs no closing. It fails with ErrStale if another program has written
// something else into the file, as cp does.
func (f *File) Frames() (*frames.File, error) {
	f.CatchUp()
	r, err := frames.NewFile(f.contents())
	if _, ofSystem := errors.AsType[*fs.PathError](err); ofSystem {
		return nil, err
	}
	if err != nil || headerText(r.Header()) != headerText(f.header) {
		return nil, ErrStale
	}
	return r, nil
}

func headerText(h wire.Header) string {
	return fmt.Sprint(h.Seed, h.Start.UnixNano(), h.Payload, h.Versions)
}

// Fingerprint is the function of that name for an open file.
func (f *File) Fingerprint(verify bool) (sum uint64, intact bool) { return fingerprint(f, verify) }

// Intact reports whether all checksums are right. It reads all of the file.
func (f *File) Intact() bool {
	_, intact := f.Fingerprint(true)
	return intact
}

// Fingerprint identifies the events in a recording, or the calls in that of a server, by the checksums of their frames. It reads
// only the frames' headers, unless verify is set. Then damage changes the sum too, and intact is false. A cut is no damage.
func Fingerprint(path string, verify bool) (sum uint64, intact bool) {
	file, err := fsutil.OpenShared(path)
	if err != nil {
		return 0, false
	}
	defer file.Close()

	return fingerprint(file, verify)
}

func fingerprint(file io.ReaderAt, verify bool) (sum uint64, intact bool) {
	hash, head := fnv.New64a(), make([]byte, wire.FrameHeaderLen)
	var payload []byte
	intact = true
	for at := int64(0); ; {
		if _, err := file.ReadAt(head, at); err != nil {
			return hash.Sum64(), intact && errors.Is(err, io.EOF)
		}
		if skip, err := wire.ParseHeaderLen(head); err == nil || errors.Is(err, wire.ErrServer) { // a server's files can be appended
			at += int64(max(skip, wire.HeaderFixedLen))
			continue
		}
		if mark := head[:len(wire.DamageMark)]; string(mark) == wire.DamageMark { // it was written like this
			hash.Write(mark)
			at += int64(len(mark))
			continue
		}
		h, err := wire.ParseFrameHeader(head)
		if err != nil {
			return hash.Sum64(), false
		}
		if h.Kind == wire.FrameEvents || h.Kind == wire.FrameKinds || h.Kind == wire.FrameCalls {
			hash.Write(head)
		}
		at += wire.FrameHeaderLen
		if verify {
			payload = slices.Grow(payload[:0], int(h.Length))[:h.Length]
			if _, err := file.ReadAt(payload, at); !errors.Is(err, io.EOF) && wire.Checksum(payload) != h.PayloadCRC {
				hash.Write(payload)
				intact = false
			}
		}
		at += int64(h.Length)
	}
}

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
