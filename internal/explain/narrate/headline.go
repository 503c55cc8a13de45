package narrate

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Headline is a finding about one machine, as sentences. All parts are safe to print to a terminal.
type Headline struct {
	Text  string // "set x 10 is waiting for n2's disk."
	More  string // a second sentence that may be left out: "1 node has stored it; 2 are needed."
	Side  string // a label at the right end: "client"
	Value string // its value: "no answer yet", "ok", "error: leadership lost"
}

// Violation returns the headline of a violation. That of an app begins with its field, which a narrow screen must not cut off.
func Violation(b rules.Violation) string {
	if stall, ok := facts.HeldStallOf(b); ok {
		return HeldStall(stall) + "."
	}

	sentence, postscript := splitViolation(b)
	sentence = human.Clip(sentence, sentenceMax)
	if b.App {
		sentence = strings.TrimSuffix(sentence, ".") + " (" + clipLabel(b.Rule) + ")"
	} else {
		sentence = "An invariant is broken: " + sentence
	}
	return human.Sentence(human.Clean(sentence + postscript))
}

// stateDoc is the first sentence about the machine's state in the run's own list of kinds.
func stateDoc(m replay.MachineView) string {
	return human.Sentence(firstClause(stateMeaning(m, m.State())))
}

const sentenceMax = 300 // characters of a text from elsewhere, within a sentence

// explainedHeadline is a headline with its explanation.
type explainedHeadline struct {
	Headline
	Fate     string  // the beginning of Text, if that only repeats the verdict; see CourseOf
	Where    string  // More, if that only repeats the table of copies
	Since    sm.Time // when the wait in Text began, or 0
	Sequel   string  // a sentence that findingOf adds to Text, once that has its suffix
	Why      string
	Lead     string             // stands before the reason, and Why after it
	Call     replay.MachineView // whose reason explains it, or the zero view
	Entry    *replay.Machine    // the same
	Broken   *rules.Violation   // that the headline states, or nil
	Shutdown bool               // it begins with a shutdown that hangs
	Absent   bool               // it names the voters without which there is no majority
	Stalled  bool               // no request that could make the majority is in flight, and Since dates that whole wait
	Located  bool               // it names the message or the disk that a majority waits for
	Named    namedFaults
}

// newHeadline returns a finding whose headline is one sentence. Further sentences explain it, and may be empty.
func newHeadline(text string, why ...string) explainedHeadline {
	return explainedHeadline{Text: human.Sentence(text), Why: JoinSentences(why...)}
}

// HeadlineOf says the most important thing about a machine at this moment: what it is waiting for,
// or how it ended. If m is nil or was not born yet, it says what the cluster as a whole does.
func HeadlineOf(v replay.View, m *replay.Machine) Headline {
	h, _ := findingOf(v, m, nil).cleaned()
	return h
}

// Describe returns the results of HeadlineOf and Explain, at the cost of one. path is that of m, or nil if the caller has none.
func Describe(v replay.View, m *replay.Machine, path []latency.PathStretch) (h Headline, why string) {
	return findingOf(v, m, path).withReason(v, path).cleaned()
}

// DescribeWrite is DescribeSpelledOut for a caller that has the reason.
func DescribeWrite(v replay.View, write *replay.Machine, path []latency.PathStretch, r ReasonText) (h Headline, why string) {
	f := findingOf(v, write, path).spelledOut(v)
	f.Why = JoinSentences(f.Lead, r.Full, f.Why)
	return f.cleaned()
}

// withReason completes the explanation. That costs more than all the rest, so a headline does without it.
func (f explainedHeadline) withReason(v replay.View, path []latency.PathStretch) explainedHeadline {
	r := blame.Explain(v, f.Call, path)
	if f.Entry != nil {
		r = blame.ExplainEntry(v, f.Entry)
	}
	f.Why = JoinSentences(f.Lead, ReasonOf(v, &r).Full, strings.TrimSpace(f.Why))
	return f
}

// cleaned returns the texts of a finding, safe to print to a terminal.
func (f explainedHeadline) cleaned() (h Headline, why string) {
	return Headline{Text: human.Clean(f.Text), More: human.Clean(f.More), Side: human.Clean(f.Side), Value: human.Clean(f.Value)}, human.Clean(f.Why)
}

