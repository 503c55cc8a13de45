package join

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/explain/unjoined"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/replay/load"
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

// Recordings are the recordings of some servers, as a load.Source.
type Recordings struct {
	Paths   []string
	Options Options // its Progress and Waits are not used
}

// surveySpeed is about how much faster Open reads a byte than Retrace. Without it, the progress would jump to two thirds.
const surveySpeed = 16

// Read implements load.Source. It fails with the error of Open or Retrace.
func (f Recordings) Read(ctx context.Context, to load.Sink) error {
	var surveyed int64 // how many bytes Open has read
	limited := &limitedSink{Sink: to}
	opening := true
	f.Options.Progress = func(read, total int64) {
		limited.size = max(limited.size, total/3) // each byte is read three times
		if opening {
			surveyed = read
			to.Reached(read/surveySpeed, total/2)
		} else {
			to.Reached(read-surveyed+surveyed/surveySpeed, total-surveyed+surveyed/surveySpeed)
		}
	}
	f.Options.Waits = to.Waits // Events has passed on all events by then
	run, err := Open(ctx, f.Paths, f.Options)
	opening = false
	if err != nil {
		return err
	}
	defer run.Close()
	if err := to.AddKinds(catalog.JoinedSpecs()); err != nil {
		return err
	}
	return Retrace(ctx, run, limited)
}

// denser is how many times more a byte may stand for than in the recording of a run. That allows 48 kB of memory. The densest
// file that a recorder writes has ten writes in each byte, which need 37 kB.
const denser = 512

// limitedSink is a sink that takes only as many events as files of a size can have.
type limitedSink struct {
	sm.Sink
	size int64
	room frames.MemoryBudget
}

// Take implements sm.Sink.
func (l *limitedSink) Take(events []sm.Event) error {
	if len(events) > 0 {
		if err := l.room.Take(&frames.Frame{Kind: wire.FrameEvents, Events: events}, denser*l.size, 0); err != nil {
			return err
		}
	}
	return l.Sink.Take(events)
}

// retraceClock is the time of the current step. It is the tracker's clock, and the runtime of the probes.
type retraceClock struct {
	now     sm.Time
	stretch *Stretch       // of the last step
	at      sm.Time        // of the last step, according to the source
	timers  []retraceTimer // the first one is due first

	heartbeat calls.Op // that the current call is for, or zero; it stands for the goroutine
}

type retraceTimer struct {
	due sm.Time
	f   func()
}

// advance moves the clock to a step, and reports whether that begins a new instant. Two servers never share an instant: the
// tracker would order them by name, and so an answer could come before its request.
func (c *retraceClock) advance(step Step) bool {
	if step.Stretch == c.stretch && step.At == c.at {
		return false
	}
	for len(c.timers) > 0 && c.timers[0].due < step.At {
		t := c.timers[0]
		c.timers = c.timers[1:]
		c.now = max(c.now, t.due)
		t.f()
	}
	if c.stretch != nil {
		c.now++
	}
	c.now, c.stretch, c.at = max(c.now, step.At), step.Stretch, step.At
	return true
}

// Now implements sm.Clock.
func (c *retraceClock) Now() (sm.Time, int64) { return c.now, int64(c.now) }

// probeRuntime implements probe.Runtime.
type probeRuntime struct{ *retraceClock }

func (r probeRuntime) Now() time.Time   { return time.Unix(0, int64(r.now)) }
func (r probeRuntime) Goroutine() int64 { return int64(r.heartbeat) }

func (r probeRuntime) AfterFunc(d time.Duration, f func()) {
	t := retraceTimer{r.now + sm.Time(d), f}
	i, _ := slices.BinarySearchFunc(r.timers, t.due, func(t retraceTimer, due sm.Time) int { return cmp.Compare(t.due, due) })
	r.timers = slices.Insert(r.timers, i, t)
}
