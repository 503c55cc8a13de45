package health

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/outcome"
)

// Text returns the outcomes of each row, the grid, and what is better in what. Only commands are longer than width.
func (t FiguresTable) Text(width int) string {
	var outcomes, commands string
	for i, row := range t {
		outcomes += t.heading(i, width) + wrap(rowMargin, width, append(row.outcomes(), row.troubles()...)...)
		if row.Open != "" {
			commands += t.heading(i, width) + rowMargin + row.Open + "\n" // on one line, so that it can be pasted
		}
	}

	paragraphs := []string{
		outcomes, t.Grid(width), wrap("", width, t.Legend()...), wrap("", width, t.verdict()...),
		narrate.Around("To open the worst run, type:\n", commands, ""),
	}
	return strings.Join(slices.DeleteFunc(paragraphs, func(p string) bool { return p == "" }), "\n")
}

const rowMargin = "   "

// Grid returns only the figures: the median of each row, and below it the range if its runs differ. If that is too wide, each name
// gets a line of its own, and then the last columns move into a second grid.
func (t FiguresTable) Grid(width int) string {
	shown := t.shown()
	if grid := t.grid(shown, func(i int, _ *human.Table) string { return t.label(i) }); fits(grid, width) {
		return grid
	}
	headed := func(i int, grid *human.Table) string {
		grid.AddLine(strings.TrimSuffix(t.heading(i, width), "\n"))
		return ""
	}
	var grids []string
	for len(grids) == 0 || len(shown) > 0 {
		n := len(shown)
		for n > 1 && !fits(t.grid(shown[:n], headed), width) {
			n--
		}
		grids, shown = append(grids, t.grid(shown[:n], headed)), shown[n:]
	}
	return strings.Join(grids, "\n")
}

func fits(text string, width int) bool {
	return !slices.ContainsFunc(strings.Split(text, "\n"), func(line string) bool { return utf8.RuneCountInString(line) > width })
}

// grid lays out some figures. begin returns the first cell of a row, and may add a line above it.
func (t FiguresTable) grid(shown []figureColumn, begin func(row int, grid *human.Table) string) string {
	uneven := t.isUneven()
	header := []string{"", ""}
	if uneven {
		header[1] = "runs"
	}
	for _, f := range shown {
		header = append(header, f.header)
	}
	grid := human.Table{Right: slices.Repeat([]bool{true}, len(header))}
	grid.Right[0] = false
	grid.Add(header...)
	for i, row := range t {
		medians, ranges := []string{begin(i, &grid), ""}, []string{"", ""}
		if uneven {
			medians[1] = row.counted()
		}
		for _, f := range shown {
			s, median := f.over(row.Runs), "-"
			if s.runs > 0 {
				median = f.text(s.median)
			}
			medians, ranges = append(medians, median), append(ranges, f.rangeText(s))
		}
		if grid.Add(medians...); strings.Join(ranges, "") != "" {
			grid.Add(ranges...)
		}
	}
	return grid.String()
}

// isUneven reports whether the reader must be told how many runs are behind each row.
func (t FiguresTable) isUneven() bool {
	return t.has(stopped) || slices.ContainsFunc(t, func(r FiguresRow) bool { return len(r.Runs) != len(t[0].Runs) })
}

// counted says how many runs are in the figures: "6", or "4 of 6".
func (r FiguresRow) counted() string {
	if n := len(r.where(finished).Runs); n < len(r.Runs) {
		return fmt.Sprintf("%d of %d", n, len(r.Runs))
	}
	return strconv.Itoa(len(r.Runs))
}

// isNumbered reports whether sentences call the rows by numbers. A single run has no sentence that compares it.
func (t FiguresTable) isNumbered() bool {
	return len(t) > 1 && slices.ContainsFunc(t, func(r FiguresRow) bool { return len(r.Runs) > 1 })
}

func (t FiguresTable) number(i int) string {
	if !t.isNumbered() {
		return ""
	}
	return fmt.Sprintf("%*d  ", len(strconv.Itoa(len(t))), i+1)
}

func (t FiguresTable) label(i int) string { return t.number(i) + human.Clean(t[i].Name) }

func (t FiguresTable) heading(i, width int) string {
	return human.Hang(t.number(i), human.Clean(t[i].Name), width)
}

// Legend explains what the headers do not.
func (t FiguresTable) Legend() (sentences []string) {
	for _, f := range t.shown() {
		if f.legend != "" {
			sentences = append(sentences, f.header+": "+f.legend)
		}
	}
	if t.has(func(r RunFigures) bool { return finished(r) && r.OK == 0 && r.Writes() > 0 }) {
		sentences = append(sentences, "none: no write succeeded.")
	}
	if t.has(stopped) {
		sentences = append(sentences, "runs: those that stopped early are not in the metrics.")
	}
	if t.has(func(r RunFigures) bool { return r.Rough }) {
		sentences = append(sentences, "p50 and p99: "+latency.Roughness+" in long runs.")
	}
	return sentences
}

