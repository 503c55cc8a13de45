package scenariotest

import (
	"fmt"
	"strings"
)

// LostWrite describes a scenario in which n1 acknowledges "set order paid", and later truncates it.
type LostWrite struct {
	ByWipe bool // or else by power cuts
	Nodes  int
	Rate   int // of other calls, per second
}

// LostWrites has both ways, with an odd and an even number of nodes, idle and under load.
var LostWrites = []LostWrite{
	{true, 3, 0}, {false, 3, 0}, {true, 4, 0}, {false, 4, 0}, {true, 5, 50}, {false, 5, 50}, {true, 9, 0}, {false, 9, 0},
}

// UntilElected returns the scenario up to the moment at which a node wins without the write.
func (w LostWrite) UntilElected() string {
	var all []string
	for i := range w.Nodes {
		all = append(all, fmt.Sprint("n", i+1))
	}
	majority := w.Nodes/2 + 1
	keepers, forgetters, others := all[:w.Nodes-majority], all[w.Nodes-majority:majority], all[majority:]
	winners := all[len(keepers):]
	names := func(nodes []string) string { return strings.Join(nodes, " ") }

	lines := []string{fmt.Sprintf("cluster nodes=%d leader=n1", w.Nodes) + settledOnN1}
	if w.Rate > 0 {
		lines = append(lines, fmt.Sprintf("client rate=%d ; advance 500ms", w.Rate))
	}
	forget := "crash %[1]s ; forge %[1]s empty"
	if !w.ByWipe {
		forget = "crash %s power"
		for _, node := range forgetters {
			lines = append(lines, "disk "+node+" nosync")
		}
	}
	lines = append(lines, "cut "+names(others)+" | "+names(all[:majority]), "write n1 set order paid wait")
	for _, node := range forgetters {
		lines = append(lines, fmt.Sprintf(forget, node))
	}
	lines = append(lines, "heal", "cut "+names(keepers)+" | "+names(winners), "restart "+names(forgetters))
	lines = append(lines, "run until leader "+strings.Join(winners, " or leader ")+" timeout=60s")
	return strings.Join(lines, "\n") + "\n"
}

// Whole returns the whole scenario.
func (w LostWrite) Whole() string { return w.UntilElected() + "advance 1s ; heal ; advance 2s\n" }
