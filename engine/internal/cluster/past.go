package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// past has the events of a run. Building the timeline costs half as much as all of raft, and most
// commands never read it. So events are kept encoded until somebody needs the timeline.
type past struct {
	timeline *replay.Timeline
	inUse    bool // the current command has read the timeline, so its events go there directly
	events   int
	alive    func() // see Options.Alive

	waiting waiting
	enc     *recorder.Encoder // writes to waiting; nil if no events wait
}

// waiting is encoded events, one element per Write. It grows without copying.
type waiting [][]byte

func (w *waiting) Write(b []byte) (int, error) {
	*w = append(*w, bytes.Clone(b))
	return len(b), nil
}

func (w waiting) reader() io.Reader {
	all := make([]io.Reader, len(w))
	for i, b := range w {
		all[i] = bytes.NewReader(b)
	}
	return io.MultiReader(all...)
}

func newPast(alive func()) *past { return &past{timeline: replay.NewTimeline(), alive: alive} }

// begin is called before each command.
func (p *past) begin() { p.inUse = false }

// take adds the events of an instant. It does not keep the slice.
func (p *past) take(events []sm.Event) error {
	p.events += len(events)
	if p.inUse {
		return p.timeline.Append(events)
	}
	if p.enc == nil {
		p.enc = recorder.NewEncoder(&p.waiting)
		if err := p.enc.WriteHeader(recorder.Header{}); err != nil {
			return err
		}
	}
	for i := range events {
		if err := p.enc.Add(&events[i]); err != nil {
			return err
		}
	}
	return nil
}

// read returns the timeline with all events.
func (p *past) read() (*replay.Timeline, error) {
	p.inUse = true
	if p.enc == nil {
		return p.timeline, nil
	}
	err := p.enc.Flush()
	for r := frames.NewReader(p.waiting.reader()); err == nil; {
		p.alive()
		var f frames.Frame
		if f, err = r.Next(); err == nil {
			err = p.timeline.AppendPart(f.Events)
		}
	}
	p.timeline.EndInstant()
	p.enc, p.waiting = nil, nil
	if !errors.Is(err, io.EOF) {
		return p.timeline, fmt.Errorf("read the events that wait: %w", err)
	}
	return p.timeline, nil
}
