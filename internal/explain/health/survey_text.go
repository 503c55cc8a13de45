package health

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/periods"
)

// Headline restates the worst periods of a table of the survey. It has at least one sentence.
func (s *Survey) Headline(t *periods.Table) []string {
	if sentences := t.Headline(); len(sentences) > 0 {
		return sentences
	}
	if t.Zero != "" {
		return []string{"No write has finished in these recordings so far. Only the leader records writes."}
	}
	return []string{"No write has finished yet."}
}

// Answers is latency.Summary.Answers, or "all ok" if that is so and all is clear.
func (s *Survey) Answers() string {
	if w := &s.Writes; s.AllClear() && w.OK == w.Finished()+w.Pending && !s.hasOddEffects() {
		return "all ok"
	}
	return s.Writes.Answers()
}

// hasOddEffects reports whether a write that was told ok was applied twice, or undone.
func (s *Survey) hasOddEffects() bool {
	t := s.Table(1)
	_, isUndone := t.Undoing()
	return isUndone || periods.Join(t.Periods...).Twice > 0
}

// Totals counts the writes, and says what became of the failed ones. It is empty if there are none.
func (s *Survey) Totals() string {
	n := s.Writes.Finished() + s.Writes.Pending
	if n == 0 {
		return ""
	}
	text := human.Plural(n, "write") + ": " + s.Answers()
	if fates := s.Writes.Fates().String(); fates != "" {
		text += ". Of the failed ones, " + fates + "."
	}
	return text
}

// Fitted returns a table with as many periods as fit into some lines, and how many lines of events it may have between two.
func (s *Survey) Fitted(lines int) (t periods.Table, between int) {
	for rows := lines; ; rows = min(rows, len(t.Periods)) - 1 {
		t = s.Table(rows)
		for between = lines; between >= 1; between-- { // events give way first
			if len(t.Lines(between)) <= lines {
				return t, between
			}
		}
		if rows <= 2 || len(t.Periods) <= 2 {
			return t, 1
		}
	}
}

// Lines of a text.
const (
	screenLines = 24 // a small terminal
	tableLines  = 13 // without the header
	tableMin    = 8
)

// Text returns a survey for one screen: what is wrong, the headline, the table, and the slowest writes. If there is room, it
// adds the details that explain the worst period.
func (s *Survey) Text() string {
	t, between := s.Fitted(max(tableMin, tableLines-len(s.Findings)))
	reasons := 0 // if the slowest write only had bad luck
	if slowest := s.Writes.WithPending(s.Slowest); len(slowest) > 0 && t.IsSlow(slowest[0].Took) {
		reasons = 1
	}
	text := s.headText(&t, between) + s.totalsText() + s.Writes.SlowestText(s.Slowest, reasons)

	legend := len(s.Findings) + reasons // the rules that those name follow the text
	if details := s.explaining(&t); strings.Count(text+details, "\n")+legend <= screenLines {
		text += details
	}
	return text + s.notesText(&t)
}

// FullText is Text with all periods, events and details.
func (s *Survey) FullText() string {
	const reasons = 3
	t, w := s.Table(PeriodsMax), &s.Writes
	return s.headText(&t, len(t.Events)) + s.totalsText() + w.FailuresText() + w.BarsText() + w.DisksText() + w.StateMachinesText() +
		w.HistogramText() + w.SlowestText(s.Slowest, reasons) + s.notesText(&t)
}

func (s *Survey) headText(t *periods.Table, between int) string {
	text := strings.Join(append(s.Findings.Texts(), s.Headline(t)...), "\n") + "\n"
	if table := t.Text(between); table != "" {
		text += "\n" + table
	}
	return text
}

func (s *Survey) totalsText() string {
	if totals := s.Totals(); totals != "" {
		return totals + "\n"
	}
	return ""
}

func (s *Survey) notesText(t *periods.Table) string {
	notes := append(t.Notes(), s.Writes.Limits()...)
	if len(notes) == 0 {
		return ""
	}
	return "\n" + strings.Join(notes, "\n") + "\n"
}

// explaining returns the details that say more about the worst period. They cover the whole run, so the bars and the
// histogram only do if no period stands out.
func (s *Survey) explaining(t *periods.Table) string {
	const longTail = 4 // times the median
	w, worst := &s.Writes, t.Worst()
	for _, p := range worst {
		if !p.Slow {
			continue
		}
		switch r := p.Waits[0].Resource; r {
		case latency.OnDisk, latency.OnDiskRate:
			return w.DisksText()
		case latency.OnApply, latency.OnApplyQueue, latency.OnFullQueue, latency.OnSnapshot:
			return w.StateMachinesText()
		}
	}

	switch {
	case len(worst) > 0:
		return ""
	case w.P99/longTail > w.Median && len(w.Histogram) > 0:
		return w.HistogramText()
	}
	return w.BarsText()
}
