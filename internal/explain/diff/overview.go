package diff

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/figures"
	"raftscope/internal/explain/latency"
	"raftscope/internal/grammar/recorded"
	"raftscope/sm"
)

// optionsOf returns each run's values of the cluster's options in which they differ. They are empty if a run has no options.
func optionsOf(runs [2]Run) (own [2][]string) {
	a, knownA := recorded.Cluster(runs[0].View.Timeline())
	b, knownB := recorded.Cluster(runs[1].View.Timeline())
	if !knownA || !knownB {
		return own
	}
	return [2][]string{a.Changes(*b), b.Changes(*a)}
}

// hasWrites reports whether there are figures to compare.
func (d *Diff) hasWrites() bool { return d.figures[0].Writes()+d.figures[1].Writes() > 0 }

// table has a row for each run. It is named by its options if they differ.
func (d *Diff) table() (t figures.Table) {
	for s, own := range optionsOf(d.runs) {
		row := figures.Row{Name: d.runs[s].Name, Runs: []figures.Run{d.figures[s]}}
		if len(own) > 0 {
			row.Name = strings.Join(own, " ")
		}
		t = append(t, row)
	}
	return t
}

// Growth is the part of an average write that takes the most extra time in the slower run.
type Growth struct {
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

// slower returns the run whose writes take longer. ok is false if chance can explain that: with another seed, the average of many
// writes moves by up to a tenth, and that of a few by half.
func slower(runs [2]figures.Run) (s int, ok bool) {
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
func (d *Diff) growth() (most *Growth) {
	s, ok := slower(d.figures)
	if !ok {
		return nil
	}
	before := map[latency.Stage]sm.Time{}
	for _, p := range d.figures[1-s].Parts {
		before[p.Stage] += p.Took
	}
	for _, p := range d.figures[s].Parts {
		if most == nil || p.Took-before[p.Stage] > most.To-most.From {
			most = &Growth{Slower: "ab"[s : s+1], Part: p.Stage.String(), From: before[p.Stage], To: p.Took}
		}
	}
	return most
}

// growthSentence is empty if a run has no write that succeeded.
func (d *Diff) growthSentence() string {
	a, b, g := d.figures[0], d.figures[1], d.growth()
	switch {
	case a.OK == 0 || b.OK == 0:
		return ""
	case g == nil && human.Duration(a.Average) == human.Duration(b.Average):
		return fmt.Sprintf("On average, a successful write takes %s in both runs.", human.Duration(a.Average))
	case g == nil:
		return fmt.Sprintf("On average, a successful write takes %s and %s. With one run each, that can be chance.", human.Duration(a.Average), human.Duration(b.Average))
	}
	s, _ := slower(d.figures)
	where := "In " + d.runs[s].Name
	if own := optionsOf(d.runs)[s]; len(own) > 0 {
		where = "In the run with " + optionsText(own)
	}
	return fmt.Sprintf("%s, a successful write takes %s longer on average, and the part %q grew most: by %s, to %s.",
		where, human.Duration(d.figures[s].Average-d.figures[1-s].Average), g.Part, human.Duration(g.To-g.From), human.Duration(g.To))
}

func optionsText(options []string) string { return human.Clean(strings.Join(options, " ")) }

// overview returns the paragraphs before the details, or "".
func (d *Diff) overview(width int) string {
	if d.Same() || !d.hasWrites() {
		return ""
	}
	text := d.table().Grid(width) + "\n"
	if d.isAboutLoad() { // else the causes would push the first difference off the screen
		text = d.table().Text(width) + "\n"
	}
	if sentence := d.growthSentence(); sentence != "" {
		text += human.Indent("", sentence, width) + "\n"
	}
	return text
}
