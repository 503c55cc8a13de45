package frames

import (
	"fmt"
	"io"
	"os"

	"raftscope/recorder/wire"
	"raftscope/sm"
)

// File reads a recording, even while another process writes it. It keeps a list of all frames in
// memory, but the content of only one. It is not safe for concurrent use.
type File struct {
	src       byteSource
	file      *os.File // behind src
	size      int64    // of src, when it was last checked
	header    wire.Header
	headerSum uint32  // tells another recording in the same file from this one
	start     int64   // offset of the first frame
	runEnd    sm.Time // see End

	frameDirectory
	hints []int64          // offsets of frames in a wrong index, in order
	bad   map[int64]Damage // damaged payloads, by offset of the frame

	dec frameDecoder
	buf []byte // one stored payload
}

// frameDirectory is what a File knows about its frames.
type frameDirectory struct {
	attached wire.Attachments
	kinds    []frameInfo
	events   []frameInfo  // by sequence number, without overlaps
	walked   bool         // the list comes from the frames themselves, not from the index
	end      int64        // offset after the last complete frame
	complete bool         // there is an end frame
	summary  wire.Summary // of the end frame

	report damageReport // all damage before end
	tail   *Damage      // the bytes after end; they may still become a frame
}

// frameInfo describes a frame, as the index or its header does.
type frameInfo = wire.Located

func open(src byteSource) (*File, error) {
	f := &File{src: src, bad: make(map[int64]Damage)}
	var err error
	if f.size, err = src.length(); err != nil {
		return nil, err
	}
	if err := f.readHeader(); err != nil {
		return nil, err
	}
	return f, f.openIndex()
}

func (f *File) readHeader() error {
	if f.size == 0 {
		return fmt.Errorf("%w: it is empty", ErrNotRecording)
	}
	r := NewReader(io.NewSectionReader(f.src, 0, min(f.size, wire.HeaderFixedLen+wire.HeaderBodyMax+4)))
	h, err := r.Header()
	if err != nil {
		return err
	}
	f.header, f.start = h, r.in.offset
	f.headerSum, err = f.sumHeader()
	return err
}

// sumHeader returns the checksum of the header, which has the start time of the run. It leaves out
// the header's own checksum: the sum over both is the same for all headers.
func (f *File) sumHeader() (uint32, error) {
	b := make([]byte, f.start-4)
	err := f.readAt(b, 0)
	return wire.Checksum(b), err
}

// Close closes the file.
func (f *File) Close() error { return f.src.Close() }

// Header returns the header of the recording. Its strings are cleaned.
func (f *File) Header() wire.Header { return f.header }

// Complete reports whether the recording has its end frame, so its writer has closed it. It may
// still be damaged.
func (f *File) Complete() bool { return f.complete }

// Digest returns the digest of the run from the end frame, and whether there is one. It covers the
// events before the recorder removed any payload.
func (f *File) Digest() (sm.Digest, bool) { return f.summary.Digest, f.complete }

// End returns when the run ended, which can be long after its last event. It is 0 if the recording does not say.
func (f *File) End() sm.Time { return f.runEnd }

// Handle returns the open file. Do not close it.
func (f *File) Handle() *os.File { return f.file }

// Attachments lists the frames that are not part of the run.
func (f *File) Attachments() wire.Attachments { return f.attached }

// Size returns the size of the file in bytes, when it was opened or last followed.
func (f *File) Size() int64 { return f.size }

// Frames returns the number of frames with events.
func (f *File) Frames() int { return len(f.events) }

// Last returns the number of the last event, or 0 if there is none. It may be in a damaged frame.
func (f *File) Last() uint64 { return f.nextSeq() - 1 }

// readAt fills b from offset. If the bytes are no longer there, it fails with ErrShrunk.
func (f *File) readAt(b []byte, offset int64) error {
	n, err := f.src.ReadAt(b, offset)
	switch {
	case n == len(b):
		return nil
	case err == io.EOF:
		err = ErrShrunk
	}
	return fmt.Errorf("read at byte %d: %w", offset+int64(n), err)
}

// headerAt reads the frame header at offset. If it is invalid, the error is a *wire.Bad.
func (f *File) headerAt(offset int64) (wire.FrameHeader, error) {
	var b [wire.FrameHeaderLen]byte
	if err := f.readAt(b[:], offset); err != nil {
		return wire.FrameHeader{}, err
	}
	return wire.ParseFrameHeader(b[:])
}

// payloadAt reads the payload of the frame at offset. It is valid until the next call.
func (f *File) payloadAt(offset int64, h wire.FrameHeader) ([]byte, error) {
	n := int(h.Length)
	if cap(f.buf) < n {
		f.buf = make([]byte, n)
	}
	b := f.buf[:n]
	if cap(f.buf) > keptMax {
		f.buf = nil
	}
	return b, f.readAt(b, offset+wire.FrameHeaderLen)
}

// intactPayloadAt is payloadAt, but fails with a *Damage if the checksum differs.
func (f *File) intactPayloadAt(offset int64, h wire.FrameHeader) ([]byte, error) {
	payload, err := f.payloadAt(offset, h)
	if err != nil {
		return nil, err
	}
	return payload, checkPayload(h, payload, offset)
}

// Follow looks for frames that were written since the last call. An incomplete frame at the end is
// not damage: a later call may find the rest. Follow fails with ErrShrunk if frames were cut off,
// and with ErrReplaced if this is no longer the same recording.
func (f *File) Follow() error {
	// The old file may grow until it is replaced, so its size is only final if it is read afterwards.
	moved := f.src.moved()
	size, err := f.src.length()
	switch {
	case err != nil:
		return err
	case size < f.end:
		return ErrShrunk
	case size == f.size:
		return moved
	}
	sum, err := f.sumHeader()
	if err != nil {
		return err
	}
	if sum != f.headerSum {
		return fmt.Errorf("%w: the file now has another recording", ErrReplaced)
	}
	f.size = size
	found, err := f.walkOn()
	for _, info := range found {
		f.add(info)
	}
	return err
}
