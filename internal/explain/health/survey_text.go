package health

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
)

// listedMax is how many incidents of one kind a text has.
const listedMax = 3

// Told returns the findings for a text: each thing once, and only the worst incidents of each kind. The last ones count the others.
func (all Findings) Told() Findings {
	told := all.Where(isTold).joinOutages()
	for _, kind := range worstFirst {
		var same []*Finding
		for i := range told {
			if told[i].Incident.Kind == kind {
				same = append(same, &told[i])
			}
		}
		if len(same) <= listedMax {
			continue
		}
		slices.SortStableFunc(same, func(a, b *Finding) int {
			return cmp.Or(a.rank-b.rank, cmp.Compare(b.Incident.Took(), a.Incident.Took()))
		})
		for _, f := range same[listedMax:] {
			f.Quiet = true
		}
		line := notListed(kind, len(same)-listedMax)
		told = append(told, Finding{Kind: kind, Line: line, Text: human.Sentence(human.Capital(line)), rank: len(worstFirst)})
	}
	return told.Where(isTold)
}

func isTold(f Finding) bool { return !f.Quiet }

// joinOutages tells the end of a leader once if that has stopped the writes. Its stall takes in the time without a leader,
// and the node's return. It changes all.
func (all Findings) joinOutages() Findings {
	for i, stall := range all {
		c := stall.Incident.Change
		if stall.Kind != Stall || c.Ending == SteppedDown {
			continue
		}
		failover := all.beginsWith(c, Failover)
		if failover == nil || failover.Incident.Took() < stall.Incident.Took()/2 { // a brief one does not explain the stall
			continue
		}
		if stall.Incident.Open && !failover.Incident.Open { // neither the stall nor the sequel says how the leader ended
			continue
		}
		all[i].Text += " " + failover.sequel
		failover.Quiet = true
		if down := all.beginsWith(c, Down); down != nil && down.sequel != "" {
			all[i].Text += " " + down.sequel
			down.Quiet = true
		}
	}
	return all.Where(isTold)
}

// beginsWith returns the told incident of a kind that begins with the end of a leadership, or nil.
func (all Findings) beginsWith(c LeaderChange, kind Kind) *Finding {
	for i := range all {
		if f := &all[i]; f.Kind == kind && !f.Quiet && f.Incident.Node == c.Old && f.From == c.From {
			return f
		}
	}
	return nil
}

// Texts returns the Text of each finding.
func (all Findings) Texts() (texts []string) {
	for _, f := range all {
		texts = append(texts, f.Text)
	}
	return texts
}

// Sentences words a survey with Figures. The answer has what matters and how long writes take, so it is never empty.
func (s *Survey) Sentences() (answer, others []string) {
	told := s.Findings.Told()
	answer = told.Where(Finding.Matters).Texts()
	if !slices.ContainsFunc(told, func(f Finding) bool { return f.isPhase }) {
		overall := s.Writes
		overall.Phases = nil
		answer = append(answer, overall.Headline())
	}
	for _, f := range told {
		switch {
		case f.Matters():
		case f.Kind == SlowWrites:
			answer = append(answer, f.Text)
		default:
			others = append(others, f.Text)
		}
	}
	return answer, others
}

// Answers is latency.Summary.Answers, or "all ok" if that is so and all is clear.
func (s *Survey) Answers() string {
	if w := &s.Writes; s.AllClear() && w.OK == w.Finished()+w.Pending {
		return "all ok"
	}
	return s.Writes.Answers()
}

// Text returns the sentences and the tables of a survey with Figures.
func (s *Survey) Text() string {
	lines, others := s.Sentences()
	if n := s.Writes.Finished() + s.Writes.Pending; n > 0 {
		lines = append(lines, human.Plural(n, "write")+": "+s.Answers())
	}
	if len(others) > 0 {
		lines = append(append(lines, ""), others...)
	}
	return strings.Join(lines, "\n") + "\n" + s.Writes.Tables(s.Slowest)
}