// verdict says which rows are better in what.
func (t FiguresTable) verdict() (sentences []string) {
	if !t.isNumbered() {
		return nil
	}
	separated := 0
	for _, a := range t.advantages() {
		var nouns []string
		for _, f := range a.in {
			nouns = append(nouns, f.noun)
		}
		separated += len(a.in)
		sentences = append(sentences, fmt.Sprintf("%s %s better than %s in %s.",
			human.Capital(rows(a.better)), human.Pick(len(a.better), "is", "are"), rows(a.worse), human.JoinAnd(nouns)))
	}
	var tainted, few []int
	for i, row := range t {
		if row.isTainted() {
			tainted = append(tainted, i)
		} else if !row.hasRange() {
			few = append(few, i)
		}
	}
	if len(tainted) > 0 {
		sentences = append(sentences, human.Capital(rows(tainted))+" cannot count as better, because runs got stuck, stopped early or broke an invariant.")
	}
	if len(few) > 0 {
		sentences = append(sentences, fmt.Sprintf("%s cannot be compared with fewer than %d runs.", human.Capital(rows(few)), runsMin))
	}
	switch {
	case len(tainted)+len(few) > 0:
	case separated == 0:
		sentences = append(sentences, "All ranges overlap, so no row is better.")
	case separated < len(t.shown()):
		sentences = append(sentences, "In the other metrics, the ranges overlap.")
	}
	return sentences
}

// rows returns "row 1" or "rows 1 and 3".
func rows(positions []int) string {
	var numbers []string
	for _, i := range positions {
		numbers = append(numbers, strconv.Itoa(i+1))
	}
	return human.Pick(len(numbers), "row ", "rows ") + human.JoinAnd(numbers)
}

// outcomes gives the outcome of one run for each of the worst kinds in a row, and counts the runs that have an item of that kind.
func (r FiguresRow) outcomes() (sentences []string) {
	const kindsMax = 2
	for _, kind := range append(outcome.Kinds(), "") {
		alike := r.where(func(run RunFigures) bool { return explained(run) && run.Outcome.WorstKind() == kind })
		worst, ok := alike.Worst()
		if kind != "" {
			alike = r.where(func(run RunFigures) bool { return run.Outcome.Has(kind) })
		}

		switch {
		case !ok || len(sentences) == kindsMax || kind == "" && len(sentences) > 0:
		case len(r.Runs) == 1:
			sentences = append(sentences, worst.Outcome.Text)
		case kind == "":
			sentences = append(sentences, "Nothing stands out.")
		default:
			sentences = append(sentences, human.Capital(kind.Topic())+r.share(len(alike.Runs), worst.Seed)+worst.Outcome.Text)
		}
	}
	return sentences
}

// troubles says why runs of a row have not passed.
func (r FiguresRow) troubles() (sentences []string) {
	for _, trouble := range []struct {
		what string
		of   func(RunFigures) string
	}{
		{"Broke an invariant", brokenInvariant},
		{"Stopped early", func(r RunFigures) string { return r.Stopped }},
		{"Failed an expectation", func(r RunFigures) string { return r.Missed }},
		{"Linearizability is not decided", func(r RunFigures) string { return r.Undecided }},
	} {
		some := r.where(func(run RunFigures) bool { return trouble.of(run) != "" })
		if worst, ok := some.Worst(); ok {
			sentences = append(sentences, trouble.what+r.share(len(some.Runs), worst.Seed)+human.Sentence(trouble.of(worst)))
		}
	}
	return sentences
}

// brokenInvariant returns the violation that has failed a run, or an expected one that its outcome does not begin with.
func brokenInvariant(r RunFigures) string {
	if r.Broke == "" && r.Outcome.WorstKind() != outcome.Violation {
		return r.Violation
	}
	return r.Broke
}

// share says how many runs something is true for, and introduces the example.
func (r FiguresRow) share(runs int, example uint64) string {
	if len(r.Runs) == 1 {
		return ": "
	}
	return fmt.Sprintf(" in %d of %d runs. Seed %d: ", runs, len(r.Runs), example)
}

// wrap begins each text on a new line.
func wrap(margin string, width int, texts ...string) string {
	var b strings.Builder
	for _, text := range texts {
		b.WriteString(human.Indent(margin, human.Clean(text), width))
	}
	return b.String()
}
