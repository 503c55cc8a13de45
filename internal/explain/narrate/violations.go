package narrate

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// SentenceAbout is Sentence for what TellInstant or Notable says about some events. If an app has broken an invariant there, the
// clause begins with the app's field, which keeps its case.
func SentenceAbout(v replay.View, from, to int, clause string) string {
	if t := v.Timeline(); t.App() != "" {
		for i := from; i < to; i++ {
			if slices.ContainsFunc(t.BrokenAt(i), func(b rules.Violation) bool { return b.App }) {
				return human.Sentence(human.Clean(clause))
			}
		}
	}
	return Sentence(v, clause)
}

// SpelledOut returns a violation with a sentence for readers who do not know that 3/5 is a term and an index.
func SpelledOut(b rules.Violation) rules.Violation {
	reason := b.Reason
	b.Sentence = cmp.Or(reason.SpelledOut, b.Sentence)
	if reason.Cause == catalog.ForbiddenMove {
		b.Sentence = moverOf(b) + " " + b.Sentence
	}
	return b
}

// moverOf names the machine that has made a forbidden move.
func moverOf(b rules.Violation) string {
	node := List(b.Nodes[:min(1, len(b.Nodes))]) // the others belong to what explains the move
	if entry := b.Reason.Entry; entry.Index > 0 {
		return fmt.Sprintf("%s's entry %d (term %d)", node, entry.Index, entry.Term)
	}
	return "an operation" + Around(" of ", node, "")
}

// WithoutAssignments returns a violation that does not list the changed variables, for a text that quotes their commands.
func WithoutAssignments(b rules.Violation) rules.Violation {
	sentence, _ := splitViolation(b)
	tampering := &b.Reason.Tampering
	*tampering = rules.Tampering{Election: tampering.Election, Logs: tampering.Logs, Outages: tampering.Outages}
	b.Sentence = sentence + tampering.Postscript()
	return b
}

// DescribeSpelledOut is Describe for those readers.
func DescribeSpelledOut(v replay.View, m *replay.Machine, path []latency.PathStretch) (h Headline, why string) {
	return findingOf(v, m, path).withReason(v, path).spelledOut(v).cleaned()
}

// HeadlineSpelledOut is HeadlineOf for those readers.
func HeadlineSpelledOut(v replay.View, m *replay.Machine) Headline {
	h, _ := findingOf(v, m, nil).spelledOut(v).cleaned()
	return h
}

func (f explainedHeadline) spelledOut(v replay.View) explainedHeadline {
	if f.Broken != nil {
		f.Text, f.More = violationSeenFrom(v, SpelledOut(*f.Broken))
	}
	return f
}
