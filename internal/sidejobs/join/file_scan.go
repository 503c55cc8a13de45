package join

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/base/human"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
)

// Limits for hostile files.
const (
	// searchMax is how many bytes a scan reads in vain after damage. A sparse file may have a terabyte of zeros.
	searchMax  = 64 << 20
	searchStep = 16 << 10

	// The lives may need roomMin bytes to know their peers, and roomPerByte more for each byte in the files.
	roomMin     = 8 << 20
	roomPerByte = 64

	batchesMax = 1 << 22
	livesMax   = 1 << 12
)

// addFile adds the file at path to the run, unless it has that file already.
func (r *Run) addFile(path string) error {
	f, err := r.openFile(path)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(r.files, func(other *recordingFile) bool { return os.SameFile(f.info, other.info) }) {
		r.reader.release(f)
		return nil
	}
	r.files = append(r.files, f)
	r.total += 3 * f.info.Size()
	return nil
}

func (r *Run) openFile(path string) (*recordingFile, error) {
	f := &recordingFile{path: path, name: r.nameOf(path)}
	open, err := r.reader.use(f)
	if err == nil {
		err = checkMagic(open)
	}
	if err != nil {
		r.reader.release(f)
		return nil, f.fail(err)
	}
	return f, nil
}

// scan adds the batches in the first size bytes of f to their lives. It continues where the last scan of f ended. Bytes after the
// last intact frame are not damage: the server was killed, or it still writes.
func (r *Run) scan(ctx context.Context, f *recordingFile, size int64) error {
	budget := int64(searchMax)
	var last scannedBatch
	for at := f.scanned; at < size && budget > 0; {
		if err := ctx.Err(); err != nil {
			return err
		}
		h, length, err := r.scanAt(f, at, size, &last)
		if isBad(err) {
			// The header of a torn frame is intact, but the next frame begins inside of its payload.
			budget -= int64(max(h.Length, h.Unpacked))
			at, err = r.search(f, at+1, size, &budget)
		}
		if err != nil {
			return f.fail(err)
		}
		if length > 0 {
			if at > f.scanned {
				f.damage(f.scanned)
			}
			r.advance(at + length - f.scanned)
			at += length
			f.scanned = at
		}
	}
	return nil
}

// scannedBatch is the batch that a scan has found last.
type scannedBatch struct {
	life *serverLife
	batchInfo
}

// skim returns the header of the frame at an offset if it continues a batch, and another frame follows it. Then it is of the same
// life and not torn, so the scan need not unpack it. Most batches of a long recording are never needed.
func (r *Run) skim(f *recordingFile, at, size int64, last *scannedBatch) (h wire.FrameHeader, ok bool) {
	h, err := r.reader.header(f, at)
	continues := last.life != nil && h.Kind == wire.FrameCalls && h.First == last.number+1 && time.Duration(h.From) == last.until
	next := at + wire.FrameHeaderLen + int64(h.Length)
	if err != nil || !continues || h.To < h.From || next >= size {
		return h, false
	}
	following, err := r.reader.header(f, next)
	return h, err == nil && following.First == h.First+1 && next+wire.FrameHeaderLen+int64(following.Length) < size
}

// hasMagicAt reports whether a recording begins at an offset.
func (r *Run) hasMagicAt(f *recordingFile, at int64) bool {
	b, _ := r.reader.bytes(f, at, len(calls.Magic))
	return string(b) == calls.Magic
}

// scanAt takes the frame or the magic at an offset, and returns its length.
func (r *Run) scanAt(f *recordingFile, at, size int64, last *scannedBatch) (h wire.FrameHeader, length int64, err error) {
	var payload []byte
	h, skimmed := r.skim(f, at, size, last)
	if !skimmed {
		h, payload, err = r.reader.frame(f, at)
	}
	if isBad(err) && r.hasMagicAt(f, at) {
		return h, int64(len(calls.Magic)), nil
	}
	if err != nil {
		return h, 0, err
	}
	length = wire.FrameHeaderLen + int64(h.Length)
	r.room += roomPerByte * length
	if r.unpackable += calls.RatioMax*length - int64(h.Unpacked); r.unpackable < 0 {
		return h, 0, fmt.Errorf("%w: it unpacks to more than %d times its size", frames.ErrTooLarge, calls.RatioMax)
	}
	if h.Kind != wire.FrameCalls { // a later version may add other frames
		return h, length, nil
	}
	e := batchInfo{file: f, offset: at, length: uint32(length), sum: h.PayloadCRC, number: h.First, at: time.Duration(h.From), until: time.Duration(h.To), skimmed: true}
	if !skimmed {
		b, err := calls.DecodeHead(h, payload, human.Clean)
		if err != nil {
			return h, 0, err
		}
		e.describe(b)
		if last.life, err = r.lifeFor(b); err != nil {
			return h, 0, err
		}
	}
	last.batchInfo = e
	return h, length, r.addBatch(last.life, e)
}

// search returns the offset of the next magic of a frame, or size.
func (r *Run) search(f *recordingFile, at, size int64, budget *int64) (int64, error) {
	for at < size && *budget > 0 {
		b, err := r.reader.bytes(f, at, searchStep)
		if err != nil || len(b) < wire.FrameHeaderLen {
			return size, err
		}
		if i := bytes.Index(b, []byte(wire.FrameMagic)); i >= 0 {
			*budget -= int64(max(i, 1<<10))
			return at + int64(i), nil
		}
		*budget -= searchStep
		at += int64(len(b) - len(wire.FrameMagic) + 1)
	}
	return size, nil
}
