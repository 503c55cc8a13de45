package window

import (
	"cmp"
	"context"
	"errors"
	"runtime"

	"raftscope/replay/frames"
	"raftscope/replay/load"
	"raftscope/sm"
)

// ErrEnough ends a loop over events. It is no failure.
var ErrEnough = errors.New("enough events")

// StreamSlack is how many times more content a stream may have than frames.MemoryBudget allows in memory. An honest run reaches that
// limit if all its calls are refused, and it has no payload. A bomb has thousands of times more.
const StreamSlack = 4

// Stream gives the run to a sink, and keeps none of it. It returns its reader, which knows the damage on the way.
//
// If the sink may end with ErrEnough, whole must be false. Otherwise Stream reads ahead, and could report damage beyond that point.
func (f *File) Stream(ctx context.Context, to load.Sink, whole bool) (*frames.File, error) {
	r, err := f.Frames()
	if err != nil {
		return nil, err
	}

	kinds, err := r.Kinds()
	if err != nil {
		return nil, err
	}
	if err := to.AddKinds(kinds); err != nil {
		return nil, err
	}

	size := r.Size()
	take := bounded(ctx, StreamSlack*size, func(frame frames.Frame) error {
		to.Reached(frame.Offset+int64(frame.Length), size)
		return to.Take(frame.Events)
	})
	if whole {
		return r, IgnoreEnough(eachFrameAhead(ctx, r, take))
	}
	return r, IgnoreEnough(r.EachFrame(0, take))
}

// Events calls do with the intact events after a number. It fails with the error of do, of ctx or of the disk.
func (f *File) Events(ctx context.Context, after uint64, do func([]sm.Event) error) error {
	r, err := f.Frames()
	if err != nil {
		return err
	}

	take := bounded(ctx, StreamSlack*r.Size(), func(frame frames.Frame) error { return do(frame.Events) })
	return IgnoreEnough(r.EachFrame(after+1, take))
}

// bounded returns do as the body of a loop over frames. That ends with ctx, or once the frames have more content than a file of
// some size may have.
func bounded(ctx context.Context, size int64, do func(frames.Frame) error) func(frames.Frame) error {
	var room frames.MemoryBudget
	return func(frame frames.Frame) error {
		if err := room.Take(&frame, size, 0); err != nil {
			return err
		}
		return cmp.Or(do(frame), ctx.Err())
	}
}

// IgnoreEnough returns nil for ErrEnough, and any other error as it is.
func IgnoreEnough(err error) error {
	if errors.Is(err, ErrEnough) {
		return nil
	}
	return err
}

// framesAhead is how many decoded frames can wait for their turn. More would not fit a processor's cache.
const framesAhead = 2

// eachFrameAhead calls do with all frames of events, while another processor decodes the next ones. If do fails, the file may know
// of damage in frames that do has not got.
func eachFrameAhead(ctx context.Context, file *frames.File, do func(frames.Frame) error) error {
	if runtime.GOMAXPROCS(0) == 1 {
		return file.EachFrame(0, do)
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	decoded := make(chan frames.Frame, framesAhead)
	spare := make(chan []sm.Event, framesAhead)
	for range framesAhead {
		spare <- nil
	}

	var readErr error
	go func() {
		defer close(decoded)
		readErr = file.EachFrame(0, func(f frames.Frame) error {
			f.Events = append((<-spare)[:0], f.Events...) // the decoder reuses its own
			decoded <- f
			return ctx.Err()
		})
	}()

	var err error
	for f := range decoded {
		if err == nil {
			err = do(f)
		}
		if err != nil {
			cancel()
		}
		spare <- f.Events
	}
	if err != nil {
		return err
	}
	return readErr
}
