package tui

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// matrixSetup is a cluster, a screen and the writes that the user steps.
type matrixSetup struct {
	Dimension string `json:"dimension"`
	Nodes     int    `json:"nodes"`
	Width     int    `json:"width"`
	Height    int    `json:"height"`
	Writes    int    `json:"writes"`
	Before    string `json:"before,omitempty"` // a line that precedes the writes, also in the controls

	answered int // the step at which the last client gets its answer
	last     int // the last step that has cells
}

var (
	baseSetup    = matrixSetup{Dimension: "base", Nodes: 3, Width: 120, Height: 36, Writes: 1, answered: 9, last: 13}
	matrixSetups = []matrixSetup{
		baseSetup,
		{Dimension: "five-nodes", Nodes: 5, Width: 120, Height: 36, Writes: 1, answered: 17, last: 17},
		{Dimension: "80x24", Nodes: 3, Width: 80, Height: 24, Writes: 1, answered: 9, last: 9},
		{Dimension: "three-writes", Nodes: 3, Width: 120, Height: 36, Writes: 3, answered: 23, last: 23},
	}
)

// matrixCell is one case: some steps, and then one fault or two.
type matrixCell struct {
	matrixSetup
	Steps  int      `json:"steps"` // or afterFinish
	Faults []string `json:"faults"`
	Gap    string   `json:"gap,omitempty"` // the time between two faults

	rank     uint64 // see sortByRisk
	isSevere bool
	tier     cellTier
}

const (
	afterFinish    = -1         // as a cell's steps: the user presses f instead
	truncateByKeys = "truncate" // as a cell's fault: the user presses X and enter
)

// cellTier is the first tier that runs a cell.
type cellTier int

const (
	fullCell cellTier = iota
	slowCell
	quickCell
)

// nameEscaper replaces what has a meaning for -run or for a shell.
var nameEscaper = strings.NewReplacer(" ; ", ",", " | ", "_from_", " > ", "_to_", ">", "_to_", " ", "_", "#", "", "[", "_", "]", "")

// name returns that of the cell's subtest, below its dimension: "s04/cut_n2_from_n1_n3".
func (c matrixCell) name() string {
	step := fmt.Sprintf("s%02d", c.Steps)
	if c.Steps == afterFinish {
		step = "finished"
	}

	what := strings.Join(c.Faults, " then "+cmp.Or(c.Gap, "0s")+" ")
	if what == truncateByKeys {
		what = fmt.Sprintf("nodes=%d,writes=%d,%dx%d", c.Nodes, c.Writes, c.Width, c.Height)
	}
	return step + "/" + nameEscaper.Replace(what)
}

// readSteps steps the writes without a fault.
func (s matrixSetup) readSteps(t *testing.T) (steps []matrixStep) {
	u := newMatrixUser(t, s)
	for step := range s.last + 1 {
		if u.subject().Open() != (step < s.answered) {
			t.Fatalf("the write should get its response at step %d, but step %d shows:\n%s", s.answered, step, u.screen())
		}
		steps = append(steps, readStep(u.cockpit))
		u.enterKeys("s")
	}
	return steps
}

var onApply = regexp.MustCompile(` (fsm|entry)\b`)

// singleCells returns the cells with one fault. The base has each fault at each step. Other setups have a sample with each form of fault.
func singleCells(s matrixSetup, steps []matrixStep) []matrixCell {
	var cells []matrixCell
	for i, step := range steps {
		for j, f := range step.faults {
			// After the answer, only the followers' applies are left. So those steps share the other faults between them.
			late := s.last - s.answered
			if i <= s.answered || onApply.MatchString(f.line) || j%late == i%late {
				cells = append(cells, matrixCell{matrixSetup: s, Steps: i, Faults: []string{f.line}, isSevere: f.isSevere})
			}
		}
	}
	sortByRisk(cells)

	if s == baseSetup {
		forms := moveExamplesFirst(cells, formOfFault)
		kinds := moveExamplesFirst(cells[:forms], kindOfFault)
		moveHarmfulFirst(cells[forms:])
		return withTiers(cells, kinds, 180)
	}

	const quick, slow, full = 8, 40, 200
	moveExamplesFirst(cells[quick:], formOfFault)
	moveHarmfulFirst(cells[:full])
	return withTiers(cells[:full], quick, slow)
}

