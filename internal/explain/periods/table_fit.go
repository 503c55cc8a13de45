package periods

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
)

// Fitted returns as much of a table as fits into some lines of any width, and how many lines of events it may have between two periods.
func (t Table) Fitted(lines int) (_ Table, between int) {
	return t.Fit(lines, func(t *Table, between int) int { return len(t.Lines(between)) + min(len(t.Omitted), 1) })
}

// Fit is Fitted for a view that measures the length itself. Events give way first, then periods, and faults last.
// It never joins periods, because the median of a slow and a healthy time describes neither.
func (t Table) Fit(lines int, length func(t *Table, between int) int) (_ Table, between int) {
	const fewRows = 3
	ranked := t.ranked()
	vital := 1
	for t.KeepsLosses && vital < len(ranked) && t.Periods[ranked[vital]].severity() == damaged {
		vital++
	}

	for _, pass := range [...]struct {
		keepsFaults bool
		rowsMin     int
	}{{true, max(fewRows, vital)}, {false, vital}} {
		for rows := min(lines, len(ranked)); rows >= min(pass.rowsMin, len(ranked)); rows-- {
			short := t.without(ranked[rows:])
			short.KeepsFaults = pass.keepsFaults
			if length(&short, 1) > lines {
				continue
			}

			between = lines
			for between > 1 && length(&short, between) > lines {
				between--
			}
			return short, between
		}
	}
	return t.without(ranked[min(vital, len(ranked)):]), 1
}

// ranked returns the indexes of the periods that have a line, in the order in which they keep it.
func (t *Table) ranked() (all []int) {
	for i := range t.Periods {
		if !t.Periods[i].IsIdle() {
			all = append(all, i)
		}
	}
	slices.SortStableFunc(all, func(i, k int) int {
		a, b := &t.Periods[i], &t.Periods[k]
		return cmp.Or(cmp.Compare(b.severity(), a.severity()), cmp.Compare(b.Took(), a.Took()))
	})
	return all
}

// periodSeverity is what clients noticed in a period.
type periodSeverity int

const (
	unnoticed periodSeverity = iota
	troubled
	failing
	stalled
	damaged
)

func (p *Period) severity() periodSeverity {
	switch {
	case p.LostLater > 0:
		return damaged
	case p.IsStall():
		return stalled
	case p.Failed > p.ByValue || p.Never > 0: // a healthy cluster refuses a cas too
		return failing
	case p.Slow || p.Failed+p.Retried+p.FailedReads > 0:
		return troubled
	}
	return unnoticed
}

// without moves the periods with some indexes to Omitted.
func (t Table) without(indexes []int) Table {
	all := t.Periods
	t.Periods = nil
	for i := range all {
		if slices.Contains(indexes, i) {
			t.Omitted = append(t.Omitted, all[i])
		} else {
			t.Periods = append(t.Periods, all[i])
		}
	}
	return t
}

// OmittedText counts the Omitted periods in a sentence. It is empty if there are none.
func (t *Table) OmittedText() string {
	if len(t.Omitted) == 0 {
		return ""
	}

	var writes, noticed int
	for i := range t.Omitted {
		p := &t.Omitted[i]
		writes += p.OK + p.Failed
		if p.severity() != unnoticed {
			noticed++
		}
	}

	periods := human.Count(len(t.Omitted), "period")
	if noticed > 0 {
		periods += " (" + human.Thousands(noticed) + " slow or failing)"
	}
	return "The table leaves out " + periods + " with " + human.Count(writes, "write") + "."
}
