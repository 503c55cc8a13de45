package gocmd

import (
	"context"
	"os"
	"slices"

	"raftscope/engine/record/ledger"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/testfail"
	"raftscope/internal/sidejobs/join"
	"raftscope/replay/window"
)

// testRun is a "go test" that has ended.
type testRun struct {
	dir       string // see ledger.RunEnv
	failed    bool   // the go command. Without that, a test that did not finish is one of a child process that was killed
	unwatched error  // see buildSetup
}

// finishTests reports each failure once, and any other cluster that has broken an invariant. It deletes the other temporary recordings.
func (c Command) finishTests(ctx context.Context, run testRun) {
	clusters, err := collectClusters(context.WithoutCancel(ctx), run.dir)
	if err != nil {
		c.say("warning: cannot sort all recordings by cluster: %s", human.OneLine(err))
	}

	var reported []string
	for _, r := range reportsOf(run.read(ctx, clusters)) {
		for _, line := range r.lines() {
			c.say("%s", line)
		}
		for _, cluster := range r {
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

// read returns the clusters that are worth a report: those of failed tests, and any other that has broken an invariant.
func (run testRun) read(ctx context.Context, clusters []testCluster) (all []suspectCluster) {
	for _, c := range clusters {
		isOfFailedTest := run.failed && c.Result != ledger.Passed
		if c.Test == "" || !isOfFailedTest && !needsOutcome(ctx, c.source) {
			continue
		}

		s := readCluster(ctx, c)
		s.hasFailed = isOfFailedTest || run.failed && s.outcome.Failure != nil
		if s.hasFailed || s.err != nil || s.outcome.Has(outcome.Violation) {
			all = append(all, s)
		}
	}
	return all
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

// readCluster sums up the run of a cluster.
func readCluster(ctx context.Context, c testCluster) suspectCluster {
	reader := window.OpenSource(c.source, window.Options{})
	defer reader.Close()

	s := suspectCluster{testCluster: c}
	var run health.Survey
	var read omission.Input
	s.err = reader.Scan(ctx, func(p window.Part) error {
		s.noteUse(p.View)
		read.DamagedServer = read.DamagedServer || join.HasDamage(p.Timeline().Join())
		return run.Add(ctx, p)
	})
	s.outcome = run.Outcome
	s.outcome.Omit(read.Omissions())
	return s
}
