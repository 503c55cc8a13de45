package frames

import (
	"cmp"
	"errors"
	"fmt"
	"sort"

	"raftscope/recorder/wire"
	"raftscope/sm"
)

// errReindexed: the index was wrong. The frames are listed again, at other positions.
var errReindexed = errors.New("the index of the recording was wrong, so raftscope built a new one")

// EachFrame calls do with the events from number seq on, frame by frame. It reports damaged frames
// and skips them. It fails with the error of do, with ErrShrunk, or with an error of the system.
func (f *File) EachFrame(seq uint64, do func(Frame) error) error {
	for {
		i := sort.Search(len(f.events), func(i int) bool { return f.events[i].Next() > seq })
		if i == len(f.events) {
			return nil
		}
		next := f.events[i].Next()
		frame, err := f.read(f.events[i])
		switch {
		case errors.Is(err, errReindexed):
			continue
		case errors.Is(err, ErrDamaged):
			seq = next
			continue
		case err != nil:
			return err
		}
		if first := frame.Events[0].Seq; first < seq {
			frame.Events = frame.Events[seq-first:]
		}
		seq = next
		if err := do(frame); err != nil {
			return err
		}
	}
}

// EachKinds calls do with the frames of kinds from an offset on. It returns the offset for the next
// call, after Follow. It reports damaged frames and skips them. It fails as EachFrame does.
func (f *File) EachKinds(offset int64, do func(Frame) error) (next int64, err error) {
	for _, info := range f.kinds {
		if info.Offset < offset {
			continue
		}
		frame, err := f.read(info)
		switch {
		case errors.Is(err, errReindexed):
			return f.EachKinds(0, do) // the wrong index may have hidden earlier frames
		case errors.Is(err, ErrDamaged):
			continue
		case err == nil:
			err = do(frame)
		}
		if err != nil {
			return info.Offset, err
		}
	}
	return f.end, nil
}

// Kinds returns all kinds. It fails with ErrTooLarge, or as EachFrame does.
func (f *File) Kinds() ([]sm.KindSpec, error) {
	var kinds []sm.KindSpec
	var room MemoryBudget
	_, err := f.EachKinds(0, func(frame Frame) error {
		kinds = append(kinds, frame.Kinds...)
		return room.Take(&frame, f.size, 0)
	})
	if err != nil {
		return nil, fmt.Errorf("read kinds: %w", err)
	}
	return kinds, nil
}

// read reads a frame and compares it with what is known about it.
func (f *File) read(info frameInfo) (Frame, error) {
	h, err := f.headerAt(info.Offset)
	var bad *wire.Bad
	switch {
	case errors.As(err, &bad):
		return Frame{}, f.changed(info, ": "+bad.What)
	case err != nil:
		return Frame{}, err
	case wire.EntryOf(h) != info.IndexEntry:
		return Frame{}, f.changed(info, "")
	}
	payload, err := f.payloadAt(info.Offset, h)
	if err != nil {
		return Frame{}, err
	}
	frame, err := f.dec.decode(info.Offset, h, payload)
	if err != nil {
		return Frame{}, f.damaged(info, err)
	}
	return frame, nil
}

// damaged reports a damaged frame, but only once.
func (f *File) damaged(info frameInfo, err error) error {
	var d *Damage
	if errors.Is(err, ErrVersion) {
		d = &Damage{Offset: info.Offset, What: err.Error(), Expected: "a known method"}
	} else if !errors.As(err, &d) {
		return err
	}
	if info.Kind == wire.FrameEvents {
		d.First, d.Lost = info.First, uint64(info.Count)
	}
	if _, known := f.bad[info.Offset]; !known {
		f.bad[info.Offset] = *d
		f.report.add(*d)
	}
	return d
}

// changed handles a frame that differs from what is known about it. If that came from the index,
// the index is wrong, and changed lists the frames again. Or else somebody has changed the file.
func (f *File) changed(info frameInfo, how string) error {
	if f.walked {
		return f.damaged(info, &Damage{Offset: info.Offset, What: "frame changed while raftscope read it" + how, Expected: "the same frame"})
	}
	return cmp.Or(f.replaceIndex(f.summary.Index), errReindexed)
}
