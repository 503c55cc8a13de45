package tui

import (
	"cmp"
	"flag"
	"maps"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftscope/internal/testing/oracle"
	"raftscope/internal/testing/tier"
)

var (
	matrixSeed     = flag.Uint64("matrix-seed", 1, "where TestMatrix's pairs of faults come from")
	matrixPairs    = flag.Int("matrix-pairs", 300, "how many pairs of faults TestMatrix tries")
	matrixOutput   = flag.String("matrix-report", "", "write each cell of TestMatrix to this `file`, as a line of JSON")
	matrixFailed   = flag.String("matrix-failed", "", "only run the cells that failed in this `report`")
	matrixMaterial = flag.String("matrix-material", "", "only run the cells that were material or failed in this `report`")
)

// The user steps a write, and injects each fault at each step. The screens must then say what became of the write, and why.
// Package oracle has the checks.
//
// Each case is a cell. It reads view 1 after 20 ms, after 5 s, and 5 s after the fault's end. Then it presses O. The faults come from
// the menus of x and from the grammar. TestMatrixHasEveryFault fails if a verb or a choice has neither a cell nor a stated reason.
// The cells have these dimensions:
//
//	base                              3 nodes at 120x36. Each fault at each step up to the answer, and at one or more later steps
//	five-nodes, 80x24, three-writes   200 cells each, with every form of fault
//	X                                 "X enter" at each step and after the finished write, in the four setups above
//	candidates                        one follower times out at each step, and then its election timer expires
//	power, power-80x24                disks with nosync. One, two or all nodes lose power, at each step and after the finished write
//	power-pairs                       the same disks, with a power cut and a random fault
//	pairs                             two random faults, up to 600 ms apart
//
// The quick tier runs each kind of fault and each dimension, and the slow tier runs each form of fault. A failure prints its keys,
// and -v prints the counts of each check.
//
//	go test ./tui -run TestMatrix/base/s05/cut_n2                       # cuts after five steps
//	go test ./tui -v -run 'TestMatrix$' -matrix-report /tmp/all.jsonl   # all cells, with their findings and screens
//	go test ./tui -v -run 'TestMatrix$' -matrix-failed /tmp/all.jsonl   # the cells that failed
//	go test ./tui -v -run 'TestMatrix$/pairs' -matrix-seed 2 -matrix-pairs 300
func TestMatrix(t *testing.T) {
	t.Parallel()
	if *matrixFailed != "" || *matrixMaterial != "" {
		rerunMatrix(t)
		return
	}

	report := newMatrixReport(t, *matrixOutput)
	for _, s := range matrixSetups {
		t.Run(s.Dimension, func(t *testing.T) { runCells(t, report, singleCells(s, s.readSteps(t))) })
	}
	t.Run("X", func(t *testing.T) { runCells(t, report, truncationCells()) })
	t.Run("candidates", func(t *testing.T) { runCells(t, report, candidateCells()) })
	for _, s := range powerSetups {
		t.Run(s.Dimension, func(t *testing.T) { runCells(t, report, powerCells(s)) })
	}
	t.Run("power-pairs", func(t *testing.T) { runCells(t, report, powerPairs(t, *matrixSeed, *matrixPairs/3)) })
	t.Run("pairs", func(t *testing.T) { runPairs(t, report) })
}

// runPairs replaces each pair whose first fault makes the second impossible. About one in twenty does.
func runPairs(t *testing.T, report *matrixReport) {
	tier.OneShard(t)
	left := pairCells(baseSetup.readSteps(t), *matrixSeed, *matrixPairs*2+10)
	for {
		n := min(*matrixPairs-report.counts[judgedRow]["pairs"], len(left))
		if n == 0 {
			return
		}
		runCells(t, report, left[:n])
		left = left[n:]
	}
}

func rerunMatrix(t *testing.T) {
	cells := map[string][]matrixCell{}
	readRecords(t, cmp.Or(*matrixMaterial, *matrixFailed), func(r cellRecord) {
		if len(r.Findings) > 0 || r.Material && *matrixMaterial != "" {
			cells[r.Cell.Dimension] = append(cells[r.Cell.Dimension], r.Cell)
		}
	})

	report := newMatrixReport(t, *matrixOutput)
	for _, dimension := range slices.Sorted(maps.Keys(cells)) {
		t.Run(dimension, func(t *testing.T) { runCells(t, report, cells[dimension]) })
	}
}

// runCells runs cells in parallel. Unlike with t.Parallel, they have ended when it returns.
func runCells(t *testing.T, report *matrixReport, cells []matrixCell) {
	var running sync.WaitGroup
	slots := make(chan struct{}, runtime.GOMAXPROCS(0))
	for _, cell := range cells {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			t.Run(cell.name(), func(t *testing.T) { runCell(t, report, cell) })
		})
	}
	running.Wait()
}

