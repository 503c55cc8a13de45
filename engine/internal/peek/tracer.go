package peek

import (
	"runtime"
	"sync"

	"raftscope/internal/source"
	"raftscope/sm"
)

// ExecutionPoint is a place in the execution of a run. It is the same in each process that repeats the run.
type ExecutionPoint struct {
	Events int // how many were flushed before
	At     sm.Time
	Call   int // how many stacks the Tracer has taken with the same Events and At
}

// EventSite says where an event was recorded.
type EventSite struct {
	Event int // its position in the run
	Stack int // a position among the Stacks of all Traces so far
	Point ExecutionPoint
}

// Trace is what a Tracer has seen since the last one.
type Trace struct {
	Stacks []source.Stack // that no earlier Trace had; empty without a frame in raft
	Sites  []EventSite
}

// depthMax is more than raft, its logger, the probe and most apps need together.
const depthMax = 64

type programCounters struct {
	pcs   [depthMax]uintptr
	depth int
}

// tracedCall is a stack that a Tracer has taken.
type tracedCall struct {
	programCounters
	witness *metricWitness // nil for an event
}

// Tracer takes the stack of each event. On raft's goroutines, it neither blocks nor draws a random number, so the
// run stays the same. A process has at most one.
type Tracer struct {
	// Reached is called on the goroutine whose stack is taken. It may be nil.
	Reached func(ExecutionPoint)

	now func() sm.Time
	app *App

	mu     sync.Mutex
	events int          // flushed so far
	at     sm.Time      // of the calls
	calls  []tracedCall // since the last flush
	known  map[programCounters]stackSymbols
	trace  Trace
}

// stackSymbols is what a Tracer remembers about a stack.
type stackSymbols struct {
	stack    int
	function string         // the innermost one of raft
	logs     bool           // it writes a line of its log
	needs    *metricWitness // nil if the stack itself is the cause
}

// NewTracer returns a tracer for a run that has flushed so many events.
func NewTracer(events int, now func() sm.Time, app *App) *Tracer {
	t := &Tracer{events: events, now: now, app: app, known: map[programCounters]stackSymbols{}}
	sink.tracer.Store(t)
	TakeMetrics()
	return t
}

// Record takes the caller's stack. The tracker's clock calls it, and returns the result instead of the real time. That
// brings it to Flushed as Event.Wall, which no digest includes. So package sm needs no hook.
func (t *Tracer) Record() (ticket int64) { return int64(t.take(nil)) }

func (t *Tracer) take(w *metricWitness) int {
	c := tracedCall{witness: w}
	c.depth = runtime.Callers(3, c.pcs[:])
	t.mu.Lock()
	if now := t.now(); now != t.at { // each event is flushed before time passes, so only witnesses are left
		t.at, t.calls = now, t.calls[:0]
	}
	p := ExecutionPoint{t.events, t.at, len(t.calls)}
	t.calls = append(t.calls, c)
	t.mu.Unlock()
	if t.Reached != nil {
		t.Reached(p)
	}
	return p.Call
}

// Flushed gives the events of an instant their stacks.
func (t *Tracer) Flushed(events []sm.Event) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for i := range events {
		nth := t.cause(int(events[i].Wall))
		events[i].Wall = 0
		t.trace.Sites = append(t.trace.Sites, EventSite{t.events + i, t.symbols(t.calls[nth]).stack, ExecutionPoint{t.events, t.at, nth}})
	}
	t.events += len(events)
	t.calls = t.calls[:0]
}

// cause returns the call whose stack explains that of an event.
func (t *Tracer) cause(event int) int {
	w := t.symbols(t.calls[event]).needs
	if w == nil {
		return event
	}
	found := w.find(t.calls, event)
	// A deferred metric only shows the end of its function. But raft logs why it rejects a request, just before it returns.
	if found > 0 && found != event {
		if before := t.symbols(t.calls[found-1]); before.logs && before.function == t.symbols(t.calls[found]).function {
			return found - 1
		}
	}
	return found
}

func (t *Tracer) symbols(c tracedCall) stackSymbols {
	s, ok := t.known[c.programCounters]
	if ok {
		return s
	}
	all := framesOf(c.pcs[:c.depth])
	stack := t.app.shown(all)
	s.stack, s.logs = len(t.known), all.has("sm.(*Buffer).Log")
	if len(stack) > 0 {
		s.function = stack[0].Function
	}
	if c.witness != nil && len(stack) > 0 {
		stack[0].Nearby = true
	} else if s.needs = witnessFor(all); s.needs != nil {
		stack = nil
	}
	t.known[c.programCounters] = s
	t.trace.Stacks = append(t.trace.Stacks, stack)
	return s
}

// Trace returns what is new.
func (t *Tracer) Trace() (trace Trace) {
	t.mu.Lock()
	defer t.mu.Unlock()
	trace, t.trace = t.trace, Trace{}
	return trace
}
