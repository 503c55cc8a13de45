package narrate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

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

// One power cut or wipe can break five invariants. Each violation names it, because a reader may only see that one. A list names
// the broken assumption once:
//
//	n3 leads term 3, but its log lacks entry 2/3. Raft cannot prevent that: n2 was wiped at 1.436 s, while it was a voter. To be safe, ...
//	entry 2/3 is committed on n1, and at the same index entry 3/3 on n3. Same cause

// ViolationList shortens violations that a reader gets one after the other. The zero value is ready.
type ViolationList struct {
	explained []rules.Assumption
	previous  rules.Outages // of the violation before
}

// Follows tells the list which text stands before it. It does not explain again what that has explained.
func (l *ViolationList) Follows(text string) {
	for _, a := range [...]rules.Assumption{rules.DisksSync, rules.VotersKeepDisks} {
		if strings.Contains(text, a.Remedy()) {
			l.explained = append(l.explained, a)
		}
	}
}

// Next returns a violation without what the earlier ones have said about its outages.
func (l *ViolationList) Next(b rules.Violation) rules.Violation {
	outages := b.Reason.Tampering.Outages
	isSame := slices.Equal(outages, l.previous)
	l.previous = outages

	isNew := func(a rules.Assumption) bool { return !slices.Contains(l.explained, a) }
	switch broken := outages.Assumptions(); {
	case len(broken) == 0:
		return b
	case slices.ContainsFunc(broken, isNew):
		l.explained = append(l.explained, broken...)
		return b
	case isSame:
		return withCause(b, ". Same cause")
	}
	return withCause(b, ". Cause: "+outages.String())
}

// WithoutOutages returns a violation that names no power cut and no wipe, for a text that names them elsewhere.
func WithoutOutages(b rules.Violation) rules.Violation { return withCause(b, "") }

// withCause replaces what both sentences of a violation say about its outages.
func withCause(b rules.Violation, cause string) rules.Violation {
	sentence, postscript := splitViolation(b)
	b.Reason.Tampering.Outages = nil
	end := cause + b.Reason.Tampering.Postscript()

	b.Sentence = sentence + end
	if b.Reason.SpelledOut != "" {
		b.Reason.SpelledOut = strings.TrimSuffix(b.Reason.SpelledOut, postscript) + end
	}
	return b
}
