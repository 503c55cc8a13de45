package knownbugs_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// rewritten returns the run that another raft could have produced.
func rewritten(t *testing.T, run *replay.Timeline, change func(*sm.Event)) replay.View {
	events := make([]sm.Event, run.Events())
	for i := range events {
		events[i] = run.Event(i)
		change(&events[i])
	}
	out := replay.NewTimeline()
	if err := out.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	if err := out.Append(events); err != nil {
		t.Fatal(err)
	}
	return out.View()
}

// rewords changes the texts of a node's events that have a part.
func rewords(node, part, instead string) func(*sm.Event) {
	return func(e *sm.Event) {
		if e.Node == node {
			e.Text = strings.Replace(e.Text, part, instead, 1)
		}
	}
}

// from applies a change to the events from some time on.
func from(start time.Duration, change func(*sm.Event)) func(*sm.Event) {
	return func(e *sm.Event) {
		if e.At >= sm.Time(start) {
			change(e)
		}
	}
}

// twoStuck leaves a leader of five nodes with two followers, which are both stuck.
const twoStuck = `cluster nodes=5 start=off TrailingLogs=0 net=20ms
forge n1 n2 n3 terms=1x4,3x4 ; forge n4 n5 terms=1x4,2x3 snapshot=4 from-index=5
start all ; elect n1 ; run until leader n1 ; advance 1s ; crash n2 ; crash n3 ; write n1 set x 1
run until violation write-commits ; expect violation`

// TestStallWithoutMechanism takes the evidence of its bug from a run in which the cluster stalls. The stall must then be new.
func TestStallWithoutMechanism(t *testing.T) {
	tier.FullOnly(t)
	tests := []struct {
		bug, name, rule string
		scenario        string // if it is not the bug's own
		change          func(*sm.Event)
	}{
		{bug: "unknown-candidate", name: "the voter has stored the change", rule: rules.LeaderExists,
			change: func(e *sm.Event) { e.Text = strings.Replace(e.Text, "1: n1 n2 n3", "1: n1 n3 n4", 1) }},
		{bug: "stuck-removal", name: "the other node could win", rule: rules.LeaderExists, change: rewords("n2", "1: n1 n2", "1: n2")},
		{bug: "remembered-leader", name: "no transfer began the campaign", rule: rules.LeaderExists, change: func(e *sm.Event) {
			if e.Type == sm.Linked && e.Key == catalog.Starts {
				e.Key = catalog.Sends
			}
		}},
		{bug: "stuck-transfer", name: "no earlier transfer had this target", rule: rules.WriteCommits,
			change: from(1500*time.Millisecond, rewords("n1", "to n2", "to n3"))},
		{bug: "stuck-follower", name: "the store has not failed", rule: rules.FollowerCatchesUp, change: rewords("n3", "store failed: ", "")},
		{bug: "trailing-zero", name: "entries after the snapshot are gone", rule: rules.FollowerCatchesUp, change: rewords("n3", "begins at 5", "begins at 6")},
		{bug: "trailing-zero", name: "it has had another reason for long", rule: rules.FollowerCatchesUp,
			change: from(1500*time.Millisecond, rewords("n3", "compacted", "unwanted"))},
		{bug: "stuck-install", name: "the installs no longer follow such refusals", rule: rules.FollowerCatchesUp,
			change: from(1850*time.Millisecond, rewords("n1", "compacted", "unwanted"))},
		{bug: "trailing-zero", name: "the majority also needs a follower that is stuck for another reason", rule: rules.WriteCommits,
			scenario: twoStuck, change: rewords("n5", "compacted", "unwanted")},
		{bug: "stuck-replication", name: "no request has failed", rule: rules.FollowerCatchesUp, change: func(e *sm.Event) {
			if e.Type == sm.Linked && e.Key == catalog.Blocks {
				e.Key = catalog.Sends
			}
		}},
		{bug: "hung-disk", name: "the write only takes long", rule: rules.WriteCommits, change: func(e *sm.Event) {
			if e.Key == catalog.AttrHeld {
				e.Num = 0
			}
			e.Text = strings.Replace(e.Text, "hold append n3", "hold append n2", 1)
		}},
	}
	for _, test := range tests {
		t.Run(test.bug+": "+test.name, func(t *testing.T) {
			var run *replay.Timeline
			if test.scenario == "" {
				run = scenariotest.Run(t, test.bug)
			} else {
				run = scenariotest.Lines(t, test.scenario)
			}
			check := func(change func(*sm.Event), want ...string) {
				t.Helper()
				all := knownbugs.Explain(rewritten(t, run, change), history.CheckVerdict{})
				i := slices.IndexFunc(all, func(d knownbugs.Diagnosis) bool { return d.Class.Rule == test.rule })
				if i < 0 || !slices.Equal(all[i].Class.Findings, want) {
					t.Errorf("expected %s by %q, got %v", test.rule, want, all)
				}
			}
			check(func(*sm.Event) {}, test.bug)
			check(test.change)
		})
	}
}

func TestLeaseThatNeverEndsIsNotLongLease(t *testing.T) {
	tier.Slow(t)
	const lease = 500 * time.Millisecond
	run := scenariotest.Run(t, "long-lease")
	for delay, want := range map[time.Duration]bool{0: true, 5 * time.Second: false} {
		v := rewritten(t, run, from(2540*time.Millisecond, func(e *sm.Event) { e.At += sm.Time(delay) })) // just before n1 steps down
		if _, got := knownbugs.LongLease(v, lease); got != want {
			t.Errorf("if the leader steps down %v later, LongLease reports %v", delay, got)
		}
	}
}
