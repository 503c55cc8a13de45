package rundiff

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/sm"
)

// runSummary is what a diff keeps of a run's survey, besides its figures.
type runSummary struct {
	lines   []string // of its outcome
	outcome outcome.OutcomeJSON
	table   string              // its periods, if they show trouble
	waits   []latency.CauseWait // of an average write

	lostEarlier int // see lostEarlier
}

// tableLines is how long the table of each run can be.
const tableLines = 8

// itemsMax is how many items of each outcome a diff has.
const itemsMax = 2

func summaryOf(s *health.Survey) runSummary {
	x := runSummary{outcome: s.Outcome.JSON(), waits: s.Writes.Waits}
	switch o := s.Outcome.Terse(); { // the caveats have the omissions
	case len(o.Items) > 0:
		x.lines = o.Lines(itemsMax)
	case o.Counts.All() > 0: // the grid has the figures
		x.lines = []string{o.Totals()}
	}

	if s.Outcome.Has(outcome.Lost, outcome.Stall, outcome.Failed, outcome.Slow) {
		table, between := s.Fitted(tableLines)
		x.table = table.Text(between)
	}
	return x
}

// items returns the lines before the totals.
func (x runSummary) items() []string { return x.lines[:max(0, len(x.lines)-1)] }

// allLines returns the lines, after the one about the writes from before the fork.
func (x runSummary) allLines() []string {
	if x.lostEarlier == 0 {
		return x.lines
	}

	lost := []string{lostEarlierSentence(x.lostEarlier)}
	if x.outcome.Writes.All() == 0 { // "There were no writes" would contradict it
		return slices.Concat(lost, x.items())
	}
	return slices.Concat(lost, x.lines)
}

// rank orders summaries from the worst to the best.
func (x runSummary) rank() int {
	worst := x.outcome.WorstKind()
	if x.lostEarlier > 0 {
		worst = outcome.Lost
	}
	return slices.Index(append(outcome.Kinds(), ""), worst)
}

// optionsOf returns each run's values of the cluster's options in which they differ. They are empty if a run has no options.
func optionsOf(runs [2]NamedRun) (own [2][]string) {
	a, knownA := runs[0].View.Timeline().Options()
	b, knownB := runs[1].View.Timeline().Options()
	if !knownA || !knownB {
		return own
	}
	return [2][]string{a.Changes(*b), b.Changes(*a)}
}

// hasWrites reports whether there are figures to compare.
func (d *Diff) hasWrites() bool { return d.figures[0].Writes()+d.figures[1].Writes() > 0 }

// table has a row for each run.
func (d *Diff) table() (t health.FiguresTable) {
	for s, r := range d.runs {
		t = append(t, health.FiguresRow{Name: r.Name, Runs: []health.RunFigures{d.figures[s]}})
	}
	return t
}

// SlowerPart is the part of an average write that takes the most extra time in the slower run.
type SlowerPart struct {
	Slower string  `json:"slower"` // a or b
	Part   string  `json:"part"`
	From   sm.Time `json:"from"` // in the other run
	To     sm.Time `json:"to"`
}

// manyWrites is from how many writes on a run is about load, and not about what became of each.
const manyWrites = 30

func (d *Diff) isAboutLoad() bool {
	return max(d.figures[0].Writes(), d.figures[1].Writes()) >= manyWrites
}

// hasAverages reports whether the average times of successful writes can be compared. A span often has only a few writes. Then one
// that only a what-if sends would decide the average, although no write has become slower.
func (d *Diff) hasAverages() bool {
	a, b := d.figures[0].OK, d.figures[1].OK
	hasExtraWrites := d.span.isShared && a != b && max(a, b) < manyWrites
	return a > 0 && b > 0 && !hasExtraWrites
}

// slower returns the run whose writes take longer. ok is false if chance can explain that: with another seed, the average of many
// writes moves by up to a tenth, and that of a few by half.
func slower(runs [2]health.RunFigures) (s int, ok bool) {
	if runs[1].Average > runs[0].Average {
		s = 1
	}
	slow, fast := runs[s].Average, runs[1-s].Average
	switch fewest := min(runs[0].OK, runs[1].OK); {
	case fewest == 0:
		return s, false
	case fewest < manyWrites:
		return s, slow > 2*fast
	}
	return s, slow > fast+fast/4
}

// growth returns nil if neither run is clearly slower.
func (d *Diff) growth() (most *SlowerPart) {
	s, ok := slower(d.figures)
	if !ok || !d.hasAverages() {
		return nil
	}
	before := map[latency.WriteStage]sm.Time{}
	for _, p := range d.figures[1-s].Parts {
		before[p.Stage] += p.Took
	}
	for _, p := range d.figures[s].Parts {
		if most == nil || p.Took-before[p.Stage] > most.To-most.From {
			most = &SlowerPart{Slower: "ab"[s : s+1], Part: p.Stage.String(), From: before[p.Stage], To: p.Took}
		}
	}
	return most
}

