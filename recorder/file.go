package recorder

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"sync"
	"syscall"
	"time"

	"raftscope/internal/base/fsutil"
	"raftscope/recorder/strip"
	"raftscope/recorder/strip/clip"
	"raftscope/recorder/wire"
	"raftscope/sm"
)

// FlushAfter is how long, in real time, an event may wait for its frame to fill.
// Events are in the file after at most 250 ms, including the time to write the
// frame.
const FlushAfter = 200 * time.Millisecond

var (
	// ErrClosed: the file is already closed.
	ErrClosed = errors.New("the recording is closed")
	// ErrFull: a recording has at most wire.FramesMax frames.
	ErrFull = errors.New("the recording is full")
)

// FileOptions configure a recording.
type FileOptions struct {
	Header  Header  // a zero Start means now; Payload is ignored, unless Copy is set
	Payload Payload // how much user data is kept
	// Force replaces an existing file, and allows special files like devices.
	// Without it, Create refuses both. The old file is gone at once: to keep it until the
	// new one is complete, record under another name and rename. A symbolic link is followed.
	Force bool
	// Plain leaves out the compression. Readers refuse a file with much more content than its size suggests. Only a run
	// that repeats itself exactly can be like that, such as an imported trace that a program made up.
	Plain bool
	// Copy says that the events come from another recording, whose payload may already be cut. Then events do not wait
	// for FlushAfter but for a full frame, so the same events give the same bytes. See also CloseAs.
	Copy bool
	// Failed is called once, with the reason, when recording stops early. Close
	// then returns no error. Failed must not call the File's methods.
	Failed func(error)
}

// File writes a recording. Its methods may be called from any goroutine. It is an
// sm.Sink that never disturbs the run: after the first error, Take still accepts
// events but drops them. The part written before stays readable.
type File struct {
	opt FileOptions

	mu       sync.Mutex
	file     fileOutput
	enc      *Encoder
	strip    *strip.Stripper // nil: payload is kept
	timer    *time.Timer     // calls Flush; runs while events are pending
	index    []wire.IndexEntry
	start    int64 // offset of the first frame
	size     int64
	checksum uint32 // of all these bytes
	sum      wire.Summary
	written  uint64     // events
	chain    wire.Chain // of their frames
	err      error
	closed   bool
}

// fileOutput is the part of os.File that File uses.
type fileOutput interface {
	io.WriteCloser
	Sync() error
	Truncate(size int64) error
}

// Create creates the file, readable only by its owner, and writes the header. If
// the file exists and opt.Force is not set, it fails with fs.ErrExist.
func Create(path string, opt FileOptions) (*File, error) {
	file, err := create(path, opt.Force)
	if err != nil {
		return nil, fmt.Errorf("create recording: %w", err)
	}
	release, _ := fsutil.Claim(file) // only a device can be taken, and several writers may share that
	info, err := file.Stat()
	claimed := &ownFile{File: file, release: release, isDevice: err == nil && !info.Mode().IsRegular()}
	f, err := newFile(claimed, opt)
	if err != nil {
		err = errors.Join(err, claimed.Close())
		if info, e := os.Lstat(path); e == nil && info.Mode().IsRegular() {
			err = errors.Join(err, os.Remove(path)) // it is empty
		}
		return nil, fmt.Errorf("create recording %s: %w", path, err)
	}
	return f, nil
}

// create opens a new file. It removes an existing one instead of emptying it, so
// that current readers can continue, and its permissions are not inherited.
func create(path string, force bool) (*os.File, error) {
	if force {
		if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
			return os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
		}

		target, err := fsutil.FollowLink(path)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if err := fsutil.Remove(target); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		path = target
	}
	file, err := os.OpenFile(path, os.O_RDWR|os.O_APPEND|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: %w", path, whyNotCreated(path, err))
	}
	return file, err
}

// whyNotCreated returns the cause of an error from creating a file, without the file's name.
func whyNotCreated(path string, err error) error { return fsutil.WhyNotCreated(path, err) }

func newFile(file fileOutput, opt FileOptions) (*File, error) {
	f := &File{opt: opt, file: file}
	f.enc = NewPackingEncoder(frameWriter{f})
	f.enc.plain = opt.Plain
	h := opt.Header
	if h.Start.IsZero() {
		h.Start = time.Now().UTC()
	}
	if !opt.Copy {
		h.Payload = ""
	}
	if opt.Payload.limited {
		h.Payload = opt.Payload.String()
		f.strip = strip.New(clip.Limit(opt.Payload.bytes))
	}
	f.sum.Seed = h.Seed
	if err := f.enc.WriteHeader(h); err != nil {
		return nil, err
	}
	f.start = f.size
	f.timer = time.AfterFunc(FlushAfter, f.onTimer)
	f.timer.Stop()
	return f, nil
}

// frameWriter writes the header and the frames to the file, and adds the frames
// to the index. Each Write is a whole frame.
type frameWriter struct{ f *File }

func (w frameWriter) Write(b []byte) (int, error) {
	n, err := w.f.file.Write(b)
	if err == nil && n < len(b) {
		err = io.ErrShortWrite
	}
	if err != nil {
		// A torn frame would look like one that is still being written.
		w.f.file.Truncate(w.f.size)
		return n, err
	}
	w.f.noteWritten(b)
	if w.f.start == 0 {
		return n, nil // the header
	}
	h, err := wire.ParseFrameHeader(b)
	if err != nil {
		return n, err
	}
	if h.Kind == wire.FrameEvents {
		w.f.written += uint64(h.Count)
		w.f.chain.Add(b)
	}
	w.f.index = append(w.f.index, wire.EntryOf(h))
	if len(w.f.index) >= wire.FramesMax {
		return n, ErrFull
	}
	return n, nil
}

