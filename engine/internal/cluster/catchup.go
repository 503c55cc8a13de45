package cluster

import (
	"errors"
	"math"

	"raftscope/replay/keyframe"
	"raftscope/sm"
)

// Building the timeline is part of a run. It collects garbage each time that the appender replaces its timeline, and it uses the pool
// of encoding/json for each window: see jsonpool.go. So a skip must leave the pools, and the appender's next turns, as the
// skipped events would have. That is only known in advance while keyframes are small.

const (
	// replacedMin is the fewest timelines that are worth a skip. The lender builds about as many events as they have.
	replacedMin = 3

	// A keyframe carries at most about so many events for each attempt of an unfinished request, and for each copy of an unapplied entry.
	carriedPerAttempt, carriedPerEntry = 100, 12
	// backlogMin is a third of the events at which a keyframe makes the next window longer.
	backlogMin = (pastWindow + keyframe.CarriedUsual) / 3
)

// catchUp adds the waiting events to the timeline.
func (p *lazyTimeline) catchUp() error {
	waiting := p.queue
	if waiting == nil {
		return nil
	}
	p.queue = nil
	defer p.endInstant()

	for {
		first := p.appender.Timeline().FirstEvent()
		until := p.skip(waiting)
		if err := p.build(waiting, first, until); !errors.Is(err, errMaySkip) {
			return err
		}
	}
}

// skip leaves out as many waiting events as it can. It returns the position after which that is worth another try.
func (p *lazyTimeline) skip(waiting *eventQueue) (until int) {
	if p.lender == nil {
		return math.MaxInt
	}
	f := p.appender.Foresee(waiting.instants.from(p.position))
	if f.Replaced < replacedMin {
		return f.Until
	}
	if err := p.appender.Skip(p.context(), f, p.lender); err != nil {
		return math.MaxInt // the events are still here
	}
	p.position = f.Skips

	// Together with the collection that build makes next, this empties the pools. More of them would change nothing.
	p.collect()
	refillJSONPool()
	return f.Until
}

var errMaySkip = errors.New("the next events may be skipped")

// build appends waiting events, and fails with errMaySkip once it has passed a position. first is where the timeline began at
// the last collection.
func (p *lazyTimeline) build(waiting *eventQueue, first, until int) error {
	return waiting.each(p.position, func(events []sm.Event) error {
		p.alive()
		err := p.appendPart(events)
		if now := p.appender.Timeline().FirstEvent(); now != first { // the timeline before is garbage
			first = now
			p.collect()
		}

		if err == nil && p.position > until {
			return errMaySkip
		}
		return err
	})
}

// noteBacklog estimates whether a keyframe after the newest instant could be large. A node that is down keeps its backlog.
func (w *World) noteBacklog() {
	if w.timeline.lender == nil {
		return
	}

	carried := uint64(w.unfinished.Load()) * carriedPerAttempt
	for _, name := range w.names {
		n := w.nodes[name]
		if l := n.up(); l != nil {
			n.unapplied = l.unapplied()
		}
		carried += n.unapplied * uint64(len(w.names)) * carriedPerEntry
	}
	w.timeline.border.Unsure = w.timeline.border.Unsure || carried >= backlogMin
}

// unapplied returns how many entries the state machine has yet to get. While the node starts, that can be any number.
func (l *life) unapplied() uint64 {
	if l.raft == nil {
		return backlogMin
	}
	last := l.raft.LastIndex()
	done := max(l.reached.Load(), l.covered.Load(), l.node.untracked.Last)
	return min(last-min(last, done), backlogMin)
}
