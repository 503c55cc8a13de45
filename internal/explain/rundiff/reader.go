package rundiff

import (
	"context"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// runPosition is a position in a run, with the events on both sides of it.
type runPosition struct {
	next    int
	event   sm.Event // at next, unless the run has ended
	ended   bool
	now     sm.Time // of the events before next
	missing uint64  // among them
}

// eventReader reads the events of a run of any length, one at a time.
type eventReader struct {
	runPosition
	events *window.EventCursor
	end    int
}

// newReader returns a reader at a position. The caller must close its events.
func newReader(ctx context.Context, v replay.View, from int) *eventReader {
	r := &eventReader{runPosition{next: max(0, from-1)}, window.NewCursor(ctx, v.Timeline()), v.Events()}
	if r.read(); from > 0 {
		r.advance()
	}
	return r
}

func (r *eventReader) advance() {
	r.next++
	r.now, r.missing = max(r.now, r.event.At), r.missingWith(r.next)
	r.read()
}

// missingWith returns how many events are missing before event, if it is the nth one.
func (p *runPosition) missingWith(n int) uint64 { return p.event.Seq - min(p.event.Seq, uint64(n)) }

func (r *eventReader) read() {
	if r.next < r.end {
		r.event = r.events.Event(r.next)
	}
	r.ended = r.next >= r.end || r.events.Err() != nil
}
