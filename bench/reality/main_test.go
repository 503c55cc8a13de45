package main

import (
	"os"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// TestEmbedded runs a short workload in the embedded cluster.
func TestEmbedded(t *testing.T) {
	work := workload{node: leader, lines: script(
		repeat(3, "write LEADER set x 1 wait"),
		"cut LEADER | FOLLOWER OTHER", "write LEADER set x 2", "advance 2s", "heal", "advance 2s",
	)}
	o, err := runOnce(work, 1, startEmbedded)
	if err != nil {
		t.Fatal(err)
	}
	// Entries 1 and 2 are the first configuration and the leader's first entry. Entry 6
	// is the next leader's, in the place of the write that was lost.
	if o.Last < 6 || o.Commit != o.Last {
		t.Errorf("last index %d, committed %d, want 6 or more, all committed", o.Last, o.Commit)
	}
	if n := len(o.times(ok)); n != 3 || len(o.Answers) != 4 {
		t.Errorf("%d of %d clients were told ok, want 3 of 4", n, len(o.Answers))
	}
	if len(o.Changes) != 1 || o.Changes[0].What != stepsDown || o.Changes[0].At > 2*time.Second {
		t.Errorf("changes %v, want that the leader steps down within 2 s", o.Changes)
	}
}

// TestWorkloads parses all workloads.
func TestWorkloads(t *testing.T) {
	roles := strings.NewReplacer(leader, "n1", follower, "n2", other, "n3")
	for _, work := range append(workloads(), loadWorkloads()...) {
		if _, err := work.cluster(1); err != nil {
			t.Error(err)
		}
		if _, err := work.commands(roles); err != nil {
			t.Error(err)
		}
	}
}

func TestDiffers(t *testing.T) {
	runs := func(last ...uint64) (all []outcome) {
		for _, n := range last {
			all = append(all, outcome{Last: n})
		}
		return all
	}
	for _, tt := range []struct {
		a, b []outcome
		want bool
	}{
		{runs(100, 200), runs(150), false},      // within
		{runs(100, 200), runs(205, 300), false}, // next to it
		{runs(100, 200), runs(250, 300), true},
		{runs(250, 300), runs(100, 200), true},
		{runs(1), runs(3), false}, // small numbers
	} {
		if got := figures[0].differs(tt.a, tt.b); got != tt.want {
			t.Errorf("%v and %v differ: %v, want %v", tt.a, tt.b, got, tt.want)
		}
	}
}