// sortByRisk shuffles cells so that early, severe faults tend to come first. A new fault does not change the order of the others.
func sortByRisk(cells []matrixCell) {
	for i, c := range cells {
		rank := uint64(crc32.ChecksumIEEE([]byte(c.Dimension + c.name())))
		if !c.isSevere {
			rank *= 8
		}
		if c.Steps > c.answered/2 {
			rank *= 4
		}
		if c.Steps >= c.answered {
			rank *= 8
		}
		cells[i].rank = rank
	}
	slices.SortStableFunc(cells, func(a, b matrixCell) int { return cmp.Compare(a.rank, b.rank) })
}

// moveExamplesFirst moves the first cell of each class of faults to the front, and returns their number.
func moveExamplesFirst(cells []matrixCell, classOf func(line string) string) int {
	first := map[string]string{}
	for _, c := range slices.Backward(cells) {
		first[classOf(c.Faults[0])] = c.name()
	}
	moveFirst(cells, func(c matrixCell) bool { return first[classOf(c.Faults[0])] == c.name() })
	return len(first)
}

var oftenHarmful = regexp.MustCompile(`^(cut|crash n|stop|restart|freeze|elect|drop append|\w+ fsm)`)

func moveHarmfulFirst(cells []matrixCell) {
	moveFirst(cells, func(c matrixCell) bool { return c.isSevere && oftenHarmful.MatchString(c.Faults[0]) })
}

func moveFirst(cells []matrixCell, isChosen func(matrixCell) bool) {
	var chosen, others []matrixCell
	for _, c := range cells {
		if isChosen(c) {
			chosen = append(chosen, c)
		} else {
			others = append(others, c)
		}
	}
	copy(cells, slices.Concat(chosen, others))
}

// withTiers gives the quick and the slow tier so many of the first cells.
func withTiers(cells []matrixCell, quick, slow int) []matrixCell {
	for i := range cells {
		if i < quick {
			cells[i].tier = quickCell
		} else if i < slow {
			cells[i].tier = slowCell
		}
	}
	return cells
}

// truncationCells returns X in each setup, at each step and after the finished write.
func truncationCells() (cells []matrixCell) {
	for _, s := range matrixSetups {
		s.Dimension = "X"
		for step := afterFinish; step <= s.last; step++ {
			c := matrixCell{matrixSetup: s, Steps: step, Faults: []string{truncateByKeys}, tier: slowCell}
			if step == afterFinish {
				c.tier = quickCell
			}
			cells = append(cells, c)
		}
	}
	return cells
}

// candidateCells returns timer=election at each step. The base has no candidate, so a first timeout makes one.
func candidateCells() (cells []matrixCell) {
	setup := baseSetup
	setup.Dimension = "candidates"

	const both = "timeout n1 ; timeout n3"
	for step := range setup.answered + 1 {
		for _, faults := range [][]string{
			{both, "timeout n1 timer=election"},
			{both, "timeout n1 timer=election ; timeout n3 timer=election"},
			{"timeout n1", "timeout n1 timer=election"},
		} {
			cells = append(cells, matrixCell{matrixSetup: setup, Steps: step, Faults: faults})
		}
	}
	return withTiers(cells, 1, 6)
}

var pairGaps = []string{"", "2ms", "2ms", "600ms"}

// pairCells draws n different pairs of faults. The first fault comes before the client's answer.
func pairCells(steps []matrixStep, seed uint64, n int) (cells []matrixCell) {
	r := rand.New(rand.NewPCG(seed, 0))
	setup := baseSetup
	setup.Dimension = "pairs"

	seen := map[string]bool{}
	for len(cells) < n {
		step := r.IntN(setup.answered)
		faults := steps[step].faults
		first := faults[r.IntN(len(faults))].line
		second := faults[r.IntN(len(faults))].line
		c := matrixCell{matrixSetup: setup, Steps: step, Faults: []string{first, second}, Gap: pairGaps[r.IntN(len(pairGaps))]}

		if first != second && !seen[c.name()] {
			cells = append(cells, c)
		}
		seen[c.name()] = true
	}
	return withTiers(cells, 5, 30)
}
