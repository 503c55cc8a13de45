package save

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"sync"

	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// File is what a recording had besides its events when it was opened.
type File struct {
	Path          string
	Header        recorder.Header
	Investigation Investigation // without journals and events, until ReadBranches
	Unreadable    error         // why the investigation is missing or outdated, or nil

	held     *window.File
	info     fs.FileInfo
	ending   recorder.Ending
	last     uint64 // number of the last event
	damaged  bool   // as far as that shows without reading the events
	attached []wire.Located

	securing sync.Once
	secure   bool
}

var (
	errDamaged           = errors.New("the recording is damaged")
	errDamagedAttachment = errors.New("they are damaged")
)

// Open reads the investigation in a recording, and holds that open until Close. It fails like frames.OpenFile.
func Open(path string) (*File, error) {
	held, err := window.OpenFile(path)
	if err != nil {
		return nil, err
	}

	f, err := Of(held)
	if err != nil {
		held.Close()
	}
	return f, err
}

// Close closes the recording. Its branches have no events then.
func (f *File) Close() error { return f.held.Close() }

// Of is Open for a recording that is open already.
func Of(held *window.File) (*File, error) {
	info, err := held.Stat()
	if err != nil {
		return nil, err
	}
	rec, err := held.Frames()
	if err != nil {
		return nil, err
	}

	f := &File{
		Path: held.Path(), Header: rec.Header(),
		held: held, info: info, last: rec.Last(), damaged: rec.Damaged() > 0, attached: rec.Attachments().Investigation,
	}
	f.ending.Digest, f.ending.Complete = rec.Digest()
	if err := f.readInvestigation(); err != nil {
		f.Unreadable = fmt.Errorf("cannot read its notes and branches: %w", err)
	}
	return f, nil
}

// supersededTried is how many earlier investigation frames may stand in for a damaged one. A kept run has thousands.
const supersededTried = 8

// readInvestigation takes the newest investigation frame that is intact. It fails unless that is the last one.
func (f *File) readInvestigation() error {
	if len(f.attached) == 0 {
		return nil
	}

	r := f.reader()
	all := f.framesOf(wire.FrameInvestigation)
	slices.Reverse(all)
	for age, frame := range all[:min(len(all), 1+supersededTried)] {
		payload, err := r.payload(frame)
		if err != nil {
			continue
		}

		f.Investigation, err = parseInvestigation(frame.Count, payload)
		if err == nil && age > 0 {
			return errors.New("the newest ones are damaged")
		}
		return err
	}
	return errDamagedAttachment
}

// framesOf returns the attached frames of a kind.
func (f *File) framesOf(kind wire.FrameKind) []wire.Located {
	return slices.DeleteFunc(slices.Clone(f.attached), func(frame wire.Located) bool { return frame.Kind != kind })
}

// Damage returns the damaged frames of the investigation, which a reader of the events does not look at.
func (f *File) Damage() (all []frames.Damage) {
	r := f.reader()
	for _, frame := range f.attached {
		if _, err := r.payload(frame); err != nil {
			all = append(all, frames.Damage{Offset: frame.Offset, What: contentsOf(frame) + " cannot be read", Expected: "an intact frame"})
		}
	}
	return all
}

func contentsOf(frame wire.Located) string {
	switch frame.Kind {
	case wire.FrameJournal:
		return fmt.Sprintf("the commands of branch %d", frame.Count)
	case wire.FrameBranch:
		return fmt.Sprintf("events of branch %d", frame.Count)
	}
	return "the notes and the list of branches"
}

// Complete reports whether the recording was closed.
func (f *File) Complete() bool { return f.ending.Complete }

// IsEmbedded reports whether the run begins with the command that starts the embedded cluster. That of real servers never does,
// however it was recorded or imported.
func (f *File) IsEmbedded(ctx context.Context) (is bool) {
	err := f.held.Events(ctx, 0, func(events []sm.Event) error {
		if len(events) == 0 {
			return nil
		}
		is = events[0].Type == sm.Command && grammar.ClassOf(events[0].Text) == grammar.SetupClass
		return window.ErrEnough
	})
	return err == nil && is
}

// Intact reports whether the file has no damage. It reads all of the file.
func (f *File) Intact() bool { return !f.damaged && f.held.Intact() }

// Secure is that of window.File. It reports whether there is a copy now, without damage. A cut is no damage.
func (f *File) Secure() bool {
	f.securing.Do(func() {
		now, err := f.held.Stat()
		if err != nil {
			return
		}

		isUnchanged := now.Size() == f.info.Size() && now.ModTime().Equal(f.info.ModTime())
		f.secure = isUnchanged && f.held.Secure() == nil && f.held.Intact()
	})
	return f.secure
}

// CopyPrivately is Secure for a file that may be damaged or still grow. It reads no frames, and gives no guarantee.
func (f *File) CopyPrivately() { f.held.Secure() }

// CatchUp is that of window.File.
func (f *File) CatchUp() { f.held.CatchUp() }

// Sum is that of window.File.
func (f *File) Sum() (uint64, error) { return f.held.Sum() }

// Last returns the number of the last event of the recorded branch.
func (f *File) Last() uint64 { return f.last }

// Is reports whether a path leads to the file.
func (f *File) Is(path string) bool {
	ours, _ := os.Stat(f.Path)
	other, _ := os.Stat(path)
	return os.SameFile(ours, other) // false for nil
}

// Stat returns the state of the file when it was opened.
func (f *File) Stat() fs.FileInfo { return f.info }

// endingOf returns how a copy of its events up to a view ends. A copy of a part must not look complete.
func (f *File) endingOf(v replay.View) recorder.Ending {
	if v.Seq() != f.last || f.damaged {
		return recorder.Ending{}
	}
	return f.ending
}

// attachedReader reads the attached frames of a file.
type attachedReader struct {
	io.ReaderAt
	unpacker wire.Unpacker
}

func (f *File) reader() *attachedReader { return &attachedReader{ReaderAt: f.held} }

// payload returns the uncompressed contents of a frame, which are valid until the next call.
func (r *attachedReader) payload(at wire.Located) ([]byte, error) {
	h, frame, err := readFrame(io.NewSectionReader(r, at.Offset, int64(at.Length)))
	if err != nil || wire.EntryOf(h) != at.IndexEntry {
		return nil, errDamaged
	}
	return r.unpacker.Unpack(h, frame[wire.FrameHeaderLen:])
}

// readFrame returns the next frame as it is stored, and checks its checksums.
func readFrame(r io.Reader) (h wire.FrameHeader, frame []byte, err error) {
	frame = make([]byte, wire.FrameHeaderLen)
	if _, err := io.ReadFull(r, frame); err != nil {
		return h, nil, err
	}
	if h, err = wire.ParseFrameHeader(frame); err != nil {
		return h, nil, errDamaged
	}
	frame = append(frame, make([]byte, h.Length)...)
	if _, err := io.ReadFull(r, frame[wire.FrameHeaderLen:]); err != nil {
		return h, nil, err
	}
	if wire.Checksum(frame[wire.FrameHeaderLen:]) != h.PayloadCRC {
		return h, nil, errDamaged
	}
	return h, frame, nil
}
