package narrate

import (
	"slices"
	"strings"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// namedFaults has what the text of a waiting request says about faults.
type namedFaults struct {
	absent     []facts.PeerVoter    // it says why each of them cannot answer
	operations []replay.MachineView // it names their faults
}

// named returns the faults in the text of waits.
func (q *majorityWords) named(v replay.View) (n namedFaults) {
	group, _ := q.Deciding()
	if len(group) == 0 {
		return namedFaults{absent: q.Away}
	}

	for _, x := range group {
		switch {
		case !x.Fault.Slows():
		case x.Stage == facts.Storing:
			n.operations = append(n.operations, facts.MainBlockerOf(v, x.Node).Root)
		case x.Stage == facts.Sending, x.Stage == facts.Answering:
			n.operations = append(n.operations, x.Request)
		}
	}
	return n
}

// ReasonAfterHeadline is ReasonOf for a reader who has just read what a request waits for. It leaves out the faults that this has
// named. path is the request's critical path, or nil.
func ReasonAfterHeadline(v replay.View, request replay.MachineView, path []latency.PathStretch, r blame.Reason) ReasonText {
	if r.IsZero() || !request.Open() {
		return ReasonOf(v, &r)
	}

	f := callOutcome(v, request, it, path)
	if isReplaced := !strings.HasPrefix(completeHeadline(v, f, request).Text, f.Text); isReplaced {
		return ReasonOf(v, &r)
	}

	var named blame.Causes
	for _, x := range f.Named.absent {
		named = blame.Join(named, blame.Absence(v, request.Node(), x.Node, x.Absence))
	}
	for _, op := range f.Named.operations {
		named = blame.Join(named, slices.DeleteFunc(blame.Operation(v, op), func(position int) bool { return !isRule(v, position) }))
	}

	isTold := func(position int) bool { return named.Has(position) && !hasMoreToTell(v, position) }
	r.Causes = slices.DeleteFunc(slices.Clone(r.Causes), isTold)
	r.Aftermath = slices.DeleteFunc(slices.Clone(r.Aftermath), isTold)
	return ReasonOf(v, &r)
}

func isRule(v replay.View, position int) bool {
	_, ok := v.Timeline().CommandAt(position).Done().(grammar.Fault)
	return ok
}

// hasMoreToTell reports whether a reason knows more about a cause than "held", "delayed", "dropped", "down", "frozen" or "cut off":
// which error a rule injects, what a power cut has taken, or why a node has gone without a command.
func hasMoreToTell(v replay.View, position int) bool {
	switch c := v.Timeline().CommandAt(position).Done().(type) {
	case grammar.Fault:
		return c.Verb != grammar.Hold && c.Verb != grammar.Delay && c.Verb != grammar.Drop
	case grammar.Crash:
		return c.Power
	case grammar.Cut, grammar.Stop, grammar.Freeze:
		return false
	}
	return true
}
