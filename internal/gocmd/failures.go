package gocmd

import (
	"cmp"
	"os"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/gocmd/ledger"
)

// finishTests prints the line that opens each cluster of a test that has not passed. It deletes runDir unless that has one of them.
//
// If the go command has succeeded, the ledgers can still list tests: those of child processes that a test has killed.
func (c Command) finishTests(runDir string, failed bool) {
	var entries []ledger.Entry
	if failed {
		var err error
		entries, err = ledger.ReadAll(runDir)
		if err != nil {
			c.say("warning: cannot list all recordings of failed tests: %s", err)
		}
	}

	slices.SortStableFunc(entries, func(a, b ledger.Entry) int { return cmp.Compare(a.Dir, b.Dir) })
	entries = slices.CompactFunc(entries, func(a, b ledger.Entry) bool { return a.Dir == b.Dir })
	for _, e := range entries {
		outcome := "did not finish"
		if e.Failed {
			outcome = "failed"
		}
		c.say("%s %s. To open its cluster, type: %s %s", e.Test, outcome, human.Advice("raftscope replay"), human.ShellWord(e.Dir))
	}

	if !slices.ContainsFunc(entries, func(e ledger.Entry) bool { return isBelow(runDir, e.Dir) }) {
		os.RemoveAll(runDir)
	}
}
