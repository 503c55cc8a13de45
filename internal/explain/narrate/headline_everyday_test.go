package narrate_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

// At 120 columns, the band of words has room for 106 characters of an earlier line.
func TestEverydayFactsFitTheBand(t *testing.T) {
	run := scenariotest.Lines(t, "cluster\n"+settled+"advance 200ms ; write n2 set x 1 wait ; advance 200ms")
	for from, to := 0, 0; to < run.Events(); {
		from, to = narrate.StepBounds(run, to)
		fact, _, _ := strings.Cut(narrate.TellInstant(run, from, to), ". ")
		if fact, _, _ = strings.Cut(fact, "; "); utf8.RuneCountInString(fact) > 100 {
			t.Errorf("too long: %s", fact)
		}
	}
}

// Raft hands its state machine all entries that it commits, not only the first one.
func TestCommitOfABatch(t *testing.T) {
	run := scenariotest.Lines(t, "cluster\n"+settled+"advance 200ms ; write n2 set x 1 x4 wait ; advance 200ms")
	wantSentence(t, run, "–6 are committed and starts applying entry ")
}

func TestForcedElectionIsNoTransfer(t *testing.T) {
	run := scenariotest.Lines(t, "cluster\n"+settled+"advance 200ms ; elect n1 ; advance 200ms")
	wantSentence(t, run, "n1 was told to campaign (TimeoutNow), so n3 may vote even if it knows a leader. It has given no other vote")
}

func TestNobodyCanVote(t *testing.T) {
	run := scenariotest.Lines(t, "cluster nodes=4 voters=3 nonvoters=1\n"+settled+"crash n1 ; crash n2 ; crash n3 ; advance 30s")
	wantSentence(t, run, "n4 is ready, in term 1, and waits for a leader: it is not a voter, so it starts no election")
	if next := narrate.Forecast(run.View(), 3); len(next) != 1 || next[0].Text != "No election: no running node has a vote." {
		t.Errorf("next comes %v", next)
	}
}

func TestWhatASnapshotKeeps(t *testing.T) {
	v := scenariotest.Lines(t, "cluster\n"+settled+"write n2 set x 1 wait ; snapshot n2 wait").View()
	const want = "TrailingLogs=10240 says how many entries stay in the log. Only a follower that is further behind needs the snapshot."
	if got := narrate.Explain(v, v.Newest(catalog.Snapshot, "n2").Machine); !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end with %q", got, want)
	}
}
