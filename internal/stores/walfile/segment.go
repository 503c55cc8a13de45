package walfile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math"

	"raftscope/internal/base/fsutil"
)

const (
	runSize = 1 << 20 // bytes after which a new run begins, so that Read finds an entry quickly
	runsMax = 1 << 16 // of one segment. Only damage in very many places leads to more.
)

// entryRun is a sequence of entries in batches with valid checksums.
type entryRun struct {
	segment     string // its file's name
	from, to    int64  // offsets in the file
	first, last uint64 // indexes of the entries that count
}

// segmentScan is what a pass over a segment finds.
type segmentScan struct {
	runs []entryRun
	used int64 // bytes of the entries that count
	end  int64 // the offset after the last valid batch
	bad  int   // batches with a wrong checksum after that
	torn bool  // there is more than zeros after that
}

// pendingBatch is the frames since the last commit frame.
type pendingBatch struct {
	from        int64
	crc         uint32
	first, last uint64 // 0: it has no entries
	used        int64
	foreign     bool // an entry cannot be decoded, or does not follow the one before it
}

// check verifies the batches of a segment.
func (s segmentInfo) check(ctx context.Context, file io.ReaderAt, size int64) (segmentScan, error) {
	var found segmentScan
	size = min(size, math.MaxUint32) // the library's offsets have 32 bits
	table := crc32.MakeTable(crc32.Castagnoli)
	// The header that the file should have. If it has another, its first checksum is wrong.
	header := le.AppendUint64(le.AppendUint64(le.AppendUint64([]byte(Magic+"\x00\x00\x00\x00"), s.BaseIndex), s.ID), s.Codec)
	if size < headerSize {
		return found, nil
	}
	b := pendingBatch{from: headerSize, crc: crc32.Checksum(header, table)}
	next := s.BaseIndex
	for f := newFrames(file, headerSize, size); ; {
		kind, payload, err := f.next()
		switch {
		case ctx.Err() != nil:
			return found, ctx.Err()
		case errors.Is(err, errNoFrame):
			found.torn = !s.sealed() && !isZero(file, max(found.end, headerSize), size)
			return found, nil
		case err != nil:
			return found, fsutil.Reason(err)
		case kind != frameCommit:
			b.crc = crc32.Update(b.crc, table, f.raw)
			if kind == frameEntry {
				s.addEntry(&b, payload, len(f.raw))
			}
			continue
		case le.Uint32(payload) != b.crc:
			found.bad++
		case b.foreign:
			return found, ErrCodec
		case b.first != 0 && (b.first < next || b.first > next && found.bad == 0):
			return found, fmt.Errorf("it has entry %d in place of entry %d", b.first, next)
		case len(found.runs) >= runsMax:
			return found, errors.New("it is damaged in too many places")
		default:
			found.add(s, b, f.at)
			next = max(next, b.last+1)
		}
		b = pendingBatch{from: f.at}
	}
}

func (s segmentInfo) addEntry(b *pendingBatch, payload []byte, size int) {
	e, ok := decode(payload)
	if !ok || e.Index == 0 || b.first != 0 && e.Index != b.last+1 {
		b.foreign = true
	}
	if b.last = e.Index; b.first == 0 {
		b.first = e.Index
	}
	if e.Index >= s.MinIndex && e.Index <= s.last() {
		b.used += int64(size)
	}
}

// last returns the highest index that can count in the segment.
func (s segmentInfo) last() uint64 {
	if s.sealed() {
		return s.MaxIndex
	}
	return indexMax
}

// add adds a valid batch that ends at an offset.
func (v *segmentScan) add(s segmentInfo, b pendingBatch, end int64) {
	v.end, v.bad, v.used = end, 0, v.used+b.used
	r := entryRun{from: b.from, to: end, first: max(b.first, s.MinIndex), last: min(b.last, s.last())}
	if r.first > r.last {
		return
	}
	if n := len(v.runs); n > 0 && v.runs[n-1].to == r.from && r.from-v.runs[n-1].from < runSize {
		v.runs[n-1].to, v.runs[n-1].last = r.to, r.last
		return
	}
	r.segment = s.name()
	v.runs = append(v.runs, r)
}

// isZero reports whether a part of a file only has zeros, as the library leaves the rest of a segment.
func isZero(file io.ReaderAt, from, to int64) bool {
	b, zeros := make([]byte, 64<<10), make([]byte, 64<<10)
	for to = min(to, from+payloadMax); from < to; from += int64(len(b)) {
		if n, _ := file.ReadAt(b, from); !bytes.Equal(b[:n], zeros[:n]) {
			return false
		}
	}
	return true
}
