package recap

import (
	"cmp"
	"slices"

	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// markSigns are the signs that the timeline takes from the rows, the most important one first. It has the leaders itself.
var markSigns = []rune{theme.Removed, theme.Failed, theme.Slow, theme.Unknown, theme.Resigned, theme.Fault, theme.Done, theme.NotYet}

// marksOf returns the marks for the rows of a run with some end.
func marksOf(rows []outcomeRow, until sm.Time) pane.TimelineMarks {
	marks := pane.TimelineMarks{Until: until}
	for _, r := range rows {
		if !slices.Contains(markSigns, r.sign) {
			continue
		}

		m := pane.TimelineMark{From: r.at, To: r.at, Sign: r.sign, Style: r.signStyle(), Place: r.place, Node: r.node}
		m.IsRoutine = r.sign == theme.Done || r.sign == theme.NotYet
		if r.sign == theme.Slow {
			m.Rest = theme.Slow
			m.To = max(r.at, r.span.To)
		}
		if r.signStyle() == theme.Ink { // on the line, it would look like a leader
			m.Style = theme.Strong
		}
		if len(r.stalls) == 0 {
			marks.All = append(marks.All, m)
		}

		for _, stall := range r.stalls { // writes have succeeded between them
			m.Rest = theme.Outage
			m.From = stall.From
			m.To = pane.RangeAround(stall.From, stall.To).To
			marks.All = append(marks.All, m)
		}
	}

	slices.SortStableFunc(marks.All, func(a, b pane.TimelineMark) int {
		return cmp.Compare(slices.Index(markSigns, a.Sign), slices.Index(markSigns, b.Sign))
	})
	return marks
}
