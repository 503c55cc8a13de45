package save

import (
	"errors"
	"fmt"
	"io"
	"os"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/wire"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/frames"
)

// File is what a recording had besides its events when it was opened. It holds no open file.
type File struct {
	Path          string
	Header        recorder.Header
	Investigation Investigation // without journals, until ReadJournals
	Unreadable    error         // why the investigation is missing, or nil

	ending  recorder.Ending
	last    uint64 // number of the last event
	damaged bool
	offsets []int64 // of the attached frames
}

// Open reads the investigation in a recording. It fails like frames.OpenFile.
func Open(path string) (*File, error) {
	rec, err := frames.OpenFile(path)
	if err != nil {
		return nil, err
	}
	defer rec.Close()
	f := &File{Path: path, Header: rec.Header(), last: rec.Last(), damaged: rec.Damaged() > 0, offsets: wire.Attached(rec)}
	f.ending.Digest, f.ending.Complete = rec.Digest()
	newest := f.offsets[max(0, len(f.offsets)-1):] // it follows the journals
	err = f.each(wire.FrameInvestigation, newest, func(version uint32, payload []byte) (err error) {
		f.Investigation, err = parseInvestigation(version, payload)
		return err
	})
	if err != nil {
		f.Unreadable = fmt.Errorf("cannot read its notes and branches: %w", err)
	}
	return f, nil
}

// ReadJournals adds the commands of the other branches to the investigation.
func (f *File) ReadJournals() error {
	all, total := f.Investigation.Branches, 0
	return f.each(wire.FrameJournal, f.offsets, func(branch uint32, part []byte) error {
		if total += len(part); total > journalBytesMax {
			return errLongJournals
		}
		if i := f.Investigation.index(int(branch)); i >= 0 {
			all[i].Journal = append(all[i].Journal, part...)
		}
		return nil
	})
}

// each calls do with the frames of one kind among those at some offsets.
func (f *File) each(kind wire.FrameKind, offsets []int64, do func(count uint32, payload []byte) error) error {
	file, info, err := fsutil.OpenRegular(f.Path)
	if err != nil {
		return err
	}
	defer file.Close()
	var unpacker wire.Unpacker
	for _, at := range offsets {
		h, frame, err := readFrame(io.NewSectionReader(file, at, info.Size()-at))
		if err != nil {
			return errDamagedAttachment
		}
		if h.Kind != kind {
			continue
		}
		payload, err := unpacker.Unpack(h, frame[wire.FrameHeaderLen:])
		if err == nil {
			err = do(h.Count, payload)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

var errDamaged = errors.New("the recording is damaged")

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

// Is reports whether a path leads to the file.
func (f *File) Is(path string) bool {
	ours, _ := os.Stat(f.Path)
	other, _ := os.Stat(path)
	return os.SameFile(ours, other) // false for nil
}

// endingOf returns how a copy of its events up to a view ends. A copy of a part must not look complete.
func (f *File) endingOf(v replay.View) recorder.Ending {
	if v.Seq() != f.last || f.damaged {
		return recorder.Ending{}
	}
	return f.ending
}
