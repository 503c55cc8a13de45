package gocmd

import (
	"context"
	"os"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/testfail"
	"raftscope/internal/sidejobs/gocmd/ledger"
	"raftscope/internal/sidejobs/servers/join"
	"raftscope/internal/window"
)

// testRun is a "go test" that has ended.
type testRun struct {
	dir       string // see ledger.RunEnv
	failed    bool   // the go command. Without that, a test that did not finish is one of a child process that was killed
	unwatched error  // see build
}

// finishTests reports the clusters of failed tests, and any other that has broken an invariant. It deletes the other temporary recordings.
func (c Command) finishTests(ctx context.Context, run testRun) {
	clusters, err := collectClusters(context.WithoutCancel(ctx), run.dir)
	if err != nil {
		c.say("warning: cannot sort all recordings by cluster: %s", human.OneLine(err))
	}

	var reported []string
	for _, cluster := range clusters {
		for _, line := range run.report(ctx, cluster) {
			c.say("%s", line)
			reported = append(reported, cluster.Dir)
		}
	}
	if run.unwatched != nil && slices.ContainsFunc(clusters, func(c testCluster) bool { return c.Result == ledger.Failed }) {
		c.say("the moment of a failure is unknown, because %s", run.unwatched)
	}

	for _, cluster := range clusters {
		if isBelow(run.dir, cluster.Dir) && !slices.Contains(reported, cluster.Dir) {
			os.RemoveAll(cluster.Dir)
		}
	}
	if !slices.ContainsFunc(reported, func(dir string) bool { return isBelow(run.dir, dir) }) {
		os.RemoveAll(run.dir)
	}
}

// report returns the lines about a cluster, or none.
func (run testRun) report(ctx context.Context, c testCluster) []string {
	isSuspect := run.failed && c.Result != ledger.Passed
	if c.Test == "" || !isSuspect && !needsOutcome(ctx, c.source) {
		return nil
	}

	advice := "To open its cluster, type: " + human.Advice("raftscope replay") + " --worst " + c.args()
	o, err := outcomeOf(ctx, c.source)
	violation, isBroken := o.Worst(outcome.Violation)

	var lines []string
	switch {
	case err != nil:
		lines = []string{c.ending() + " Cannot tell what happened: " + human.OneLine(err)}
	case run.failed && o.Failure != nil:
		lines = o.TestLines()
	case isSuspect:
		lines = append([]string{c.ending()}, o.TestLines()...)
	case isBroken:
		return []string{"warning: " + c.ending() + " " + violation.Harm() + " " + advice}
	default:
		return nil
	}

	lines = append(lines, advice)
	for i := 1; i < len(lines); i++ {
		lines[i] = "  " + lines[i]
	}
	return lines
}

// ending says what the ledger knows about the cluster's test.
func (c testCluster) ending() string {
	switch c.Result {
	case ledger.Passed:
		return c.Test + " passed."
	case ledger.Failed:
		return testfail.Failure{Kind: testfail.Noticed, Test: c.Test}.String()
	}
	return c.Test + " did not finish."
}

// needsOutcome reports whether the cluster of a passed test has a violation, or the failure of a later test that used it.
func needsOutcome(ctx context.Context, source join.Recordings) (found bool) {
	reader := window.OpenSource(source, window.Options{Forget: true})
	defer reader.Close()

	reader.Scan(ctx, func(p window.Part) error { // after an error, the parts so far decide
		_, hasFailure := testfail.Of(p.View)
		found = found || hasFailure || len(p.BrokenRules()) > 0
		return nil
	})
	return found
}

func outcomeOf(ctx context.Context, source join.Recordings) (outcome.Outcome, error) {
	reader := window.OpenSource(source, window.Options{})
	defer reader.Close()

	var run health.Survey
	err := reader.Scan(ctx, func(p window.Part) error { return run.Add(ctx, p) })
	return run.Outcome, err
}
