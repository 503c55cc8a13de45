package latency_test

import (
	"context"
	"flag"
	"io"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var (
	randomFor  = flag.Duration("random", 2*time.Minute, "virtual time of TestRandomFaults")
	randomSeed = flag.Uint64("seed", 1, "its first seed")
)

// TestRandomFaults: with all faults, the stretches of each write add up, and under 1 % of all waiting has no named cause.
// For an hour, add -args -random 1h.
func TestRandomFaults(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	var all tally
	check := func(trial random.Trial) {
		file, err := grammar.ParseFile("trial", strings.NewReader(trial.Scenario))
		if err != nil {
			t.Fatal(err)
		}
		result, err := scenario.Run(context.Background(), file, io.Discard, scenario.Options{})
		if err != nil {
			t.Fatal(err)
		}
		checkPaths(t, result.Kept.View(), &all)
	}
	for seed, left := *randomSeed, *randomFor; left > 0; seed, left = seed+1, left-random.SeedLength {
		if err := random.Run(context.Background(), seed, min(left, random.SeedLength), random.Options{Scenarios: true}, check); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("%d writes waited %s. Of that, %s (%.3f %%) have no named cause",
		all.writes, time.Duration(all.waited), time.Duration(all.unnamed), 100*float64(all.unnamed)/float64(all.waited))
	if all.unnamed >= all.waited/100 {
		t.Error("expected under 1 %")
	}
}

// tally adds up the waits of writes, without their own work.
type tally struct {
	writes          int
	waited, unnamed sm.Time
}

// named reports whether a wait ends at a cause. A goroutine, a queue or a majority only says where the write waits.
func named(s latency.PathStretch) bool {
	switch s.Root().(type) {
	case latency.MainGoroutine, latency.StateMachine, latency.FullQueue, latency.MissingQuorum, latency.BarrierCommit,
		latency.PipelineConnection, latency.PeerReplication, latency.EmptyRequest:
		return false
	}
	return !s.Unnamed()
}

// checkPaths checks the path of every write, and adds it to a tally.
func checkPaths(t *testing.T, v replay.View, all *tally) {
	t.Helper()
	var tolerance time.Duration
	if v.Timeline().Joined() { // the length of a wait decides whether it is only the time that code takes
		tolerance = 5 * time.Millisecond
	}
	summed := map[*replay.Machine][]latency.CauseWait{}
	for _, w := range surveyOf(v, v.Events()).Slowest {
		if exec := v.Machine(w.ID).Machine; !v.RetriedAs(exec).Known() {
			summed[exec] = w.Waits
			continue
		}
		left := w.Took
		for _, wait := range w.Waits {
			left -= wait.Took
		}
		if left != 0 {
			t.Errorf("%s: the waits of all its attempts leave %d", w.Name, left)
		}
	}
	for _, exec := range v.ByKind(catalog.Exec) {
		all.writes++
		at, byCause := exec.Born(), map[latency.Cause]sm.Time{}
		path := latency.Path(v, exec)
		for _, s := range path {
			if s.From != at || s.Took < 0 {
				t.Fatalf("%s: a stretch begins at %d, expected %d: %s", exec.Name(), s.From, at, s.Sentence())
			}
			at += s.Took
			byCause[s.Cause] += s.Took
			if !s.Own {
				all.waited += s.Took
				if !named(s) {
					all.unnamed += s.Took
				}
			}
			if b := absentBlocker(v, s, spanOf(path, s)); b != nil {
				t.Errorf("%s: %s is not of this time: %s", exec.Name(), b.Noun(), s.Sentence())
			}
		}
		if _, took := v.Motion(v.Of(exec)); at != exec.Born()+took {
			t.Errorf("%s: the stretches add up to %d, expected %d", exec.Name(), at-exec.Born(), took)
		}
		for _, w := range append(summed[exec], latency.Waits(v, exec)...) {
			if time.Duration(w.Took-byCause[w.Cause]).Abs() > tolerance {
				t.Errorf("%s: waits %d for %s, but its path has %d", exec.Name(), w.Took, w.Name(), byCause[w.Cause])
			}
		}
	}
}

// spanOf returns the time of the part that a stretch belongs to. Stretches with the same reason become one, so only that is exact.
func spanOf(path []latency.PathStretch, s latency.PathStretch) latency.TimeSpan {
	span := latency.TimeSpan{From: s.From, To: s.From + s.Took}
	for _, other := range path {
		if other.Stage == s.Stage && other.Machine == s.Machine {
			span = latency.TimeSpan{From: min(span.From, other.From), To: max(span.To, other.From+other.Took)}
		}
	}
	return span
}

// absentBlocker returns a blocker of a stretch that the events do not show in that time, or nil.
func absentBlocker(v replay.View, s latency.PathStretch, span latency.TimeSpan) latency.Blocker {
	_, past := s.Root().(latency.RequestFailure)
	for _, b := range s.Chain {
		switch b := b.(type) {
		case latency.OperationBlocker:
			motion, took := v.Motion(v.Of(b.Machine))
			if b.Machine.Born() > span.To || !past && motion != replay.Running && b.Machine.Born()+took < span.From {
				return b
			}
		case latency.AbsentNode:
			if !sometime(v, span, func(then replay.View) bool { return isAbsent(then, b) }) {
				return b
			}
		case latency.Backoff:
			if !sometime(v, span, func(then replay.View) bool { return then.Count(catalog.Replication, catalog.Backoff) > 0 }) {
				return b
			}
		}
	}
	return nil
}

func isAbsent(v replay.View, a latency.AbsentNode) bool {
	switch a.Why {
	case facts.Down:
		return !v.Node(a.Node).Up
	case facts.Frozen:
		return v.Node(a.Node).Frozen
	}
	for _, other := range v.Nodes() {
		if _, wrong := v.Detour(other, a.Node); wrong || v.IsCut(other, a.Node) || v.IsCut(a.Node, other) {
			return true
		}
	}
	return false
}

// sometime reports whether something is true after some event of a time, or at its start.
func sometime(v replay.View, span latency.TimeSpan, is func(replay.View) bool) bool {
	tl := v.Timeline()
	for n, last := tl.AtTime(span.From).Events(), tl.AtTime(span.To).Events(); n <= last; n++ {
		if is(tl.At(n)) {
			return true
		}
	}
	return false
}

// TestSnapshotsUnderLoad is TestRandomFaults for the options that let snapshots block writes.
func TestSnapshotsUnderLoad(t *testing.T) {
	tier.Slow(t)
	for _, mode := range []string{"sync", "pipelined"} {
		var all tally
		checkPaths(t, scenariotest.Lines(t, "cluster leader=n2 disk-mode="+mode+" snapshot-disk=shared fsm-snapshot=20ms..200ms "+
			"SnapshotThreshold=10 SnapshotInterval=200ms TrailingLogs=5\n"+
			"run until leader; delay snapshot all by=20ms..200ms; client rate=60 set=9 incr=1\n"+
			"advance 1s; crash n1; advance 1s; restart n1; advance 1s; crash n3; advance 2s").View(), &all)
		if all.unnamed >= all.waited/100 {
			t.Errorf("%s: %s of %s have no named cause", mode, time.Duration(all.unnamed), time.Duration(all.waited))
		}
	}
}
