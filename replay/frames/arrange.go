package frames

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/recorder/wire"
)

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
