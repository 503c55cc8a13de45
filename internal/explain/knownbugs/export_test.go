//go:build slow

package knownbugs

import (
	"context"
	"raftscope/replay/grammar"
	"slices"

	"raftscope/internal/explain/history"
	"raftscope/replay"
)

// Claims returns all findings whose mechanism leads to any violation of a run. Diagnose stops at the
// first one.
func Claims(v replay.View) (names []string) {
	for _, broken := range violations(v, history.CheckRun(context.Background(), v)) {
		for _, f := range All() {
			if f.explains != nil && !slices.Contains(names, f.Name) && f.explains(contextOf(v, broken)) {
				names = append(names, f.Name)
			}
		}
	}
	return names
}

// JudgeLast returns whether healthyRule applies to the last command of a run, and its flaw if it had been another command.
func JudgeLast(v replay.View, as grammar.Command) (applies bool, flaw string) {
	turns := turnsOf(v)
	last := turns[len(turns)-1]
	if !last.request().Known() || !turns[len(turns)-2].provesHealth() {
		return false, ""
	}
	request := last.request()
	last.command = as
	return true, last.flaw(request)
}
