package window

import (
	"context"
	"errors"
	"iter"

	"raftscope/replay"
	"raftscope/sm"
)

// Loaded yields the events of a view from a position on, with their positions. In a long run, it skips the time before the
// loaded part, because the timeline only has some of those events. [Events] reads them from the disk.
func Loaded(v replay.View, from int) iter.Seq2[int, sm.Event] {
	return func(yield func(int, sm.Event) bool) {
		t := v.Timeline()
		for i := max(from, t.FirstEvent()); i < v.Events(); i++ {
			if !yield(i, t.Event(i)) {
				return
			}
		}
	}
}

// LoadedFrom is Loaded, but if the position is in the lifetime of an old operation, it first yields the rest of that.
func LoadedFrom(v replay.View, from int) iter.Seq2[int, sm.Event] {
	return func(yield func(int, sm.Event) bool) {
		t := v.Timeline()
		for i := from; i < min(v.Events(), t.FirstEvent()) && t.IsLoaded(i); i++ {
			if !yield(i, t.Event(i)) {
				return
			}
		}
		Loaded(v, from)(yield)
	}
}

// LoadedBackward yields the events of Loaded, the newest first.
func LoadedBackward(v replay.View) iter.Seq2[int, sm.Event] {
	return func(yield func(int, sm.Event) bool) {
		t := v.Timeline()
		first := t.FirstEvent()
		for i := v.Events() - 1; i >= first; i-- {
			if !yield(i, t.Event(i)) {
				return
			}
		}
	}
}

// EventCursor gives the events of a whole run by position, up to the end of one of its timelines. It reads old ones from the disk, which
// is only fast in ascending order.
type EventCursor struct {
	ctx   context.Context
	t     *replay.Timeline
	batch []sm.Event
	from  int // the position of the batch
	next  func() ([]sm.Event, bool)
	stop  func()
	err   error
}

// NewCursor returns a cursor, which the caller must close.
func NewCursor(ctx context.Context, t *replay.Timeline) *EventCursor {
	return &EventCursor{ctx: ctx, t: t}
}

// EventAt is EventCursor.Event for a single event. It fails like Events.
func EventAt(ctx context.Context, t *replay.Timeline, position int) (sm.Event, error) {
	c := NewCursor(ctx, t)
	defer c.Close()

	e := c.Event(position)
	return e, c.Err()
}

// Event is Timeline.Event. After a failure, old events are zero: see Err.
func (c *EventCursor) Event(i int) sm.Event {
	if i >= c.t.FirstEvent() {
		return c.t.Event(i)
	}
	if c.err == nil && (c.next == nil || i < c.from) {
		c.seek(i)
	}
	for c.err == nil && i >= c.from+len(c.batch) {
		var more bool
		c.from += len(c.batch)
		if c.batch, more = c.next(); !more && c.err == nil {
			c.err = ErrStale
		}
	}
	if c.err != nil {
		return sm.Event{}
	}
	return c.batch[i-c.from]
}

func (c *EventCursor) seek(i int) {
	c.Close()
	c.from = i
	c.next, c.stop = iter.Pull(func(yield func([]sm.Event) bool) {
		err := Events(c.ctx, c.t.At(c.t.FirstEvent()), i, func(events []sm.Event) error {
			if !yield(events) {
				return ErrEnough
			}
			return nil
		})
		if !errors.Is(err, ErrEnough) {
			c.err = err
		}
	})
}

// Err returns why an event could not be read, as Events does.
func (c *EventCursor) Err() error { return c.err }

// Close closes what the cursor has opened. It accepts nil.
func (c *EventCursor) Close() {
	if c != nil && c.stop != nil {
		c.stop()
		c.batch, c.next, c.stop = nil, nil, nil
	}
}
