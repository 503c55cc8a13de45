package random

import (
	"context"
	"time"
)

// started is an epoch that has started, possibly before its turn. The last three fields may be read
// once done is closed.
type started struct {
	number int
	length time.Duration
	end    context.CancelFunc
	done   chan struct{}
	epoch  *epoch
	err    error
}

// ahead runs several epochs at once. That works because an epoch depends only on the run's seed and
// on its number. The results come in order, so the output does not show how many ran at once. Only
// one goroutine may use it, and must call drop at the end.
type ahead struct {
	ctx   context.Context
	run   func(ctx context.Context, number int, length time.Duration) (*epoch, error)
	queue []*started // by number, without gaps
}

// overrun is how much longer than planned an epoch can take. It limits how many epochs start early.
const overrun = time.Minute

// take waits for an epoch and returns it. In the meantime, it starts others, up to most at once. It
// only starts those that certainly fit into the rest of the run.
func (a *ahead) take(number int, length, left time.Duration, most int) *started {
	if len(a.queue) > 0 && a.queue[0].length != length {
		a.drop() // earlier epochs took longer than expected
	}
	if len(a.queue) == 0 {
		a.start(number, length)
	}
	left -= length + overrun
	for _, s := range a.queue[1:] {
		left -= s.length + overrun
	}
	for len(a.queue) < most && left >= length {
		a.start(number+len(a.queue), length)
		left -= length + overrun
	}
	s := a.queue[0]
	<-s.done
	a.queue = a.queue[1:]
	return s
}

func (a *ahead) start(number int, length time.Duration) {
	ctx, end := context.WithCancel(a.ctx)
	s := &started{number: number, length: length, end: end, done: make(chan struct{})}
	a.queue = append(a.queue, s)
	go func() {
		defer close(s.done)
		defer end()
		s.epoch, s.err = a.run(ctx, number, length)
	}()
}

// alone reports whether no epoch is running.
func (a *ahead) alone() bool { return len(a.queue) == 0 }

// drop cancels all epochs and waits for them.
func (a *ahead) drop() {
	for _, s := range a.queue {
		s.end()
	}
	for _, s := range a.queue {
		<-s.done
	}
	a.queue = nil
}
