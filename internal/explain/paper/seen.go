package paper

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// differenceSign is how a run shows a difference.
type differenceSign struct {
	reason recordedReason
	onlyIf func(nodeDecision) bool // nil if the reason is enough
	note   string                  // with {node}, {peer} and {term} of the decision
}

func (s differenceSign) fits(d nodeDecision) bool {
	return s.reason == d.recordedReason && (s.onlyIf == nil || s.onlyIf(d))
}

// SeenDifferences collects the first proof of each difference in a run. It leaves out those that every run has, like the first term.
type SeenDifferences struct{ all []firstProof }

type firstProof struct {
	subject  string
	at       sm.Time
	text     string
	election sm.ID // in which a vote was refused, or 0
}

// Add searches the events of an instant, from (included) to (excluded).
func (s *SeenDifferences) Add(t *replay.Timeline, from, to int) {
	before := t.At(from)
	after := t.At(to)
	for i := from; i < to; i++ {
		if d := decisionAt(before, after, i); d.recordedReason != (recordedReason{}) {
			s.add(d)
		}
	}

	// A refusal has decided nothing if the candidate wins that election anyway.
	s.all = slices.DeleteFunc(s.all, func(x firstProof) bool { return x.election != 0 && facts.IsIn(after.Machine(x.election), catalog.Won) })
}

func (s *SeenDifferences) add(d nodeDecision) {
	for _, row := range Differences {
		isSeen := slices.ContainsFunc(s.all, func(x firstProof) bool { return x.subject == row.Subject })
		if isSeen || !row.shownBy.fits(d) {
			continue
		}

		values := strings.NewReplacer("{node}", d.node, "{peer}", d.peer, "{term}", fmt.Sprint(d.term))
		x := firstProof{subject: row.Subject, at: d.after.Now(), text: values.Replace(row.shownBy.note)}
		if election := d.after.Newest(catalog.Election, d.peer); facts.IsKind(d.op, catalog.Vote) && election.Known() {
			x.election = election.ID()
		}
		s.all = append(s.all, x)
	}
}

// Lines returns a line for each difference, in the order of the run.
func (s *SeenDifferences) Lines() (lines []string) {
	for _, x := range s.all {
		lines = append(lines, fmt.Sprintf("At %s, %s See %q in raftscope help %s.", human.Rounded(x.at, 3), x.text, x.subject, Topic))
	}
	return lines
}
