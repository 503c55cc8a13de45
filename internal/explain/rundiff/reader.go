package rundiff

import (
	"context"
	"errors"
	"iter"

	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/sm"
)

// place is a position in a run, with the events on both sides of it.
type place struct {
	next    int
	event   sm.Event // at next, unless the run has ended
	ended   bool
	now     sm.Time // of the events before next
	missing uint64  // among them
}

// reader reads the events of a run of any length, one at a time.
type reader struct {
	place
	batch []sm.Event // after event
	pull  func() ([]sm.Event, bool)
	stop  func()
	err   error // why it has ended early
}

var errStopped = errors.New("the reader has stopped")

// newReader returns a reader at a position. Call its stop.
func newReader(ctx context.Context, v replay.View, from int) *reader {
	r := &reader{place: place{next: max(0, from-1)}}
	first := r.next
	r.pull, r.stop = iter.Pull(func(yield func([]sm.Event) bool) {
		r.err = window.Events(ctx, v, first, func(events []sm.Event) error {
			if !yield(events) {
				return errStopped
			}
			return nil
		})
	})
	if r.read(); from > 0 {
		r.advance()
	}
	return r
}

func (r *reader) advance() {
	r.next++
	r.now, r.missing = max(r.now, r.event.At), r.missingWith(r.next)
	r.read()
}

// missingWith returns how many events are missing before event, if it is the nth one.
func (p *place) missingWith(n int) uint64 { return p.event.Seq - min(p.event.Seq, uint64(n)) }

func (r *reader) read() {
	for ok := true; len(r.batch) == 0; {
		if r.batch, ok = r.pull(); !ok {
			r.ended = true
			return
		}
	}
	r.event, r.batch = r.batch[0], r.batch[1:]
}
