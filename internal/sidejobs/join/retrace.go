package join

import (
	"context"
	"iter"
	"slices"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/explain/unjoined"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Source is the joined recordings. The methods are those of Run.
type Source interface {
	Start() time.Time
	Servers() []Server
	Warnings() []string
	Unjoined() unjoined.Nodes
	Node(calls.ServerID) string
	Steps(context.Context) iter.Seq2[Step, error]
}

const (
	// flushSteps is how many steps are passed to the sink together. A step counts once more for each flushEffort of its effort,
	// and for each entry that it stores.
	flushSteps  = 1024
	flushEffort = 8
	// instantMax is how many of those an instant can have before it is split. Raft's have a few calls.
	instantMax = 8 * flushSteps
)

// Retrace passes the events of a run to sink. Their kinds are catalog.JoinedSpecs. It fails with the error of the source or the sink,
// or with frames.ErrTooLarge.
func Retrace(ctx context.Context, source Source, sink sm.Sink) error {
	r := &retracer{source: source, nodes: map[string]*retracedNode{}}
	r.tracker = sm.NewTracker(sm.Options{Clock: &r.clock, Sink: sink})
	r.addNames()
	facts := newFacts(r.tracker.Buffer("", 0), source)
	waiting := 0
	for step, err := range source.Steps(ctx) {
		if err != nil {
			r.tracker.Flush() // the first error is the better one
			return err
		}
		if step.Stretch != nil {
			r.failure.noteUpTo(step.At, &r.clock, facts.join)
		}
		// An instant of raft is never split, because rules judge its end.
		if step.Stretch == nil || r.clock.advance(step) && waiting >= flushSteps || waiting >= instantMax {
			if r.clock.now >= facts.at+factsEvery {
				facts.update(r.clock.now)
			}
			if _, err := r.tracker.Flush(); err != nil {
				return err
			}
			waiting = 0
		}
		if step.Phase == Begins && !facts.hasFiles(step.Stretch.Node) { // it has started while the others were followed
			r.addNames()
			facts.update(r.clock.now)
		}
		if step.Stretch != nil {
			effort, err := r.take(step)
			if err != nil {
				r.tracker.Flush() // as above
				return err
			}
			waiting += 1 + effort/flushEffort + storedCount(step.Call)
		}
	}
	r.failure.noteUpTo(sm.Time(never), &r.clock, facts.join)
	facts.update(r.clock.now)
	_, err := r.tracker.Flush()
	return err
}

// retracer is the state of Retrace.
type retracer struct {
	source       Source
	tracker      *sm.Tracker
	clock        retraceClock
	names        []string
	nodes        map[string]*retracedNode
	failure      firstFailure
	writes       int64 // so far, on all servers
	effort       int64 // beyond what the steps so far allow
	answers      recentMap[hashedEntry, firstAnswer]
	lastAnswered uint64 // the highest index among them
}

// addNames adds the names of the servers that are new.
func (r *retracer) addNames() {
	for _, s := range r.source.Servers() {
		if !slices.Contains(r.names, s.Node) {
			r.names = append(r.names, s.Node)
		}
	}
}

// retracedNode is a server.
type retracedNode struct {
	lives  uint32
	life   *retracedLife // nil between two stretches
	before *retracedLife // the last one that has ended; its requests can still arrive
}

// take repeats a step, and returns its effort. It fails like life.spend.
func (r *retracer) take(step Step) (effort int, err error) {
	n := r.nodes[step.Stretch.Node]
	if n == nil {
		n = &retracedNode{}
		r.nodes[step.Stretch.Node] = n
	}
	switch {
	case step.Phase == Begins:
		if n.before == nil || n.before.stretch.Head.Life != step.Stretch.Head.Life {
			n.lives++
		}
		n.life = r.begin(step.Stretch, n.lives)
	case n.life == nil:
	case step.Phase == Ends:
		n.life.end()
		n.life, n.before = nil, n.life
	case step.Phase == Pauses, step.Phase == Resumes:
		n.life.probe.Machine().Attr(catalog.AttrPaused, flag(step.Phase == Pauses))
	default:
		return n.life.spend(step)
	}
	return 0, nil
}

// lifeOf returns the life of a stretch, or nil if that ended long ago.
func (r *retracer) lifeOf(s *Stretch) *retracedLife {
	if s == nil || r.nodes[s.Node] == nil {
		return nil
	}
	n := r.nodes[s.Node]
	for _, l := range []*retracedLife{n.life, n.before} {
		if l != nil && l.stretch == s {
			return l
		}
	}
	return nil
}
