package latency

import (
	"slices"
	"sort"
	"strings"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// main adds a wait for a node's main goroutine, and follows it to what blocked that. idle is the cause while nothing did.
func (t *tracer) main(node string, from, to sm.Time, idle Resource, via ...Blocker) {
	via = t.then(via, MainGoroutine{node})
	checked, full := false, false
	rest := func(a, b sm.Time) {
		if !checked && (a < b || t.explains) {
			checked, full = true, t.fsmQueueFull(node, from, to)
		}
		if full {
			t.applies(Cause{OnFullQueue, node}, a, b, t.then(via, fsmQueue))
		} else {
			t.wait(Cause{idle, node}, a, b, t.then(via, Unexplained{})...)
		}
	}
	if t.ledgers != nil {
		rest(t.fromLedger(node, from, to), to)
		return
	}
	t.mainWork(node, from, to, via, rest)
}

// mainKinds are the operations that block the main goroutine. One that contains others comes before them.
var mainKinds = []*sm.Kind{catalog.Install, catalog.UserRestore, catalog.Restore, catalog.Meta, catalog.Append, catalog.Truncate}

// mainWork adds the times in which the events show what blocks a main goroutine. It calls rest for the others.
func (t *tracer) mainWork(node string, from, to sm.Time, via []Blocker, rest func(from, to sm.Time)) {
	kinds := mainKinds
	if t.backgroundDisk() {
		kinds = kinds[:slices.Index(kinds, catalog.Truncate)]
	}
	t.v.Pauses(node, from, to).Split(from, to, func(from, to sm.Time, paused bool) {
		if paused {
			t.wait(Cause{OnProcess, node}, from, to, t.then(via, Halted{node, HaltPaused})...)
		} else {
			t.mainOperations(kinds, node, from, to, via, rest)
		}
	})
}

func (t *tracer) mainOperations(kinds []*sm.Kind, node string, from, to sm.Time, via []Blocker, rest func(from, to sm.Time)) {
	if len(kinds) == 0 {
		rest(from, to)
		return
	}
	t.during(kinds[0], node, from, to, func(m *replay.Machine, from, to sm.Time) {
		switch kind := kinds[0]; {
		case m == nil:
			t.mainOperations(kinds[1:], node, from, to, via, rest)
		case kind == catalog.Install || kind == catalog.UserRestore:
			busy := t.restoring(m, from, to)
			if from < busy.From || from == to {
				t.mainOperations(kinds[1:], node, from, busy.From, via, rest)
			}
			if busy.From < busy.To {
				t.restoreSteps(m, busy.From, busy.To, via)
			}
			if busy.To < to {
				t.mainOperations(kinds[1:], node, busy.To, to, via, rest)
			}
		case kind == catalog.Restore:
			t.behind(Cause{OnRestore, node}, m, from, to, via...)
		default:
			t.disk(m, from, to, via...)
		}
	})
}

// restoring returns the part of a time in which an install or a user's restore has the main goroutine.
func (t *tracer) restoring(m *replay.Machine, from, to sm.Time) Span {
	began, ended := t.entered(m, catalog.Processing), forever
	if m.Kind().Model() == catalog.UserRestore { // no state says when raft takes it
		ended = t.entered(m, m.Kind().StateName(catalog.UserRestoreRestored))
		for link := range t.v.Of(m).EffectsBack {
			began = min(began, link.Machine.Born())
		}
	}
	began = min(max(began, from), to)
	return Span{began, min(max(ended, began), to)}
}

// restoreSteps adds a wait for an install or a user's restore. Both write a snapshot, and then queue for the state machine.
func (t *tracer) restoreSteps(m *replay.Machine, from, to sm.Time, via []Blocker) {
	c := Cause{OnRestore, m.Node()}
	if !t.explains {
		t.wait(c, from, to)
		return
	}
	via = t.then(via, operation(m, to-from))
	between := func(end sm.Time) {
		if n := t.at(from).Node(c.Node); n.Commit > n.Applied && from < end {
			t.applies(c, from, end, t.then(via, StateMachine{c.Node}))
		} else if from < end {
			t.wait(c, from, end, via...)
		}
	}
	for _, link := range t.v.Of(m).Effects() {
		step := link.Machine
		if born, end := max(from, step.Born()), min(to, t.endOf(step)); catalog.IsDisk(step.Kind().Model()) && born < end {
			between(born)
			t.behindSnapshots(c, step, born, end, via, func(from, to sm.Time) { t.behind(c, step, from, to, via...) })
			from = end
		}
	}
	between(to)
}

// fsmQueueFull reports whether a main goroutine that had nothing else to do in some time was blocked in processLogs. No event
// says so. In virtual time, nothing else can keep it while the state machine has work. On a real clock, the state machine must
// be behind by enough disk writes, because each makes at most two batches.
func (t *tracer) fsmQueueFull(node string, from, to sm.Time) bool {
	const noticeable = 1e6 // on a real clock, every request waits a little
	if !t.virtual() && to-from < noticeable {
		return false
	}
	for _, at := range [...]sm.Time{from, from + (to-from)/2, max(from, to-1)} {
		then := t.at(at)
		n := then.Node(node)
		if n.Commit <= n.Applied+uint64(fsmQueue.Size) {
			continue
		}
		if t.virtual() {
			return true
		}
		writes := then.ByKindOn(catalog.Append, node)
		applied := sort.Search(len(writes), func(i int) bool {
			_, last, _ := writes[i].Range()
			return last > n.Applied
		})
		if 2*(len(writes)-applied) > fsmQueue.Size {
			return true
		}
	}
	return false
}

// backgroundDisk reports whether raft continues while its log is truncated: disk-mode=pipelined.
func (t *tracer) backgroundDisk() bool { return t.option("disk-mode") == "pipelined" }

// option returns the value of an option in the cluster command, or "".
func (t *tracer) option(name string) string {
	if commands := t.v.Commands(); t.cluster == "" && len(commands) > 0 {
		t.cluster = t.v.Timeline().Event(int(commands[0])).Text
	}
	for rest := t.cluster; rest != ""; {
		var word string
		word, rest, _ = strings.Cut(rest, " ")
		if key, value, _ := strings.Cut(word, "="); key == name {
			return value
		}
	}
	return ""
}
