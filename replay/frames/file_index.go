package frames

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/recorder/wire"
)

// openIndex lists the frames, from the index if possible, or else from the frames themselves. A
// missing end frame is not damage: the writer crashed, or still writes. An end frame without a
// correct index is damage.
func (f *File) openIndex() error {
	at, s, ended := f.findEnd()
	if !ended {
		return f.walk()
	}
	if found, ok := f.readIndex(s, at); ok {
		f.frameDirectory = frameDirectory{complete: true, summary: s, end: f.size}
		f.runEnd = s.End
		if f.arrange(found); f.Damaged() == 0 {
			return nil
		}
	}
	return f.replaceIndex(at)
}

// replaceIndex lists the frames from their headers, because the index is wrong. Most of its offsets may still be right, so they
// become hints. If there is no other damage, it reports the index at an offset.
func (f *File) replaceIndex(offset int64) error {
	for _, info := range slices.Concat(f.kinds, f.events) {
		f.hints = append(f.hints, info.Offset)
	}
	slices.Sort(f.hints)
	err := f.walk()
	if err == nil && f.Damaged() == 0 {
		f.report.add(Damage{Offset: offset, What: "index is missing or differs from the frames", Expected: "what their headers say"})
	}
	return err
}

// findEnd returns the end frame, if the file ends with one.
func (f *File) findEnd() (offset int64, s wire.Summary, ok bool) {
	var b [wire.TrailerLen]byte
	if f.size < f.start+wire.TrailerLen || f.readAt(b[:], f.size-wire.TrailerLen) != nil {
		return 0, s, false
	}
	n, ok := wire.ParseTrailer(b[:])
	offset = f.size - int64(n)
	if !ok || offset < f.start {
		return 0, s, false
	}
	s, err := f.endAt(offset)
	return offset, s, err == nil
}

// endAt reads the end frame at offset.
func (f *File) endAt(offset int64) (s wire.Summary, err error) {
	h, err := f.headerAt(offset)
	if err != nil {
		return s, err
	}
	if h.Kind != wire.FrameEnd || h.Compression != wire.CompressionNone || h.Length > wire.EndMax {
		return s, &wire.Bad{Offset: 8, What: "no end frame", Want: "one"}
	}
	payload, err := f.intactPayloadAt(offset, h)
	if err != nil {
		return s, err
	}
	return wire.ParseEnd(payload)
}

// readIndex reads the index frames, which are right before the end frame. It refuses an index that
// leaves a gap between the header and itself.
func (f *File) readIndex(s wire.Summary, end int64) ([]frameInfo, bool) {
	if s.Index < f.start || s.Index > end || s.Frames > wire.FramesMax {
		return nil, false
	}
	// A frame has at least a header. So the size of the file limits the memory, whatever s says.
	found := make([]frameInfo, 0, min(int64(s.Frames), (s.Index-f.start)/wire.FrameHeaderLen))
	offset := f.start
	for at := s.Index; at < end; {
		h, err := f.headerAt(at)
		if err != nil || h.Kind != wire.FrameIndex || at+wire.FrameHeaderLen+int64(h.Length) > end {
			return nil, false
		}
		from, entries, err := f.indexFrame(at, h)
		if err != nil || from != offset || len(found)+len(entries) > cap(found) {
			return nil, false
		}
		for _, e := range entries {
			found = append(found, frameInfo{Offset: offset, IndexEntry: e})
			offset += int64(e.Length)
		}
		at += wire.FrameHeaderLen + int64(h.Length)
	}
	return found, offset == s.Index && uint64(len(found)) == s.Frames
}

func (f *File) indexFrame(at int64, h wire.FrameHeader) (from int64, entries []wire.IndexEntry, err error) {
	payload, err := f.intactPayloadAt(at, h)
	if err == nil {
		payload, err = f.dec.unpacker.Unpack(h, payload)
	}
	if err != nil {
		return 0, nil, err
	}
	return wire.ParseIndex(payload, h)
}

// arrange takes all frames in the order of the file, and reports missing and repeated events.
func (f *File) arrange(found []frameInfo) {
	// Frames in the wrong order can still be used.
	slices.SortStableFunc(found, func(a, b frameInfo) int { return cmp.Compare(a.First, b.First) })
	for _, info := range found {
		f.add(info)
	}
	if next := f.nextSeq(); f.complete && next <= f.summary.Events {
		f.report.missing(next, f.summary.Events-next+1, f.lastEnd(), f.size)
	}
}

// nextSeq returns the number of the event that should come next. Every recording begins with event 1.
func (f *File) nextSeq() uint64 {
	if n := len(f.events); n > 0 {
		return f.events[n-1].Next()
	}
	return 1
}

// lastEnd returns the offset after the last frame with events, or that of the first frame.
func (f *File) lastEnd() int64 {
	if n := len(f.events); n > 0 {
		return f.events[n-1].Offset + int64(f.events[n-1].Length)
	}
	return f.start
}

// add adds a frame to the list. It ignores frames of unknown kinds.
func (f *File) add(info frameInfo) {
	f.attached.Add(info)
	if info.Kind == wire.FrameKinds {
		f.kinds = append(f.kinds, info)
	}
	if info.Kind != wire.FrameEvents {
		return
	}
	next := f.nextSeq()
	switch {
	case info.First < next:
		f.report.add(Damage{Offset: info.Offset, What: fmt.Sprintf("events %d to %d a second time", info.First, info.Next()-1),
			Expected: fmt.Sprintf("event %d", next)})
		return
	case info.Offset < f.lastEnd():
		f.report.add(Damage{Offset: info.Offset, What: "frame in the wrong place", Expected: "frames ordered by their events"})
	}
	if info.First > next {
		f.report.missing(next, info.First-next, f.lastEnd(), info.Offset)
	}
	f.events = append(f.events, info)
}
