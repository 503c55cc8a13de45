package gocmd

import (
	"context"
	"os"
	"slices"

	"raftscope/internal/base/human"
)

// finishTests prints the line that opens each cluster of a test that has not passed. It deletes runDir unless that has one of them.
//
// If the go command has succeeded, the ledger can still list tests: those of child processes that a test has killed.
func (c Command) finishTests(runDir string, failed bool) {
	clusters, err := collectClusters(context.Background(), runDir, failed)
	if err != nil {
		c.say("warning: cannot sort all recordings by cluster: %s", human.OneLine(err))
	}

	for _, e := range clusters {
		outcome := "did not finish"
		if e.Failed {
			outcome = "failed"
		}
		c.say("%s %s. To open its cluster, type: %s %s", e.Test, outcome, human.Advice("raftscope replay"), e.args())
	}

	if !slices.ContainsFunc(clusters, func(e testCluster) bool { return isBelow(runDir, e.Dir) }) {
		os.RemoveAll(runDir)
	}
}
