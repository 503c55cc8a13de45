package survey

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/summary"
)

// listedMax is how many incidents of one kind a text has.
const listedMax = 3

// Told returns the findings for a text: each thing once, and only the worst incidents of each kind. The last ones count the others.
func (all Findings) Told() Findings {
	told := all.Where(func(f Finding) bool { return !f.Quiet })
	for _, kind := range worstFirst {
		same := told.Where(func(f Finding) bool { return f.Incident.Kind == kind })
		if len(same) <= listedMax {
			continue
		}
		slices.SortStableFunc(same, func(a, b Finding) int {
			return cmp.Or(a.rank-b.rank, cmp.Compare(b.Incident.Took(), a.Incident.Took()))
		})
		told = told.Where(func(f Finding) bool {
			return f.Incident.Kind != kind || slices.Contains(same[:listedMax].Texts(), f.Text)
		})
		line := summary.NotListed(kind, len(same)-listedMax)
		told = append(told, Finding{Kind: kind, Line: line, Text: human.Sentence(human.Capital(line)), rank: len(worstFirst)})
	}
	return told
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
	hasPhase := slices.ContainsFunc(s.Writes.Phases.Sentences(), func(text string) bool { return slices.Contains(answer, text) })
	if !hasPhase {
		overall := s.Writes
		overall.Phases = nil
		answer = append(answer, overall.Headline())
	}
	for _, f := range told {
		switch {
		case f.Matters():
		case f.Kind == incidents.SlowWrites:
			answer = append(answer, f.Text)
		default:
			others = append(others, f.Text)
		}
	}
	return answer, others
}

// Answers is latency.Summary.Answers, but it only says "all ok" if all is clear.
func (s *Survey) Answers() string {
	if s.AllClear() {
		return s.Writes.Answers()
	}
	return strings.Replace(s.Writes.Answers(), "all", strconv.Itoa(s.Writes.OK), 1)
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
