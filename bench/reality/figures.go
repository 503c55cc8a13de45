package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// figure is one number that the clusters are compared by.
type figure struct {
	name string
	of   func(outcome) float64
	show func(float64) string
	// Two values are the same if they differ by no more than a share of the greater
	// one, plus a constant. Without these, the figure is only shown: a single stall of
	// the machine decides it.
	share, plus float64
}

// figures are the columns of the table, in order. Real answers take a little longer,
// because the embedded cluster does not model processors.
var figures = []figure{
	{"last index", func(o outcome) float64 { return float64(o.Last) }, whole, 0.05, 2},
	{"commit index", func(o outcome) float64 { return float64(o.Commit) }, whole, 0.05, 2},
	{"entries per disk write", func(o outcome) float64 { return mean(o.Appends) }, tenths, 0.05, 0.2},
	{"most in one write", func(o outcome) float64 { return float64(slices.Max(append(o.Appends, 0))) }, whole, 0, 0},
	{"calls ok", func(o outcome) float64 { return float64(len(o.times(ok))) }, whole, 0.05, 2},
	{"calls without an answer", func(o outcome) float64 { return float64(len(o.times(noAnswer))) }, whole, 0.05, 2},
	{"median answer time", func(o outcome) float64 { return at(o.times(ok), 0.5) }, seconds, 0.1, 0.005},
	{"slowest answer", func(o outcome) float64 { return at(o.times(ok), 1) }, seconds, 0, 0},
}

// differs reports whether the two clusters differ by more than chance: the values of
// their runs do not overlap, and the gap between them is not small.
func (f figure) differs(a, b []outcome) bool {
	if f.plus == 0 {
		return false
	}
	inA, inB := values(a, f.of), values(b, f.of)
	gap := max(slices.Min(inB)-slices.Max(inA), slices.Min(inA)-slices.Max(inB))
	return gap > f.share*max(slices.Max(inA), slices.Max(inB))+f.plus
}

// values returns a number of each run.
func values(runs []outcome, of func(outcome) float64) (all []float64) {
	for _, o := range runs {
		all = append(all, of(o))
	}
	return all
}

// spread shows the lowest and the highest of several values.
func spread(all []float64, show func(float64) string) string {
	lo, hi := show(slices.Min(all)), show(slices.Max(all))
	if lo == hi {
		return lo
	}
	if number, unit, ok := strings.Cut(lo, " "); ok && strings.HasSuffix(hi, " "+unit) {
		lo = number
	}
	return lo + ".." + hi
}

func whole(f float64) string  { return strconv.Itoa(int(f)) }
func tenths(f float64) string { return fmt.Sprintf("%.1f", f) }

// seconds shows a duration with the digits that matter.
func seconds(f float64) string {
	if f >= 1 {
		return fmt.Sprintf("%.2f s", f)
	}
	return fmt.Sprintf("%.0f ms", f*1000)
}

func mean(all []int) float64 {
	sum := 0
	for _, n := range all {
		sum += n
	}
	return float64(sum) / float64(max(len(all), 1))
}

// times returns after how many seconds clients were told something, sorted.
func (o outcome) times(told string) (all []float64) {
	for _, a := range o.Answers {
		if a.Told == told {
			all = append(all, a.Took.Seconds())
		}
	}
	slices.Sort(all)
	return all
}

// at returns the value at a share of a sorted list, zero if it is empty.
func at(sorted []float64, share float64) float64 {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[int(share*float64(len(sorted)-1))]
}
