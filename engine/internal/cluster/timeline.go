package cluster

import (
	"cmp"
	"context"
	"errors"
	"math"
	"os"
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/keyframe"
	"raftscope/replay/window"
	"raftscope/sm"
)

// pastWindow is smaller than the usual window, because commands only ask about the present.
const pastWindow = 1 << 16

// lazyTimeline has the events of a run. Building the timeline costs half as much as all of raft, and most
// commands never read it. So events wait until somebody needs the timeline.
type lazyTimeline struct {
	appender *window.Appender
	queue    *eventQueue // nil if no events wait
	inUse    bool        // the current command has read the timeline, so its events go there directly
	events   int
	alive    func() // see Options.Alive
	collect  func() // collects garbage

	lender   window.Lender        // may be nil
	border   window.InstantBorder // after the newest event
	position int                  // of the appender
	built    int                  // how many of the events before it were not skipped

	named   []cond.Ref       // the machines that the command and the breakpoints ask about
	checked *replay.Timeline // the appender's timeline, if it is known whether that has them
	pinned  *replay.Timeline // gets the same events, and has them; nil unless checked lacks some
}

func newLazyTimeline(alive func()) *lazyTimeline {
	opt := window.AppenderOptions{Size: pastWindow}
	if os.Getenv(window.SizeEnv) != "" {
		opt.Size = 0
	}
	return &lazyTimeline{appender: window.NewAppender(opt), alive: alive}
}

// begin is called before each command.
func (p *lazyTimeline) begin(named []cond.Ref) {
	p.inUse = false
	p.requireMachines(named)
}

// requireMachines sets the machines that the timeline must have, however old they are.
func (p *lazyTimeline) requireMachines(named []cond.Ref) {
	if !slices.Equal(p.named, named) {
		p.named, p.checked, p.pinned = named, nil, nil
	}
}

// addInstant adds the events of an instant. It does not keep the slice.
func (p *lazyTimeline) addInstant(events []sm.Event) error {
	if len(events) == 0 {
		return nil
	}

	// A command that seems to be refused allows no keyframe.
	before := p.border
	last := &events[len(events)-1]
	p.events += len(events)
	p.border = window.InstantBorder{Events: p.events, At: last.At, Unsure: last.Type == sm.Command && !grammar.ClassOf(last.Text).Passive()}

	if p.inUse {
		defer p.endInstant()
		return p.appendPart(events)
	}
	if p.queue == nil {
		p.queue = newEventQueue()
	}
	if p.lender != nil && last.At > before.At {
		p.queue.instants.add(before)
	}
	return p.queue.add(events)
}

// appendPart ignores a full disk: the main process pauses the run then, and the timeline grows until it does.
func (p *lazyTimeline) appendPart(events []sm.Event) error {
	p.position += len(events)
	p.built += len(events)

	err := p.appender.AppendPart(events)
	if p.checked != p.appender.Timeline() {
		p.checked, p.pinned = nil, nil
	}
	if p.pinned != nil {
		p.shareFindings()
		err = cmp.Or(err, p.pinned.AppendPart(events))
	}
	return err
}

func (p *lazyTimeline) endInstant() {
	if p.appender.EndInstant(); p.pinned != nil {
		p.shareFindings()
		p.pinned.EndInstant()
	}
}

// reach is Timeline.AdvanceTo, after read.
func (p *lazyTimeline) reach(now sm.Time) bool {
	found := p.appender.Timeline().AdvanceTo(now)
	if p.pinned != nil {
		p.shareFindings()
		p.pinned.AdvanceTo(now)
	}
	return found
}

// shareFindings is needed because only the appender's timeline checks the rules.
func (p *lazyTimeline) shareFindings() { p.pinned.SetKnownFindings(p.checked.Findings()) }

// read returns a timeline with the newest events and the named machines. It may collect garbage, so nothing else must be able to run.
func (p *lazyTimeline) read() (*replay.Timeline, error) {
	p.inUse = true
	err := p.catchUp()
	t := p.appender.Timeline()
	if err == nil && p.checked == nil {
		p.checked = t
		err = p.pin()
	}
	t = cmp.Or(p.pinned, t)
	t.OnlyReadLogs(true) // a wait for a node's log also waits for its start. Recorded runs depend on that
	return t, err
}

func (p *lazyTimeline) pin() error {
	v, err := window.ForCondition(p.context(), p.checked.View(), p.named...)
	if err == nil && v.Timeline() != p.checked {
		p.pinned = v.Timeline()
		p.pinned.SetEnd(0) // the run continues
	}
	return err
}

// context returns one for reading old windows. It never ends, but gives a sign of life each time that it is asked.
func (p *lazyTimeline) context() context.Context {
	return pollingContext{context.Background(), p.alive}
}

// Building the timeline is part of a run. It collects garbage each time that the appender replaces its timeline, and it uses the pool
// of encoding/json for each window: see determinism.go. So a skip must leave the pools, and the appender's next turns, as the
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
