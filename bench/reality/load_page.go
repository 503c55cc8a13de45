package main

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
)

// loadPage is the text above the table of loadWorkloads.
const loadPage = `
Here the bytes are real in the real cluster, and modeled in the embedded one. A caller sends its next write after its answer.
**%[1]d of %[2]d workloads give the same p50, rate and time to catch up, within %[3]s.** The largest differences are %[4]s.

- Each workload ran %[5]d times in each cluster. A cell has the median of the runs, and their range.
- p50 and p99 are those of a run's successful writes. With fewer than 100 writes, p99 is the second slowest. It does not count for
  the verdict, because a few stalls of the machine decide it.
- The rate counts from the first call to the last answer.
- A follower has caught up when its log first has all that the leader has committed. The time counts from its restart, and
  includes the leader's backoff. "Never" means not within the 6 s that the workload waits.
- A difference is that of the embedded cluster's median, as a share of the real one.

` + "`%[6]s`" + ` writes this part, in the directory bench.
The machine (%[7]s) stalled the real clusters for up to %[8]s.

`

// loadTolerance is by how much of the real value the embedded cluster may be off.
const loadTolerance = 0.2

// loadFigure is a column of the table.
type loadFigure struct {
	name    string
	of      func(outcome) float64
	show    func(float64) string
	decides bool // the verdict
}

var loadFigures = []loadFigure{
	{"p50", func(o outcome) float64 { return at(o.times(ok), 0.5) }, seconds, true},
	{"p99", func(o outcome) float64 { return at(o.times(ok), 0.99) }, seconds, false},
	{"writes a second", outcome.rate, tenths, true},
	{"time to catch up", func(o outcome) float64 { return o.CatchUp.Seconds() }, catchUpText, true},
}

func catchUpText(f float64) string {
	switch f {
	case 0:
		return ""
	case never.Seconds():
		return "never"
	}
	return seconds(f)
}

func (f loadFigure) median(runs []outcome) float64 {
	all := values(runs, f.of)
	slices.Sort(all)
	return at(all, 0.5)
}

// difference returns by how much of the real median the embedded one is greater. It is infinite if only one cluster has a value.
func (f loadFigure) difference(c comparison) float64 {
	real, embedded := f.median(c.real), f.median(c.embedded)
	if real == embedded {
		return 0
	}
	if max(real, embedded) == never.Seconds() {
		return math.Inf(1)
	}
	return (embedded - real) / real
}

func (f loadFigure) differs(c comparison) bool {
	return f.decides && math.Abs(f.difference(c)) > loadTolerance
}

func percent(share float64) string { return fmt.Sprintf("%.0f %%", 100*share) }

func (c comparison) loadVerdict() string {
	var differ []string
	for _, f := range loadFigures {
		if f.differs(c) {
			differ = append(differ, f.name)
		}
	}
	return c.verdictOf(differ)
}

// writeLoad writes the part of results.md about loadWorkloads.
func writeLoad(w io.Writer, all []comparison) {
	var names, largest []string
	for _, f := range loadFigures {
		most := 0.0
		for _, c := range all {
			most = max(most, math.Abs(f.difference(c)))
		}
		names, largest = append(names, f.name), append(largest, fmt.Sprintf("%s (%s)", percent(most), f.name))
	}
	same, stall := tally(all, comparison.loadVerdict)
	fmt.Fprintf(w, loadPage, same, len(all), percent(loadTolerance), strings.Join(largest, ", "), len(all[0].real),
		commandLine(), machine(), seconds(stall.Seconds()))
	fmt.Fprintf(w, "| workload | cluster | calls ok | %s | other answers |\n|---|---|---:|%s---|\n",
		strings.Join(names, " | "), strings.Repeat("---:|", len(names)))
	for _, c := range all {
		writeLoadRow(w, c.about, "real", c.real)
		writeLoadRow(w, "", "embedded", c.embedded)
		fmt.Fprintf(w, "| %s | difference | |", c.loadVerdict())
		for _, f := range loadFigures {
			if f.median(c.real) != 0 {
				fmt.Fprintf(w, " %+.1f %%", 100*f.difference(c))
			}
			fmt.Fprint(w, " |")
		}
		fmt.Fprintln(w, " |")
	}
}

func writeLoadRow(w io.Writer, first, cluster string, runs []outcome) {
	calls := values(runs, func(o outcome) float64 { return float64(len(o.times(ok))) })
	fmt.Fprintf(w, "| %s | %s | %s |", first, cluster, spread(calls, whole))
	for _, f := range loadFigures {
		cell := f.show(f.median(runs))
		if all := spread(values(runs, f.of), f.show); all != cell {
			cell += " (" + all + ")"
		}
		fmt.Fprintf(w, " %s |", cell)
	}
	fmt.Fprintf(w, " %s |\n", otherAnswers(runs))
}
