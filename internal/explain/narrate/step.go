package narrate

import (
	"math"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A step is what one node does until it waits again. In virtual time, work takes no time, so that is one instant. On a real
// clock, it is several:
//
//	1.479091  the request is delivered to n3   begins a step: it has waited for the network
//	1.479109  n3 handles it
//	1.479122  n3 starts writing
//	1.479473  n3 has written                   begins a step: it has waited for the disk
//	1.479475  n1 commits an earlier entry      begins a step: it is another node
//	1.479480  n3 answers                       the same, because a step has no holes
//
// So a cause can be in an earlier step than its effect, and sentences must follow the links. Later instants never change
// whether an instant begins a step. That is why a growing run has the same steps as its recording.

// pauseMax is the longest time between two instants of a step. No state shows that a node waits for one of raft's timers.
const pauseMax = sm.Time(2 * time.Millisecond)

// StepBounds returns the half-open range of events in the step of event i. If i is out of range, both results are the nearest end
// of the timeline.
func StepBounds(t *replay.Timeline, i int) (from, to int) {
	switch {
	case i < 0:
		return 0, 0
	case i >= t.Events():
		return t.Events(), t.Events()
	}

	from = startOfInstant(t, i)
	for continuesStep(t, from) {
		from = startOfInstant(t, from-1)
	}
	return from, EndOfStep(t, i)
}

// EndOfStep returns the position after the step of event i. If there is no such event, the nearest one counts.
func EndOfStep(t *replay.Timeline, i int) int {
	end := t.EndOfInstant(i)
	for continuesStep(t, end) {
		end = t.EndOfInstant(end)
	}
	return end
}

// EndsStep reports whether event i is the last one of its step. It does not search for the step's bounds.
func EndsStep(t *replay.Timeline, i int) bool {
	endsInstant := i+1 >= t.Events() || clockAt(t, i+1) != clockAt(t, i)
	return endsInstant && !continuesStep(t, i+1)
}

func clockAt(t *replay.Timeline, i int) sm.Time { return t.At(i + 1).Now() }

func startOfInstant(t *replay.Timeline, i int) int {
	if now := clockAt(t, i); now > math.MinInt64 {
		return t.AtTime(now - 1).Events()
	}
	return 0
}

// continuesStep reports whether the instant that begins with event i belongs to the step before it.
func continuesStep(t *replay.Timeline, i int) bool {
	hasRealClock := t.WallClock() || t.Joined()
	if !hasRealClock || i <= t.FirstEvent() || i >= t.Events() {
		return false
	}

	next := activityAt(t, i)
	switch {
	case next.hasCommand: // the commands of a plan or a line are one action
		last, _ := activityBefore(t, i)
		return last.hasCommand
	case isTypedCall(t, i-1): // it has no sentence without its effect, however late that is
		return true
	case followsPause(t, i), next.failsTest:
		return false
	case !next.hasWork:
		return true
	}

	last, ok := activityBefore(t, i)
	switch {
	case !ok: // raft often logs what it is about to do
		return true
	case last.failsTest: // the cockpit opens there, and must not tell what comes later
		return false
	case last.hasCall: // the request is the first step of a call, as in virtual time
		return false
	case last.hasCommand:
		return last.intervenes
	case !last.hasResult: // a step is more than a request that changes hands
		return true
	case !next.hasResult:
		return false
	}
	return next.node == last.node && !next.wakes && !next.hasCall
}

func followsPause(t *replay.Timeline, i int) bool { return clockAt(t, i)-clockAt(t, i-1) > pauseMax }

func isTypedCall(t *replay.Timeline, i int) bool {
	if !t.IsGiven(i) {
		return false
	}

	switch c := t.CommandAt(i); c.Typed.(type) {
	case grammar.Write, grammar.Read:
		return !c.Refused
	}
	return false
}

// instantActivity is who acts in an instant, and why.
type instantActivity struct {
	hasWork   bool   // more than lines of raft's log, notes, links and details of operations
	hasResult bool   // more than a request that changes hands
	node      string // the last one that works
	wakes     bool   // the node has waited until now
	hasCall   bool   // a client makes a request
	failsTest bool   // the user's test fails, which no node does

	hasCommand bool // of the user
	intervenes bool // the command changes the cluster
}

// activityAt returns the activity of the instant that begins at a position.
func activityAt(t *replay.Timeline, from int) (a instantActivity) {
	for i, end := from, min(t.EndOfInstant(from), from+eventsMax); i < end; i++ {
		e := t.Event(i)
		m := t.Machine(e.Machine)
		switch {
		case e.Type == sm.Command && t.IsGiven(i):
			c := t.CommandAt(i)
			a.hasCommand = true
			a.intervenes = !c.Class.Passive() && !c.Refused
		case testfail.IsEvent(e):
			a.failsTest = true
		case isWork(m, &e):
			a.hasWork = true
			a.hasResult = a.hasResult || !isHandover(t.At(end), m, &e)
			a.node = actorOf(m, &e)
			a.wakes = a.wakes || wakesNode(t, m, &e, from)
			a.hasCall = a.hasCall || e.Type == sm.Born && m != nil && catalog.IsCall(m.Kind().Model())
		}
	}
	return a
}

// activityBefore returns the last work or command before a position. ok is false if there was a pause since.
func activityBefore(t *replay.Timeline, i int) (_ instantActivity, ok bool) {
	for i > t.FirstEvent() && !followsPause(t, i) {
		i = startOfInstant(t, i-1)
		if a := activityAt(t, i); a.hasWork || a.hasCommand || a.failsTest {
			return a, true
		}
	}
	return instantActivity{}, false
}

func isWork(m *replay.Machine, e *sm.Event) bool {
	switch e.Type {
	case sm.Born, sm.Failed, sm.Abandoned:
		return true
	case sm.Moved: // the receiver's own operation has already said that it answers
		return !enters(m, e, catalog.Answered)
	case sm.Attributed: // a node forgets its leader before it changes its role
		return m != nil && e.Key == catalog.AttrLeader
	}
	return false
}

// isHandover reports whether an event only brings a request closer to raft. If raft is busy, the arrival begins a wait.
func isHandover(v replay.View, m *replay.Machine, e *sm.Event) bool {
	if enters(m, e, catalog.Received) {
		return busyWith(v, e.Node) == ""
	}
	return enters(m, e, catalog.Delivered) || enters(m, e, catalog.Processing)
}

func enters(m *replay.Machine, e *sm.Event, state string) bool {
	return m != nil && facts.IsMove(e.Type) && m.Kind().StateName(e.State) == state
}

// actorOf returns the node that causes an event. A message belongs to its sender, but the receiver takes it.
func actorOf(m *replay.Machine, e *sm.Event) string {
	if enters(m, e, catalog.Delivered) {
		_, receiver, _ := m.Ends()
		return receiver
	}
	return e.Node
}

// wakesNode reports whether an event ends a wait. Its instant begins at from.
func wakesNode(t *replay.Timeline, m *replay.Machine, e *sm.Event, from int) bool {
	if m != nil && m.BornEvent() >= from { // a quiet message is only recorded once it matters, with all its past
		return m.Kind().Model() == catalog.Node
	}

	wait := waitEndedBy(m, e)
	return wait == waitsAlways || wait == waitsIfBusy && isOvertaken(t, m, from)
}

// waitEndedBy returns how an operation has waited for an event.
func waitEndedBy(m *replay.Machine, e *sm.Event) stateWait {
	if e.Type != sm.Moved && e.Type != sm.Failed {
		return waitsNever
	}
	if m == nil { // an entry that a long run has forgotten
		if e.From == catalog.EntryApplying {
			return waitsAlways
		}
		return waitsNever
	}

	kind := m.Kind().Model()
	givesUp := e.Type == sm.Failed && catalog.IsMessage(kind) // the sender waits in every state
	endsLife := kind == catalog.Node && m.Kind().Is(e.State, sm.Final)
	if givesUp || endsLife {
		return waitsAlways
	}
	return waitIn(kind, m.Kind().StateName(e.From))
}

// isOvertaken reports whether another wait has ended between the birth of a queued operation and a position.
func isOvertaken(t *replay.Timeline, queued *replay.Machine, to int) bool {
	from := max(t.EndOfInstant(queued.BornEvent()), t.FirstEvent())
	for i := to - 1; i >= from; i-- {
		if e := t.Event(i); waitEndedBy(t.Machine(e.Machine), &e) != waitsNever {
			return true
		}
	}
	return false
}
