package gocmd

import (
	"context"
	"os"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/servers/join"
	"raftscope/internal/window"
)

// finishTests prints the outcome of each cluster of a test that has not passed. It deletes runDir unless that has one of them.
//
// If the go command has succeeded, the ledger can still list tests: those of child processes that a test has killed.
func (c Command) finishTests(ctx context.Context, runDir string, failed bool) {
	clusters, err := collectClusters(context.WithoutCancel(ctx), runDir, failed)
	if err != nil {
		c.say("warning: cannot sort all recordings by cluster: %s", human.OneLine(err))
	}

	for _, e := range clusters {
		c.sayOutcome(ctx, e)
	}

	if !slices.ContainsFunc(clusters, func(e testCluster) bool { return isBelow(runDir, e.Dir) }) {
		os.RemoveAll(runDir)
	}
}

// sayOutcome prints in at most three lines what happened in a cluster, and then the line that opens it there.
func (c Command) sayOutcome(ctx context.Context, cluster testCluster) {
	result := "did not finish"
	if cluster.Failed {
		result = "failed"
	}
	lines, err := outcomeLines(ctx, cluster.source)
	if err != nil {
		lines = []string{"Cannot tell what happened: " + human.OneLine(err)}
	}

	c.say("%s %s. %s", cluster.Test, result, lines[0])
	for _, line := range lines[1:] {
		c.say("  %s", line)
	}
	c.say("  To open its cluster, type: %s --worst %s", human.Advice("raftscope replay"), cluster.args())
}

func outcomeLines(ctx context.Context, source join.Recordings) ([]string, error) {
	reader := window.OpenSource(source, window.Options{})
	for _, file := range reader.Files() {
		defer file.Close()
	}

	var run health.Survey
	if err := reader.Scan(ctx, func(p window.Part) error { return run.Add(ctx, p) }); err != nil {
		return nil, err
	}
	return run.Outcome.TestLines(), nil
}
