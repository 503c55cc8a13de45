package gocmd

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftscope/engine/record/ledger"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/testfail"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A test can have many clusters, like a suite with one for each spec. Each records the first failure after its start:
//
//	cluster 1  ├──┤      ✗           records the failure, long after its nodes have stopped
//	cluster 2       ├──┤ ✗           records it too, and was used last
//	cluster 3              ├──┤      records none, but its test has failed
//
// So there is one report. It describes cluster 2, and counts the others.

// suspectCluster is a cluster that is worth a report.
type suspectCluster struct {
	testCluster
	outcome   outcome.Outcome
	err       error // why the outcome is unknown
	hasFailed bool  // its test. Otherwise it has only broken an invariant

	started  time.Time
	failedAt time.Time // zero unless it has recorded a failure
	used     time.Time // its last write or start of a node, up to that failure
	isUp     bool      // a node ran at that failure
}

// noteUse takes the end of each part of the run.
func (s *suspectCluster) noteUse(v replay.View) {
	joined := v.Timeline().Join()
	if joined == nil || !s.failedAt.IsZero() {
		return
	}
	date := func(at sm.Time) time.Time { return joined.Start.Add(time.Duration(at)) }
	s.started = joined.Start

	if f, ok := testfail.Of(v); ok {
		v = v.Timeline().AtTime(f.At)
		s.failedAt = date(f.At)
		s.isUp = slices.ContainsFunc(v.Nodes(), func(node string) bool { return v.Node(node).Up })
	}

	var used sm.Time
	for _, kind := range []*sm.Kind{catalog.Exec, catalog.Node} {
		if m := v.Newest(kind, ""); m.Known() {
			used = max(used, m.Born())
		}
	}
	s.used = date(used)
}

// failure returns the one that the cluster has recorded, or nil.
func (s suspectCluster) failure() *outcome.TestFailure { return s.outcome.Failure }

// sharesFailure reports whether two clusters tell of one failure. A line in a loop can fail twice, but then one cluster has started
// after the failure of the other.
func (s suspectCluster) sharesFailure(other suspectCluster) bool {
	a, b := s.failure(), other.failure()
	switch {
	case s.Family != other.Family || !s.hasFailed || !other.hasFailed || s.err != nil || other.err != nil:
		return false
	case a == nil || b == nil:
		return a == b && s.Test == other.Test && s.Result == other.Result
	}

	isAlike := a.Kind == b.Kind && a.Test == b.Test && a.Line == b.Line && a.Message == b.Message
	return isAlike && !s.started.After(other.failedAt) && !other.started.After(s.failedAt)
}

// follows reports whether the failure of another cluster is all that a cluster has: its test had failed before it started.
func (s suspectCluster) follows(other suspectCluster) bool {
	f := other.failure()
	if f == nil || s.failure() != nil || s.err != nil || s.Result != ledger.Failed || s.outcome.Has(outcome.Panic) {
		return false
	}
	return s.hasFailed && s.Family == other.Family && strings.HasPrefix(f.Test+"/", s.Test+"/")
}

// byLikelihood puts the cluster first in which a failure has most likely happened.
func byLikelihood(a, b suspectCluster) int {
	return cmp.Or(
		trueFirst(a.failure() != nil, b.failure() != nil),
		trueFirst(a.outcome.Has(outcome.Panic), b.outcome.Has(outcome.Panic)),
		trueFirst(a.isUp, b.isUp),
		b.used.Compare(a.used))
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

// failureReport has the clusters of one failure. It describes the first one.
type failureReport []suspectCluster

// reportsOf sorts clusters into reports, in the order of their first clusters.
func reportsOf(clusters []suspectCluster) (all []failureReport) {
	var followers []suspectCluster
	for _, s := range clusters {
		i := slices.IndexFunc(all, func(r failureReport) bool { return s.sharesFailure(r[0]) })
		switch {
		case slices.ContainsFunc(clusters, s.follows):
			followers = append(followers, s)
		case i >= 0:
			all[i] = append(all[i], s)
		default:
			all = append(all, failureReport{s})
		}
	}

	for _, s := range followers {
		for i, r := range slices.Backward(all) {
			if slices.ContainsFunc(r, s.follows) {
				all[i] = append(r, s)
				break
			}
		}
	}

	for _, r := range all {
		slices.SortStableFunc(r, byLikelihood)
	}
	return all
}

// lines words the report.
func (r failureReport) lines() []string {
	s := r[0]
	advice := "To open its cluster, type: " + s.command()

	var lines []string
	switch {
	case s.err != nil:
		lines = []string{s.ending() + " Cannot tell what happened: " + human.OneLine(s.err)}
	case !s.hasFailed:
		violation, _ := s.outcome.Worst(outcome.Violation)
		return []string{"warning: " + s.ending() + " " + violation.Harm() + " " + advice}
	case s.failure() != nil:
		lines = s.outcome.TestLines()
	default:
		lines = append([]string{s.ending()}, s.outcome.TestLines()...)
	}

	lines = append(lines, advice)
	if len(r) > 1 {
		lines = append(lines, countLine(r[1:]))
	}
	for i := 1; i < len(lines); i++ {
		lines[i] = "  " + lines[i]
	}
	return lines
}

// countLine counts the other clusters of a failure. The failure may be about one of them after all, so it names the worst harm.
func countLine(others []suspectCluster) string {
	count := "The test had " + human.Count(len(others), "other cluster")
	for _, kind := range outcome.Kinds() {
		i := slices.IndexFunc(others, func(s suspectCluster) bool { return s.outcome.Has(kind) })
		if isWrong := kind.IsHarm() || kind == outcome.Answers; i >= 0 && isWrong {
			which := human.Pick(len(others), ", with ", ". The worst had ")
			return count + which + kind.Topic() + ". To open it, type: " + others[i].command()
		}
	}
	return count + ". To open " + human.Pick(len(others), "it", "one") + ", type: " + others[0].command()
}

// command returns what opens the cluster at its failure.
func (c testCluster) command() string {
	return human.Advice("raftscope replay") + " --worst " + c.args()
}
