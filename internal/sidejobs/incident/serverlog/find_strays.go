package serverlog

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// strayMargin is how far from a problem's lines an error is still quoted. A cause can precede the first failure that raft logs.
const strayMargin = 10 * time.Second

// problemTimes holds when each problem begins and ends.
type problemTimes [][2]time.Time

func (times problemTimes) areNear(e *Event) bool {
	return slices.ContainsFunc(times, func(t [2]time.Time) bool {
		return t[0].Sub(e.At) <= strayMargin && e.At.Sub(t[1]) <= strayMargin
	})
}

func (s *Story) problemTimes() (times problemTimes) {
	for _, f := range s.Findings {
		if len(f.Events) == 0 || f.Severity != Problem {
			continue
		}

		first := f.At
		last := f.At
		for _, e := range f.Events {
			if !e.hasTrait(complaint) { // it is cited for context, and can be days away
				continue
			}
			if e.At.Before(first) {
				first = e.At
			}
			last = later(last, e.Until)
		}
		times = append(times, [2]time.Time{first, last})
	}

	if s.Chronology != nil {
		for _, row := range s.Chronology.Rows {
			if row.Outage {
				times = append(times, [2]time.Time{row.From, row.To})
			}
		}
	}
	return times
}

// quoteStrays adds a notice with the commonest other errors around the problems. It has no events, because its lines are no part of the story.
func (s *Story) quoteStrays(strays eventList) {
	times := s.problemTimes()
	groups := strays.where(times.areNear).commonest(strayWords)
	if groups == nil {
		return
	}

	// An error that the program logs all the time tells the least, so another one comes first.
	elsewhere := map[string]int{}
	for _, e := range strays {
		if !times.areNear(e) {
			elsewhere[strayWords(e)]++
		}
	}
	isUsual := func(same eventList) bool { return elsewhere[strayWords(same[0])] >= len(same) }
	if i := slices.IndexFunc(groups, func(same eventList) bool { return !isUsual(same) }); i > 0 {
		groups = slices.Concat(groups[i:], groups[:i])
	}

	var quotes []string
	for _, same := range groups {
		quotes = append(quotes, s.strayText(same, sayIf(isUsual(same), ", and also at other times")))
	}
	detail := sentences(strings.Join(quotes[1:], " "), "Such errors may be a cause, an effect, or unrelated.")
	f := newFinding(Notice, TopicMeanwhile, "Around a problem, "+quotes[0], detail, nil)
	f.At = later(groups[0][0].At, s.first)
	f.Servers = slices.Concat(groups...).names(writerOf)

	afterProblems := 0
	for i, other := range s.Findings {
		if other.Severity == Problem {
			afterProblems = i + 1
		}
	}
	s.Findings = slices.Insert(s.Findings, afterProblems, f)
}

// strayText quotes the first of some errors. Their number is a lower bound, because a flood of them is only sampled.
func (s *Story) strayText(same eventList, remark string) string {
	e := same[0]
	when := "an error at"
	if len(same) > 1 {
		when = fmt.Sprintf("at least %s like this from", human.Count(len(same), "error"))
	}
	return fmt.Sprintf("%s logged %s %s (%s:%d)%s: %s",
		writersIn(same), when, s.timeText(e.At), s.shortPath(e.Line.File), e.Line.Number, remark, quoteOf(e))
}
