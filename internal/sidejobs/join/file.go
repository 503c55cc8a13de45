package join

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"raftscope/engine/record/calls"
	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
)

// recordingFile is one of the files of a run.
type recordingFile struct {
	path string
	name string      // see Options.Name
	info fs.FileInfo // identifies it, even if it is renamed
	open *os.File    // nil while it is closed

	scanned int64 // the offset after the last intact frame
	batches int
	damaged int   // how many places
	first   int64 // the offset of the first damage
}

func (f *recordingFile) damage(offset int64) {
	if f.damaged++; f.damaged == 1 {
		f.first = offset
	}
}

// find returns where the file is now. A server renames its file when it rotates it.
func (f *recordingFile) find() string {
	if info, err := os.Stat(f.path); f.info == nil || err == nil && os.SameFile(info, f.info) {
		return f.path
	}
	entries, _ := os.ReadDir(filepath.Dir(f.path)) // the caller fails when it opens the file
	for _, e := range entries {
		if info, err := e.Info(); err == nil && os.SameFile(info, f.info) {
			return filepath.Join(filepath.Dir(f.path), e.Name())
		}
	}
	return f.path
}

func (f *recordingFile) stat() (fs.FileInfo, error) {
	if f.open != nil {
		return f.open.Stat()
	}
	info, err := os.Stat(f.find())
	if err == nil && !os.SameFile(info, f.info) {
		err = frames.ErrReplaced
	}
	return info, err
}

// fail returns err with the file's path.
func (f *recordingFile) fail(err error) error {
	return fmt.Errorf("open recording %s: %w", f.name, fsutil.Reason(err))
}

var errRun = errors.New("this is the recording of a run, expected that of a server. Open it alone")

func checkMagic(f *os.File) error {
	b := make([]byte, len(calls.Magic))
	n, err := f.ReadAt(b, 0)
	switch {
	case string(b[:n]) == calls.Magic:
		return nil
	case err != nil && err != io.EOF:
		return err
	case n == 0:
		return fmt.Errorf("%w: it is empty", frames.ErrNotRecording)
	case string(b[:len(wire.Magic)]) == wire.Magic && n == len(b):
		return errRun
	}
	return frames.ErrNotRecording
}

// openMax is how many files are open at once.
const openMax = 64

// frameReader reads frames from any number of files.
type frameReader struct {
	open     []*recordingFile // the one that was used last is at the end
	buf      []byte
	unpacker wire.Unpacker
}

// use returns f as an open file. It is valid until the next call.
func (r *frameReader) use(f *recordingFile) (*os.File, error) {
	if i := slices.Index(r.open, f); i >= 0 {
		r.open = append(slices.Delete(r.open, i, i+1), f)
		return f.open, nil
	}
	open, info, err := fsutil.OpenRegular(f.find())
	if err == fsutil.ErrIrregular {
		err = errors.New("not a regular file") // in the words of frames.OpenFile
	}
	if err != nil {
		return nil, err
	}
	if f.info == nil {
		f.info = info
	} else if !os.SameFile(f.info, info) {
		return nil, errors.Join(frames.ErrReplaced, open.Close())
	}
	if len(r.open) == openMax {
		r.release(r.open[0])
	}
	f.open, r.open = open, append(r.open, f)
	return open, nil
}

func (r *frameReader) release(f *recordingFile) {
	if i := slices.Index(r.open, f); i >= 0 {
		_ = f.open.Close() // it was only read
		f.open, r.open = nil, slices.Delete(r.open, i, i+1)
	}
}

func (r *frameReader) close() {
	for len(r.open) > 0 {
		r.release(r.open[0])
	}
}

// bytes returns up to n bytes of f, fewer at its end. They are valid until the next call.
func (r *frameReader) bytes(f *recordingFile, offset int64, n int) ([]byte, error) {
	open, err := r.use(f)
	if err != nil {
		return nil, err
	}
	r.buf = slices.Grow(r.buf[:0], n)[:n]
	if n, err = open.ReadAt(r.buf, offset); err == io.EOF {
		err = nil
	}
	return r.buf[:n], err
}

// header returns the header of the frame at an offset. It fails with a *wire.Bad if there is no intact one.
func (r *frameReader) header(f *recordingFile, offset int64) (h wire.FrameHeader, err error) {
	b, err := r.bytes(f, offset, wire.FrameHeaderLen)
	if err != nil {
		return h, err
	}
	if h, err = wire.ParseFrameHeader(b); err != nil {
		return wire.FrameHeader{}, err
	}
	if max(h.Length, h.Unpacked) > calls.BatchMax {
		return wire.FrameHeader{}, &wire.Bad{What: "batch too long", Want: "at most 4 MiB"}
	}
	return h, nil
}

// frame returns the frame at an offset, with its payload unpacked. It fails with a *wire.Bad if there is no intact frame.
func (r *frameReader) frame(f *recordingFile, offset int64) (h wire.FrameHeader, payload []byte, err error) {
	if h, err = r.header(f, offset); err != nil {
		return h, nil, err
	}
	b, err := r.bytes(f, offset+wire.FrameHeaderLen, int(h.Length))
	if err != nil {
		return h, nil, err
	}
	if len(b) < int(h.Length) || wire.Checksum(b) != h.PayloadCRC {
		return h, nil, &wire.Bad{What: "checksum of the payload differs", Want: "its CRC-32C"}
	}
	payload, err = r.unpacker.Unpack(h, b)
	return h, payload, err
}

// batch reads a batch that a scan has found. It fails with a *wire.Bad if its records are damaged.
func (r *frameReader) batch(e *batchInfo) (*calls.Batch, error) {
	h, payload, err := r.frame(e.file, e.offset)
	if isBad(err) && e.skimmed && h.PayloadCRC == e.sum {
		return nil, err
	}
	if isBad(err) || err == nil && h.PayloadCRC != e.sum {
		err = frames.ErrReplaced
	}
	if err != nil {
		return nil, e.file.fail(err)
	}
	return calls.Decode(h, payload, human.Clean)
}

func isBad(err error) bool {
	_, bad := errors.AsType[*wire.Bad](err)
	return bad
}