// WriteKinds records kinds. Later events may refer to them. It only fails with
// ErrClosed.
func (f *File) WriteKinds(kinds []sm.KindSpec) error {
	return f.with(func() error {
		if err := f.enc.Flush(); err != nil {
			return err
		}
		return f.enc.WriteKinds(kinds)
	})
}

// Take implements sm.Sink. It only fails with ErrClosed.
func (f *File) Take(events []sm.Event) error {
	return f.with(func() error {
		waiting := f.enc.Pending() > 0
		if f.strip != nil {
			events = f.strip.Strip(events)
		}
		if err := f.take(events); err != nil {
			return err
		}
		if !waiting && f.enc.Pending() > 0 && !f.opt.Copy {
			f.timer.Reset(FlushAfter)
		}
		return nil
	})
}

func (f *File) take(events []sm.Event) error {
	for i := range events {
		f.count(&events[i])
		if err := f.enc.Add(&events[i]); err != nil {
			return err
		}
	}
	return nil
}

func (f *File) count(e *sm.Event) {
	s := &f.sum
	s.Digest.Add(e)
	s.Events, s.Last = e.Seq, e.At
	switch e.Type {
	case sm.Born:
		s.Machines++
	case sm.Linked:
		s.Links++
	case sm.Attributed:
		s.Attributes++
	case sm.Violation:
		s.Violations++
	}
}

// SetPlain changes FileOptions.Plain for the frames from now on.
func (f *File) SetPlain(plain bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.enc.plain = plain
}

// SetEnd says when the run ended. That can be long after its last event, because an operation that hangs makes none. Call it
// before Close, which stores the time.
func (f *File) SetEnd(at sm.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.sum.End = at
}

// Size returns how many bytes are written, without the pending events.
func (f *File) Size() int64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.size
}

// Flush writes the pending events. It only fails with ErrClosed.
func (f *File) Flush() error { return f.with(f.enc.Flush) }

func (f *File) onTimer() { f.Flush() }

// with runs do under the lock, unless recording has stopped. An error stops it.
func (f *File) with(do func() error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.closed {
		return ErrClosed
	}
	if f.err == nil {
		f.stop(do())
	}
	return nil
}

// stop keeps and reports the first error.
func (f *File) stop(err error) {
	if err == nil || f.err != nil {
		return
	}
	f.err = fmt.Errorf("recording stopped after %d events: %w", f.written, err)
	if f.opt.Failed != nil {
		f.opt.Failed(f.err)
	}
}

// Err returns why recording stopped early, or nil.
func (f *File) Err() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.err
}

// Close writes the pending events, the index and the end frame, and closes the
// file. After an error, the end frame is missing. Readers still find all frames,
// and say that the recording is incomplete. Close returns why recording stopped,
// unless FileOptions.Failed was called.
func (f *File) Close() error { return f.close(f.finish) }

// Ending says how a recording ends.
type Ending struct {
	Complete bool      // it has an end frame, which keeps Digest and Lost
	Digest   sm.Digest // of the original, before any event was lost. Zero means that of the copy
	Lost     uint64    // how many events are missing after the last one
	Damaged  bool      // the original is, so readers must take the copy for damaged too
}

// CloseAs is Close for a copy, which ends as its original does.
func (f *File) CloseAs(e Ending) error {
	return f.close(func() error {
		if err := f.endAs(e); err != nil || !e.Damaged {
			return err
		}
		if _, err := f.file.Write([]byte(wire.DamageMark)); err != nil {
			return err
		}
		return f.sync()
	})
}

func (f *File) endAs(e Ending) error {
	if !e.Complete {
		return cmp.Or(f.enc.Flush(), f.sync())
	}
	if f.sum.Events += e.Lost; e.Digest != 0 && f.strip == nil { // the original's would let a reader test guesses
		f.sum.Digest = e.Digest
	}
	return f.finish()
}

func (f *File) close(finish func() error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.closed {
		return ErrClosed
	}
	f.closed = true
	f.timer.Stop()
	if f.err == nil && f.strip != nil {
		f.stop(f.take(f.strip.Rest()))
	}
	if f.err == nil {
		f.stop(finish())
	}
	if err := f.file.Close(); err != nil {
		f.stop(fmt.Errorf("close: %w", err))
	}
	if f.opt.Failed != nil {
		return nil
	}
	return f.err
}

func (f *File) finish() error {
	if err := f.enc.Flush(); err != nil {
		return err
	}
	tail, err := wire.Footer(f.start, f.index, f.sum)
	if err != nil {
		return err
	}
	if _, err := f.file.Write(tail); err != nil {
		f.file.Truncate(f.size)
		return fmt.Errorf("write index: %w", err)
	}
	f.noteWritten(tail)
	return f.sync()
}

func (f *File) sync() error {
	// Devices cannot be synced and return EINVAL.
	if err := f.file.Sync(); err != nil && !errors.Is(err, syscall.EINVAL) {
		return fmt.Errorf("sync: %w", err)
	}
	return nil
}

// Attach writes a frame from wire.NewFrame that is not part of the run, after the events so far. It only fails if the recording is closed.
func (f *File) Attach(frame []byte) error {
	return f.with(func() error { return cmp.Or(f.enc.Flush(), f.enc.writeFrame(frame, "notes")) })
}
