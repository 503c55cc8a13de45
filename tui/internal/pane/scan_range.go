package pane

import (
	"context"
	"time"

	"raftscope/internal/explain/periods"
	"raftscope/replay/window"
	"raftscope/sm"
)

// TimeRange is a stretch of time to which the timeline, the outcome, view 4 and the lists are limited. It includes both ends.
type TimeRange struct{ From, To sm.Time }

// RangeAround returns the range of whole milliseconds that has a span. So a user can type it as the screen shows it.
func RangeAround(from, to sm.Time) TimeRange {
	const ms = sm.Time(time.Millisecond)
	from = max(0, from) / ms * ms
	return TimeRange{from, max(from+ms, (to+ms-1)/ms*ms)}
}

// IsSet reports whether it limits anything.
func (r TimeRange) IsSet() bool { return r.To > 0 }

// Has reports whether a time is in the range. The zero value has all times.
func (r TimeRange) Has(at sm.Time) bool {
	return !r.IsSet() || r.From <= at && at <= window.ShownUntil(r.To)
}

// Words returns "from 41.000 to 43.000 s".
func (r TimeRange) Words() string {
	return "from " + periods.Seconds(r.From) + " to " + periods.Seconds(r.To) + " s"
}

// RangeExtent is a range with as much of its run as decides what it holds. Equal extents have equal figures.
type RangeExtent struct {
	TimeRange
	events int // 0 once the run has grown beyond the range
	now    sm.Time
}

// Extent returns that of the scene's range.
func (s *Scene) Extent() RangeExtent {
	if s.End.Now() > window.ShownUntil(s.Range.To) {
		return RangeExtent{TimeRange: s.Range}
	}
	return RangeExtent{s.Range, s.End.Events(), s.End.Now()}
}

// rangeScan adds up a range, a part at a time. It is short compared with its run, so it keeps no sums on the way.
type rangeScan[T ScanSum[T]] struct {
	of      RangeExtent
	stretch window.Stretch // zero until the first part is read
	read    int            // the position at which it continues
	sum     T
	isDone  bool
	err     error
}

func (r *rangeScan[T]) percent() int {
	return min(99, int(100*int64(r.read-r.stretch.From)/int64(max(1, r.stretch.To-r.stretch.From))))
}

// step returns the step that adds the next part.
func (r *rangeScan[T]) step(s *Scene) ScanStep {
	if r.isDone || r.err != nil {
		return ScanStep{}
	}

	next, end, near := *r, s.End, s.View.Timeline()
	return ScanStep{Of: r, Loads: true, Run: func(ctx context.Context) func() error {
		if next.stretch == (window.Stretch{}) {
			next.stretch, next.err = window.Locate(ctx, next.of.From, next.of.To, end, near)
			next.read = next.stretch.From
		}

		var part window.Part
		if next.err == nil {
			part, next.err = next.stretch.Part(ctx, next.read, near)
		}
		if next.err == nil {
			next.sum, next.err = next.sum.With(ctx, part)
			next.read = part.Events()
			next.isDone = part.Last && next.err == nil
		}

		return func() error {
			*r = next
			return r.err
		}
	}}
}

// Covering returns the next step to the sum of what a scene covers: its range, or else its run up to Summed.
func (s *Scan[T]) Covering(scene *Scene) ScanStep {
	if !scene.Range.IsSet() {
		return s.Toward(scene.Summed())
	}

	if of := scene.Extent(); s.ranged == nil || s.ranged.of != of {
		s.ranged = &rangeScan[T]{of: of, sum: s.Empty}
	}
	return s.ranged.step(scene)
}

// Covered returns the sum to show for what a scene covers, or else nil and how far Covering has come. A new sum has a new address.
func (s *Scan[T]) Covered(scene *Scene) (_ *T, percent int, err error) {
	switch r := s.ranged; {
	case !scene.Range.IsSet() && s.Near(scene.Summed()):
		return s.Result(), 100, nil
	case !scene.Range.IsSet():
		percent, _ = s.Progress(scene.Summed())
		return nil, percent, s.err
	case r == nil || r.of != scene.Extent():
		return nil, 0, nil
	case r.isDone:
		return &r.sum, 100, nil
	default:
		return nil, r.percent(), r.err
	}
}
