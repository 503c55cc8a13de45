package peek

import (
	"slices"
	"strings"

	"raftscope/engine/app"
)

// metricWitness supplies the stack for events that raft causes without a call to us. For example, the probe notices a commit
// later in the instant, on a goroutine that has nothing to do with it. But raft emits a metric a few lines from the cause.
type metricWitness struct {
	recorders []string // our functions that record such events
	metrics   []string
	step      int // +1 if raft emits the metric after the event is recorded, -1 if before
}

// witnesses are tried in order, because the other recorders also notice commits.
var witnesses = []*metricWitness{
	{[]string{"probe.(*Probe).observeCommit", "probe.(*Probe).commit"}, []string{"raft.commitTime", "raft.rpc.appendEntries.processLogs"}, -1},
	{[]string{"probe.(*Request).Answered"}, []string{"raft.rpc.appendEntries", "raft.rpc.requestVote", "raft.rpc.installSnapshot"}, -1},
	{[]string{"probe.(*Probe).Apply"}, []string{"raft.apply"}, +1},
	{[]string{"probe.(*Probe).Barrier"}, []string{"raft.barrier"}, +1},
	{[]string{"simnet.(*pipeline).resolve"}, []string{"raft.replication.appendEntries.rpc"}, +1},
}

// witnessFor returns the witness that an event with this stack needs, or nil.
func witnessFor(stack callStack) *metricWitness {
	for _, w := range witnesses {
		if slices.ContainsFunc(w.recorders, stack.callees().has) {
			return w
		}
	}
	return nil
}

// find returns the position of the witness for an event among the calls of an instant. Without one, it returns the event's.
func (w *metricWitness) find(calls []tracedCall, event int) int {
	for i := event; 0 <= i && i < len(calls); i += w.step {
		if calls[i].witness == w {
			return i
		}
	}
	return event
}

// witness takes the stack of a metric, if a witness needs it. The tracer may be nil.
func (t *Tracer) witness(key []string) {
	if t == nil || app.LabelSet() == nil { // a raft without labels is a model, which has no events
		return
	}
	name := strings.Join(key, ".")
	for _, w := range witnesses {
		if slices.Contains(w.metrics, name) {
			t.take(w)
		}
	}
}
