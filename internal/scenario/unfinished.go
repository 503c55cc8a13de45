package scenario

import (
	"time"

	"raftscope/replay/grammar"
)

// Unfinished returns what a scenario needs instead of a command that timed out or was interrupted: what
// the command did before it waited, and the time that it took. The command itself would end the scenario
// with an error, or wait for too long. The last command is always an advance.
func Unfinished(cmd grammar.Command, took time.Duration) (all []grammar.Command) {
	if did := grammar.WithoutWait(cmd); did != nil {
		all = append(all, did)
	}
	return append(all, advances(took)...)
}

// advances returns the commands that let some time pass. It rounds up to the shortest duration.
func advances(d time.Duration) (all []grammar.Command) {
	for ; d > grammar.DurationMax; d -= grammar.DurationMax / 2 {
		all = append(all, grammar.Advance{Duration: grammar.DurationMax / 2})
	}
	return append(all, grammar.Advance{Duration: max(d, grammar.DurationMin)})
}
