package tui

import (
	"math/rand/v2"
	"slices"
	"testing"
)

// A power cut only takes something if the syncs have stopped before the write. So it has setups of its own. n2 leads in all of them.
var powerSetups = []matrixSetup{
	{Dimension: "power", Nodes: 3, Width: 120, Height: 36, Writes: 1, Before: "disk all nosync", answered: 10, last: 13},
	{Dimension: "power-80x24", Nodes: 3, Width: 80, Height: 24, Writes: 1, Before: "disk all nosync flush=2s", last: 9},
}

var powerFaults = [][]string{
	{"crash n1 power ; crash n2 power ; crash n3 power"},
	{"crash n1 power for=300ms"},
	{"crash n2 power"},
	{"crash n1 power for=300ms ; crash n3 power for=300ms", "cut n2 | n1 n3"},
	{"crash n1 power ; crash n2 power"},
	{"crash n1 ; crash n2 ; crash n3"},
	{"crash n2", "crash n2 power"},
}

// powerCells returns each of these faults at each step, and after the finished write.
func powerCells(s matrixSetup) (cells []matrixCell) {
	for step := afterFinish; step <= s.last; step++ {
		for _, faults := range powerFaults {
			cells = append(cells, matrixCell{matrixSetup: s, Steps: step, Faults: faults})
		}
	}
	sortByRisk(cells[len(powerFaults):])
	return withTiers(cells, 2, 2*len(powerFaults))
}

// powerPairs draws n pairs of a power cut from the menus and any other fault, in either order.
func powerPairs(t *testing.T, seed uint64, n int) (cells []matrixCell) {
	setup := powerSetups[0]
	setup.Dimension = "power-pairs"
	steps := setup.readSteps(t)

	r := rand.New(rand.NewPCG(seed, 0))
	for range n {
		step := r.IntN(setup.answered + 1)
		all := steps[step].faults
		cuts := slices.DeleteFunc(slices.Clone(all), func(f matrixFault) bool { return formOfFault(f.line) != formOfFault("crash n1 power") })
		if len(cuts) == 0 {
			t.Fatalf("no menu offers a power cut at step %d", step)
		}

		pair := []string{cuts[r.IntN(len(cuts))].line, all[r.IntN(len(all))].line}
		if r.IntN(3) > 0 { // most faults need a node that runs
			slices.Reverse(pair)
		}
		cells = append(cells, matrixCell{matrixSetup: setup, Steps: step, Faults: pair, Gap: pairGaps[r.IntN(len(pairGaps))]})
	}
	return withTiers(cells, 1, 6)
}