// Explain says why a machine is where it is and what must happen next, in a few short
// sentences. It is empty if there is nothing to add to the headline.
func Explain(v replay.View, m *replay.Machine) string {
	_, why := Describe(v, m, nil)
	return why
}

func findingOf(v replay.View, m *replay.Machine, path []latency.PathStretch) explainedHeadline {
	w := v.Of(m)
	return completeHeadline(v, kindFinding(v, w, path), w)
}

// completeHeadline adds to the finding of a machine what matters more, or besides.
func completeHeadline(v replay.View, f explainedHeadline, w replay.MachineView) explainedHeadline {
	f = withStuck(v, f, w)
	if d, ok := detourOf(v, w); ok {
		f = withDetour(f, d)
	}
	if !w.Known() {
		return withShutdown(v, f)
	}
	f = withPayload(v, f, w)
	f.Text = JoinSentences(f.Text, f.Sequel)
	f = withData(v, f, w)
	f = withAnswers(v, f, w)
	f = withPanic(v, f, w)
	f = withViolation(v, f, w)
	return withLoss(v, f, w)
}

func withViolation(v replay.View, f explainedHeadline, w replay.MachineView) explainedHeadline {
	if b, ok := BrokenBy(v, w); ok && !hasOutlivedStall(v, w, b) {
		if cause, _ := whyNoStart(v, w); cause != "" { // the cause is in its files, and not a mistake of raft
			f.More = "This breaks " + facts.Invariant(v, clipLabel(b.Rule)) + "."
			return f
		}
		f.Broken = new(b)
		f.Text, f.More = violationSeenFrom(v, b)
		if facts.IsHeldStall(b) {
			f.Why = "A stall loses no data. raftscope check reports it as " + b.Rule + ", because raft does not replace a leader whose disk hangs."
			return f
		}
		rule, _ := rules.Named(b.Rule)
		f.Why = Around("The invariant says: ", rule.Doc, "")
	}
	return f
}

// BrokenBy returns the newest violation that involves a machine, or the entry of a request.
func BrokenBy(v replay.View, m replay.MachineView) (b rules.Violation, ok bool) {
	if b, ok = v.BrokenBy(m.Machine); ok || !catalog.IsUserRequest(m.Kind().Model()) {
		return b, ok
	}
	return v.BrokenBy(v.Outcome(m.Machine).Entry)
}

func kindFinding(v replay.View, m replay.MachineView, path []latency.PathStretch) explainedHeadline {
	if !m.Known() {
		return clusterFinding(v)
	}
	if v.Timeline().Traced() && m.Abandoned() {
		return newHeadline(human.Capital(tracedMove(m)))
	}
	//raftscope:covers simulatedKind joinedKind
	//raftscope:except userRequestKind messageKind: the next switch has them
	//raftscope:except Join JoinedServer: otherFinding has them
	switch m.Kind().Model() {
	case catalog.Apply:
		return applyFinding(v, m)
	case catalog.Entry:
		return entryFinding(v, m)
	case catalog.FSMApply:
		return newHeadline(fsmApplyWords(m))
	case catalog.Append, catalog.Compact, catalog.Meta, catalog.Restore:
		return diskFinding(v, m)
	case catalog.Truncate:
		return truncateFinding(v, m)
	case catalog.Snapshot:
		return snapshotFinding(v, m)
	case catalog.DiskBarrier:
		return barrierFinding(m)
	case catalog.AppendFollower:
		return appendFinding(v, m)
	case catalog.Vote:
		return voteFinding(v, m)
	case catalog.Install:
		return installFinding(v, m)
	case catalog.Replication:
		return replicationFinding(v, m)
	case catalog.Election:
		return electionFinding(v, m)
	case catalog.Node:
		return nodeFinding(v, m)
	}
	switch kind := m.Kind().Model(); {
	case catalog.IsUserRequest(kind):
		return callFinding(v, m, path)
	case catalog.IsMessage(kind):
		return messageFinding(v, m)
	case catalog.IsDqlite(kind):
		return newHeadline(dqliteWords(v, m))
	case catalog.IsDerived(kind):
		return derivedFinding(m)
	}
	return otherFinding(m)
}

// otherFinding describes a machine by its label and its state.
func otherFinding(m replay.MachineView) explainedHeadline {
	return newHeadline(PlainLabel(m).What+": "+m.StateName(), stateDoc(m))
}
