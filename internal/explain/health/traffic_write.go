package health

import (
	"slices"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
)

// ExplainedWrite is a write with the main cause of its duration.
type ExplainedWrite struct {
	replay.MachineView // its newest attempt

	Status replay.CallStatus
	Took   sm.Time // so far, if it is pending

	// Brief names the main cause, and Full says more. Both are empty if the write took no time, and Full also if it is pending.
	Brief, Full string
	// Delayed names the main cause and the fault behind most of it, in fewer words than Full. It is empty without such a fault.
	Delayed string
}

// ExplainWrite returns the write that an attempt belongs to, with its causes.
func ExplainWrite(v replay.View, attempt *replay.Machine) ExplainedWrite {
	last := facts.LastAttempt(v, attempt)
	status := v.Status(last.Machine)

	explain := endedWrite
	if status.IsPending() {
		explain = openWrite
	}
	x := explain(v, last)
	x.Status = status
	return x
}

// explain is ExplainWrite, but it traces a write that has ended only once.
func (w *TrafficWindow) explain(v replay.View, exec *replay.Machine) ExplainedWrite {
	if v.Of(exec).Open() || v.Status(exec).IsPending() {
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

// openWrite only says what a write waits for now. It may have waited behind thousands of others, and its path would be traced again each time.
func openWrite(v replay.View, m replay.MachineView) ExplainedWrite {
	first := facts.FirstAttempt(v, m.Machine)
	return ExplainedWrite{MachineView: m, Took: v.Now() - first.Born(), Brief: latency.PendingCall(v, m).Name()}
}

func endedWrite(v replay.View, m replay.MachineView) ExplainedWrite {
	x := ExplainedWrite{MachineView: m, Took: facts.CallOf(v, m.Machine).Took}
	main := latency.MainCause(latency.CallPath(v, m.Machine))
	if main.Took == 0 {
		return x
	}
	x.Brief = main.Name
	x.Full = main.Sentence()

	fault, isFault := main.Detail().Root().(latency.InjectedFault)
	faulted := main.Time(func(s latency.PathStretch) bool { return s.Root() == fault })
	if isFault && !fault.Held && faulted > main.Took/2 {
		x.Delayed = main.Cause.Name() + ", delayed by " + fault.Noun()
	}
	return x
}

// fateExample is the newest write of a fate, with the main clause of its reason.
type fateExample struct {
	write    *replay.Machine
	reason   string
	diverged []string // the nodes with wrong data, which the reason names until a snapshot or a restart repairs them
}

// addReasons sets Traffic.Reasons. A reason takes milliseconds, so it is only found anew if it can have changed.
func (w *TrafficWindow) addReasons(f *Traffic) {
	var diverged []string
	for _, node := range f.View.Roster() {
		if _, isWrong := f.View.Diverged(node); isWrong {
			diverged = append(diverged, node)
		}
	}

	for i, writes := range f.ByFate {
		fate := facts.WriteFate(i)
		if len(writes) == 0 || fate == facts.NeverStored { // the error says why
			continue
		}

		newest := writes[len(writes)-1].Machine
		if known := w.examples[fate]; known.write != newest || !fate.Decided() || !slices.Equal(known.diverged, diverged) {
			reason := blame.Explain(f.View, f.View.Of(newest), nil)
			w.examples[fate] = fateExample{newest, narrate.ReasonOf(f.View, &reason).First, diverged}
		}
		f.Reasons[fate] = w.examples[fate].reason
	}
}
