package narrate

import (
	"math"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// violationOf describes a state change that package catalog does not allow.
func violationOf(v replay.View, m replay.MachineView, e *sm.Event, reader audience) string {
	name := "the run"
	if facts.IsKind(m, catalog.Entry) {
		name = m.Node() + "'s entry " + indexOf(m)
	} else if m.Known() {
		name = reader.name(v, m)
	}

	what := e.Text
	if move, objection, ok := catalog.ParseMove(e.Text); ok {
		what = "it " + move.SpelledOut(objection)
	}
	return "an invariant is broken by " + name + ": " + clipReason(what) + facts.TamperingAt(v).Postscript()
}

// deathWords describes a panic of raft. It ends the whole process of the cluster.
func deathWords(v replay.View, e *sm.Event) string {
	what := "raft dies on " + e.Node
	if e.Node == "" { // killed from outside, or not the fault of one node
		what = "the cluster's process dies"
	}
	return what + ": " + clipReason(e.Text) + facts.TamperingAt(v).Postscript()
}

// parseFault parses the fault attribute of an operation. It returns false for lost messages too:
// their text is a sentence already.
func parseFault(v replay.View, text string) (f catalog.Fault, ok bool) {
	f, ok = catalog.ParseFault(text)
	f.By, f.How, f.Error = faultRuleWords(v, f.By), clipReason(f.How), clipReason(f.Error)
	return f, ok && f.Verb != catalog.FaultLost
}

// faultRuleWords says what a rule is, because the faults menu does not show its number.
func faultRuleWords(v replay.View, by string) string {
	by = clipLabel(by)
	_, isRule := catalog.ParseHolds(by).Find(catalog.HoldByRule)
	switch {
	case !isRule:
		return by
	case facts.InLesson(v):
		return "an injected fault"
	}
	return "an injected fault (" + by + ")"
}

// What a user does to an operation, as the end of a sentence.
const (
	youHold  = ", which you hold"
	youDelay = ", which you delay"
)

// ByUser words the fault that slows an open operation down.
func ByUser(m replay.MachineView) string { return faultWords(facts.SlowingFault(m)) }

// faultWords returns one of these phrases, ", but n1 is frozen", or "" if no user interferes.
func faultWords(f facts.OperationFault) string {
	switch {
	case f.By.Cause == catalog.HoldFreeze:
		return ", but " + clipLabel(f.By.Node) + " is frozen"
	case f.Held():
		return youHold
	case f.Slows():
		return youDelay
	}
	return ""
}

func freezes(node string, on bool) string {
	if on {
		return node + " is frozen"
	}
	return node + " is thawed"
}

func pauses(node string, on bool) string {
	if on {
		return node + "'s process is paused"
	}
	return node + "'s process runs again"
}

// IsAnswerInFlight reports whether the answer is in flight, or was when the sender gave up.
func IsAnswerInFlight(m replay.MachineView) bool {
	if m.Open() {
		return m.StateName() == catalog.Answered
	}
	return answeredBefore(m, math.MaxInt)
}

// answeredBefore reports whether the message was answered before the event.
func answeredBefore(m replay.MachineView, event int) bool {
	for move := range m.EachMove {
		if move.Event < event && m.Kind().StateName(move.State) == catalog.Answered {
			return true
		}
	}
	return false
}

func diskFull(node string, full bool) string {
	if full {
		return node + "'s disk is full"
	}
	return node + "'s disk has room again"
}

// diskFills says that a disk is full now, and which writes fail.
func diskFills(v replay.View, node string) string {
	if facts.FailsOnlyGrowth(v, node) {
		return diskFull(node, true) + ": appends and snapshots fail, but it can still store a term or a vote"
	}
	return diskFull(node, true) + ": every write fails. That is the worst case. For ext4, add only=growth"
}

// unreadable names the entries that the disk cannot read. "" means that it has recovered.
func unreadable(node, indexes string) string {
	if indexes == "" {
		return node + "'s disk can read everything again"
	}
	return node + "'s disk cannot read entry " + indexes
}
