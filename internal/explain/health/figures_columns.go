package health

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// figureColumn is a column of a table.
type figureColumn struct {
	key    string // in JSON
	header string
	noun   string // follows "better in"
	legend string // empty if the header says enough
	of     func(RunFigures) (value float64, known bool)
	text   func(float64) string

	higherIsBetter bool
	matters        func(RunFigures) bool // the text only has the figure if it matters in some run; nil: always
}

// never is the latency of a run in which no write succeeded. It is the worst, so that such a run cannot improve a median.
var never = math.Inf(1)

var columns = []figureColumn{
	{key: "rate", header: "writes/s", noun: "rate", text: threeDigits, higherIsBetter: true, of: RunFigures.Rate, matters: RunFigures.hasLoad},
	{key: "p50", header: "p50", noun: "p50", text: duration,
		of: func(r RunFigures) (float64, bool) { return r.latency(r.P50) }},
	{key: "p99", header: "p99", noun: "p99", text: duration,
		of: func(r RunFigures) (float64, bool) { return r.latency(r.P99) }},
	{key: "failed", header: "failed", noun: "failed writes", text: count,
		of: func(r RunFigures) (float64, bool) { return float64(r.Failed), r.Writes() > 0 }},
	{key: "unanswered", header: "no answer", noun: "unanswered writes", text: count,
		matters: func(r RunFigures) bool { return r.Unanswered > 0 },
		legend:  "writes that were overdue at the end, or never answered.",
		of:      func(r RunFigures) (float64, bool) { return float64(r.Unanswered), true }},
	{key: "leaderless", header: "no leader", noun: "time without a leader", text: duration,
		of: func(r RunFigures) (float64, bool) { return float64(r.Leaderless), r.LeadersKnown }},
	{key: "installs", header: "installs", noun: "snapshot installs", text: count,
		matters: func(r RunFigures) bool { return r.Installs > 0 },
		legend:  "snapshots that followers installed.",
		of:      func(r RunFigures) (float64, bool) { return float64(r.Installs), true }},
	{key: "behind", header: "behind", noun: "entries behind", text: count,
		matters: func(r RunFigures) bool { return r.Behind > 0 },
		legend:  "entries that the slowest follower lacks at the end.",
		of:      func(r RunFigures) (float64, bool) { return float64(r.Behind), true }},
}

func (r RunFigures) latency(took sm.Time) (value float64, known bool) {
	if r.OK == 0 {
		return never, r.Writes() > 0
	}
	return float64(took), true
}

// figureSpread is a figure over several runs.
type figureSpread struct {
	runs              int // that have the figure
	low, median, high float64
}

// over returns the spread of the runs that reached their end. Of two middle values, the median is the worse one, so some run has it.
func (f figureColumn) over(runs []RunFigures) figureSpread {
	var all []float64
	for _, r := range runs {
		if value, known := f.of(r); known && r.Stopped == "" {
			all = append(all, value)
		}
	}
	if len(all) == 0 {
		return figureSpread{}
	}
	slices.Sort(all)
	middle := len(all) / 2
	if f.higherIsBetter {
		middle = (len(all) - 1) / 2
	}
	return figureSpread{len(all), all[0], all[middle], all[len(all)-1]}
}

// beats reports whether all of a is better than all of b. A difference that the table does not show is none.
func (f figureColumn) beats(a, b figureSpread) bool {
	if f.higherIsBetter {
		a, b = b, a
	}
	return a.runs > 0 && b.runs > 0 && a.high < b.low && f.text(a.high) != f.text(b.low)
}

// rangeText returns "165..291", or "" if both ends look the same. It only has units if they are not all that of the median.
func (f figureColumn) rangeText(s figureSpread) string {
	low, high := f.text(s.low), f.text(s.high)
	if low == high {
		return ""
	}
	if _, unit, ok := strings.Cut(high, " "); ok && strings.HasSuffix(low, " "+unit) {
		low, high = strings.TrimSuffix(low, " "+unit), strings.TrimSuffix(high, " "+unit)
	}
	return low + ".." + high
}

func duration(ns float64) string {
	switch ns {
	case never:
		return "none"
	case 0:
		return "0"
	}
	return human.Duration(sm.Time(ns))
}

func count(n float64) string { return human.Thousands(int(n)) }

func threeDigits(x float64) string {
	if x == 0 || x >= 99.95 {
		return count(math.Round(x))
	}
	return strconv.FormatFloat(x, 'f', 2-int(math.Floor(math.Log10(x))), 64)
}
