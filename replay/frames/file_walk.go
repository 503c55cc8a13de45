package frames

import (
	"bytes"
	"errors"
	"slices"

	"raftscope/recorder/wire"
)

const (
	// searchMax is how many bytes a walk searches for valid frames after damage, in total. A sparse
	// file may have a terabyte of zeros.
	searchMax = 64 << 20
	// searchStep is how many of these bytes it reads at once.
	searchStep = 64 << 10
)

// walk lists the frames again, from their headers.
func (f *File) walk() error {
	f.frameDirectory = frameDirectory{end: f.start, walked: true}
	found, err := f.walkOn()
	if err != nil {
		return err
	}
	f.arrange(found)
	f.keepBad()
	return nil
}

// keepBad reports damaged payloads again that were found before the walk, which only looks at
// headers.
func (f *File) keepBad() {
	bad := f.bad
	f.bad = make(map[int64]Damage)
	for _, info := range slices.Concat(f.kinds, f.events) {
		if d, ok := bad[info.Offset]; ok {
			f.bad[info.Offset] = d
			f.report.add(d)
		}
	}
}

// walkOn returns the frames after f.end, and moves f.end. It sets f.tail if there are bytes after
// the last complete frame.
func (f *File) walkOn() ([]frameInfo, error) {
	var found []frameInfo
	f.tail = nil
	for budget := int64(searchMax); f.tail == nil && !f.complete && f.end < f.size; {
		at := f.end
		h, err := f.nextHeader(at)
		var bad *wire.Bad
		switch {
		case errors.As(err, &bad):
			err = f.skipDamage(bad, &budget)
		case err != nil || f.tail != nil:
		case len(f.events)+len(found) >= wire.FramesMax:
			f.tail = &Damage{Offset: at, What: "more frames than a recording has", Expected: "at most 1048576"}
		default:
			f.end = at + wire.FrameHeaderLen + int64(h.Length)
			found = append(found, frameInfo{Offset: at, IndexEntry: wire.EntryOf(h)})
			if d, ok := errors.AsType[*Damage](f.finish(at, h)); ok {
				f.report.add(*d)
			}
		}
		if err != nil {
			return nil, err
		}
	}
	if f.complete && f.end < f.size {
		f.tail = &Damage{Offset: f.end, What: "bytes after the end of the recording", Expected: "none"}
	}
	if f.endsWithDamageMark() {
		f.tail = &Damage{Offset: f.end, What: "it was made from a damaged input", Expected: "an intact one", Cut: !f.complete}
	}
	return found, nil
}

// endsWithDamageMark reports whether wire.DamageMark is all that follows the last frame.
func (f *File) endsWithDamageMark() bool {
	var rest [len(wire.DamageMark)]byte
	return f.size-f.end == int64(len(rest)) && f.readAt(rest[:], f.end) == nil && string(rest[:]) == wire.DamageMark
}

// skipDamage moves f.end to the next valid frame header. If there is none, the damage becomes
// f.tail.
func (f *File) skipDamage(bad *wire.Bad, budget *int64) error {
	d := Damage{Offset: f.end + int64(bad.Offset), What: bad.What, Expected: bad.Want}
	next, err := f.search(f.end+1, budget)
	switch {
	case err != nil:
		return err
	case next < 0:
		f.tail = &d
	default:
		f.report.add(d)
		f.end = next
	}
	return nil
}

// finish takes the end frame, and checks an index frame, which a walk does not need. It ignores all
// others.
func (f *File) finish(at int64, h wire.FrameHeader) error {
	switch h.Kind {
	case wire.FrameIndex:
		_, err := f.intactPayloadAt(at, h)
		return err
	case wire.FrameEnd:
		s, err := f.endAt(at)
		if err != nil {
			return damage(err, at+wire.FrameHeaderLen)
		}
		f.complete, f.summary = true, s
		f.runEnd = s.End
	}
	return nil
}

// nextHeader reads the header of the frame at an offset. If the file ends inside that frame, or if
// it is the last one and not fully written, it sets f.tail.
func (f *File) nextHeader(at int64) (wire.FrameHeader, error) {
	if f.size-at < wire.FrameHeaderLen {
		f.tail = &Damage{Offset: f.size, What: "frame is incomplete", Expected: "the rest of it", Cut: true}
		return wire.FrameHeader{}, nil
	}
	h, err := f.headerAt(at)
	if err != nil {
		return h, err
	}
	switch end := at + wire.FrameHeaderLen + int64(h.Length); {
	case end > f.size:
		f.tail = &Damage{Offset: f.size, What: "frame is incomplete", Expected: "the rest of it", Lost: eventsOf(h), First: h.First, Cut: true}
	case end == f.size && h.Kind != wire.FrameEnd:
		// A file system may show the new length of a file before its bytes.
		if _, err := f.intactPayloadAt(at, h); !errors.As(err, &f.tail) {
			return h, err
		}
		f.tail.First = h.First
	}
	return h, nil
}

// search returns the offset of the next valid frame header, or -1. When the budget is used up, it
// only tries the offsets from a wrong index.
func (f *File) search(at int64, budget *int64) (int64, error) {
	buf := make([]byte, searchStep)
	for f.size-at >= wire.FrameHeaderLen && *budget > 0 {
		b := buf[:min(searchStep, f.size-at)]
		if err := f.readAt(b, at); err != nil {
			return 0, err
		}
		if i := findHeader(b); i >= 0 {
			return at + int64(i), nil
		}
		step := int64(len(b) - wire.FrameHeaderLen + 1)
		at += step
		*budget -= step
	}
	i, _ := slices.BinarySearch(f.hints, at)
	for _, hint := range f.hints[i:] {
		if _, err := f.headerAt(hint); err == nil {
			return hint, nil
		}
	}
	return -1, nil
}

// findHeader returns the position of the first valid frame header in b, or -1.
func findHeader(b []byte) int {
	for from := 0; ; from++ {
		i := bytes.Index(b[from:], []byte(wire.FrameMagic))
		if i < 0 || len(b)-from-i < wire.FrameHeaderLen {
			return -1
		}
		from += i
		if _, err := wire.ParseFrameHeader(b[from:]); err == nil {
			return from
		}
	}
}
