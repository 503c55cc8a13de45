package health

import (
	"raftscope/internal/base/calls"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
)

// Write is a write with its critical path.
type Write struct {
	replay.MachineView // its newest attempt

	Status calls.Status
	Took   sm.Time           // so far, if it is pending
	Path   []latency.Stretch // without causes, if it is pending
	Why    latency.Stretch   // what it waits for now, if it is pending

	// Brief names the main cause, and Full says more. Both are empty if the write took no time, and Full also if it is pending.
	Brief, Full string
	// Delayed names the main cause and the fault behind most of it, in fewer words than Full. It is empty without such a fault.
	Delayed string
}

// ExplainWrite returns the write that an attempt belongs to, with its causes.
func ExplainWrite(v replay.View, attempt *replay.Machine) Write {
	last := facts.LastAttempt(v, attempt)
	status := facts.StatusOf(v, last.Machine)

	explain := endedWrite
	if status.IsPending() {
		explain = openWrite
	}
	x := explain(v, last)
	x.Status = status
	return x
}

// explain is ExplainWrite, but it traces a write that has ended only once.
func (w *TrafficWindow) explain(v replay.View, exec *replay.Machine) Write {
	if v.Of(exec).Open() || facts.StatusOf(v, exec).IsPending() {
		return ExplainWrite(v, exec)
	}
	x, ok := w.known[exec]
	if !ok {
		x, ok = w.stale[exec]
	}
	if !ok {
		x = ExplainWrite(v, exec)
	}
	w.known[exec] = x
	return x
}

// openWrite has only stages. The write may have waited behind thousands of others, and its path would be traced again each time.
func openWrite(v replay.View, m replay.MachineView) Write {
	first := facts.FirstAttempt(v, m.Machine)
	parts := latency.CallInOrder(v, first)
	x := Write{MachineView: m, Path: make([]latency.Stretch, len(parts)), Why: latency.PendingCall(v, m)}
	for i, p := range parts {
		x.Path[i] = latency.Stretch{Part: p, Own: true}
	}
	x.Took = v.Now() - first.Born()
	x.Brief = x.Why.Name()
	return x
}

func endedWrite(v replay.View, m replay.MachineView) Write {
	x := Write{MachineView: m, Path: latency.CallPath(v, m.Machine), Took: facts.CallOf(v, m.Machine).Took}
	main := latency.MainCause(x.Path)
	if main.Took == 0 {
		return x
	}
	x.Brief = main.Name
	x.Full = main.Sentence()

	fault, isFault := main.Detail().Root().(latency.Fault)
	faulted := main.Time(func(s latency.Stretch) bool { return s.Root() == fault })
	if isFault && !fault.Held && faulted > main.Took/2 {
		x.Delayed = main.Cause.Name() + ", delayed by " + fault.Noun()
	}
	return x
}