func runCell(t *testing.T, report *matrixReport, cell matrixCell) {
	tier.QuickIf(t, cell.tier != fullCell)
	tier.SlowIf(t, cell.tier == slowCell)

	u := playCell(t, cell)
	switch {
	case u.refusal == "":
	case len(cell.Faults) > 1, strings.Contains(u.refusal, "has no entry"): // only one follower has the entry that should become unreadable
		t.Skip(u.refusal)
	default:
		t.Fatalf("the cockpit refuses %s\nThe keys were: %s\n%s", u.refusal, strings.Join(u.input, " "), u.screen())
	}

	record := recordOf(t.Name(), cell, u.input, trialOf(t, cell, u.seen))
	report.add(t, record)
	if len(record.Findings) > 0 {
		t.Error(record.failure())
	}
}

// These are the controls on real screens. They also fail if the oracle can no longer read the layout.
func TestMatrixOracleRejects(t *testing.T) {
	t.Parallel()
	play := func(steps int, fault string) *oracle.Trial {
		cell := matrixCell{matrixSetup: baseSetup, Steps: steps, Faults: []string{fault}}
		return trialOf(t, cell, playCell(t, cell).seen)
	}
	byFate := map[string]*oracle.Trial{
		"lost":         play(2, "cut n2 | n1 n3"),
		"applied":      play(5, "cut n2 | n1 n3"),
		"never stored": play(0, "disk n2 full"),
	}

	// rejects puts other screens at the end of a trial. The checks must fail with those, and only with those.
	rejects := func(t *testing.T, trial *oracle.Trial, view, outcome string, checks ...string) {
		forged := *trial
		forged.Looks = slices.Clone(trial.Looks)
		forged.Looks[2].Screen = view
		forged.Outcome = outcome

		for _, check := range checks {
			isCheck := func(f oracle.Finding) bool { return f.Check == check && f.Look >= 2 }
			if slices.ContainsFunc(oracle.Judge(trial).Findings, isCheck) {
				t.Errorf("the real screens have %q:\n%s%s", check, trial.Looks[2].Screen, trial.Outcome)
			}
			if !slices.ContainsFunc(oracle.Judge(&forged).Findings, isCheck) {
				t.Errorf("the oracle misses %q:\n%s%s", check, view, outcome)
			}
		}
	}

	for fate, trial := range byFate {
		for shown, other := range byFate {
			if shown != fate {
				t.Run(fate+" shown as "+shown, func(t *testing.T) {
					tier.SlowAfterFirst(t)
					rejects(t, trial, other.Looks[2].Screen, other.Outcome, "wrong fate", "outcome: wrong fate")
				})
			}
		}
	}

	lost := byFate["lost"]
	t.Run("without the cause", func(t *testing.T) {
		erase := strings.NewReplacer("cut", "   ", "reach", "     ", "hear", "    ").Replace
		rejects(t, lost, erase(lost.Looks[2].Screen), erase(lost.Outcome), "cause not in prose", "cause nowhere on the screen", "outcome: cause not named")
	})
	t.Run("without the truncation", func(t *testing.T) {
		rejects(t, lost, strings.ReplaceAll(lost.Looks[2].Screen, "removes", "       "), lost.Outcome, "truncation has no row")
	})
	t.Run("the cursor on another row", func(t *testing.T) {
		move := strings.NewReplacer("\n›", "\n ", "\n     └", "\n›    └").Replace
		rejects(t, lost, move(lost.Looks[2].Screen), lost.Outcome, "cursor is not on the selection")
	})
	t.Run("a healed cut is active", func(t *testing.T) {
		rejects(t, lost, strings.ReplaceAll(lost.Looks[2].Screen, "healed", "active"), lost.Outcome, "wrong state of a fault")
	})
	t.Run("a fault in unknown words", func(t *testing.T) {
		rejects(t, lost, strings.ReplaceAll(lost.Looks[2].Screen, "n2 cut off", "n2 is gone"), lost.Outcome, "row of an unknown fault")
	})
	t.Run("the fault of another node", func(t *testing.T) {
		rejects(t, lost, strings.ReplaceAll(lost.Looks[2].Screen, "n2 cut off", "n1 cut off"), lost.Outcome, "row of an unknown fault")
	})
	t.Run("the board of another run", func(t *testing.T) {
		rejects(t, lost, byFate["applied"].Looks[2].Screen, lost.Outcome, "wrong holders on the board")
	})
}
