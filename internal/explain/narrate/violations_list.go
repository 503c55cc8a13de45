package narrate

import (
	"slices"
	"strings"

	"raftscope/replay/rules"
)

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
