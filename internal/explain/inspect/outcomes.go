package inspect

import (
	"io"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
)

// PrintOutcomes prints all calls with their outcomes, or only the failed writes by fate.
func PrintOutcomes(w io.Writer, v replay.View, onlyFailed bool) error {
	if !onlyFailed {
		return v.OutcomesText(w)
	}
	all := new(facts.FailureTracker).Since(v, 0)
	if all.Len() == 0 {
		_, err := io.WriteString(w, "no write has failed\n")
		return err
	}
	const commandMax, errorMax = 40, 80
	var tab human.Table
	tab.Add("call", "node", "command", "fate", "client was told")
	for fate, writes := range all {
		for _, m := range writes {
			tab.Add(m.Name(), m.Node(), human.Clip(m.Command(), commandMax), latency.FateNames[fate], human.Clip(latency.ErrorOf(v.Of(m.Machine)), errorMax))
		}
	}
	return tab.Print(w)
}
