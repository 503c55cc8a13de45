package window

import (
	"context"
	"runtime"

	"raftscope/replay/frames"
	"raftscope/sm"
)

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