// grownWait returns what an average write waits for longer than before, and by how much. Another run can have another leader, so it
// compares resources. It only names a node that has nearly all of the growth.
func grownWait(before, after []latency.CauseWait) (most latency.CauseWait) {
	byCause, byResource := map[latency.Cause]sm.Time{}, map[latency.Resource]sm.Time{}
	for _, w := range before {
		byCause[w.Cause] -= w.Took
		byResource[w.Resource] -= w.Took
	}
	for _, w := range after {
		byCause[w.Cause] += w.Took
		byResource[w.Resource] += w.Took
	}
	for _, w := range after {
		if grown := byResource[w.Resource]; grown > most.Took {
			most = latency.CauseWait{Resource: w.Resource, Took: grown}
		}
	}
	for _, w := range after {
		if w.Resource == most.Resource && byCause[w.Cause] >= most.Took/4*3 {
			return latency.CauseWait{Cause: w.Cause, Took: min(byCause[w.Cause], most.Took)}
		}
	}
	return most
}

// successSentence counts the writes that the averages cover. They lack those that fail or never end, so a cure can raise them.
// A bare count would read as lost throughput where one run only had a shorter load, so each comes with its total.
func (d *Diff) successSentence() string {
	share := func(f health.RunFigures) string {
		writes := f.Outcome.Writes
		return human.Thousands(writes.OK) + " of " + human.Count(writes.All(), "write")
	}

	a, b := share(d.figures[0]), share(d.figures[1])
	if a == b {
		return a + " succeeded in each run."
	}
	return fmt.Sprintf("%s succeeded in %s, and %s in %s.", a, d.runs[0].Name, b, d.runs[1].Name)
}

// growthSentence compares the averages of a diff that hasAverages.
func (d *Diff) growthSentence() string {
	a, b := human.Duration(d.figures[0].Average), human.Duration(d.figures[1].Average)
	s, clearly := slower(d.figures)
	switch {
	case a == b:
		return fmt.Sprintf("On average, a successful write takes %s in both runs.", a)
	case !clearly:
		return fmt.Sprintf("On average, a successful write takes %s and %s. With one run each, that can be chance.", a, b)
	}
	extra := human.Duration(d.figures[s].Average - d.figures[1-s].Average)
	text := fmt.Sprintf("In %s, a successful write takes %s longer on average.", d.runs[s].Name, extra)
	before, after := d.summaries[1-s].waits, d.summaries[s].waits
	if len(before) == 0 || len(after) == 0 { // a trace shows no causes
		return text
	}
	most := grownWait(before, after)
	return fmt.Sprintf("%s What grew most is %s, by %s.", text, human.Clean(most.Name()), human.Duration(most.Took))
}

// outcomes says what happened in each run, the worse one first. It says once what happened in both.
func (d *Diff) outcomes(width int) string {
	section := func(name string, lines []string) string {
		if len(lines) == 0 {
			return ""
		}
		return human.Indent("", "In "+name+": "+strings.Join(lines, " "), width)
	}
	a, b := d.summaries[0], d.summaries[1]
	if slices.Equal(a.allLines(), b.allLines()) {
		return section("both runs", a.allLines())
	}

	shared := slices.DeleteFunc(slices.Clone(a.items()), func(line string) bool { return !slices.Contains(b.items(), line) })
	isShared := func(line string) bool { return slices.Contains(shared, line) }
	var own []string
	for s, x := range d.summaries {
		own = append(own, section(d.runs[s].Name, slices.DeleteFunc(slices.Clone(x.allLines()), isShared)))
	}

	if b.rank() < a.rank() {
		slices.Reverse(own)
	}

	both := section("both runs", shared)
	if haveSameWorst := len(shared) > 0 && a.allLines()[0] == b.allLines()[0]; haveSameWorst {
		return both + own[0] + own[1]
	}
	return own[0] + own[1] + both
}

// overview returns the paragraphs on how the writes fared.
func (d *Diff) overview(width int) (paragraphs []string) {
	if !d.hasWrites() {
		return nil
	}
	if d.hasAverages() {
		paragraphs = append(paragraphs, human.Indent("", d.successSentence()+" "+d.growthSentence(), width))
	}
	grid := d.table().Grid(width)
	if d.isAboutLoad() { // else it would push the first difference off the screen
		for _, line := range d.table().Legend() {
			grid += human.Indent("", line, width)
		}
	}
	paragraphs = append(paragraphs, grid)
	return append(paragraphs, d.periods(width)...)
}

// periods returns the table of each run that had trouble, if it fits. Its outcome has the worst anyway.
func (d *Diff) periods(width int) (paragraphs []string) {
	if !d.isAboutLoad() { // a few writes have their own rows
		return nil
	}

	isTooWide := func(line string) bool { return utf8.RuneCountInString(line) > width }
	for s, x := range d.summaries {
		if x.table != "" && !slices.ContainsFunc(strings.Split(x.table, "\n"), isTooWide) {
			paragraphs = append(paragraphs, human.Indent("", d.runs[s].Name+":", width)+x.table)
		}
	}
	return paragraphs
}
