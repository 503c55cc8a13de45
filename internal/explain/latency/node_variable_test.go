package latency_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

// pendingAfter returns what the last write waits for after some commands.
func pendingAfter(t *testing.T, options, commands string) latency.PathStretch {
	t.Helper()
	v := scenariotest.Breaking(t, "cluster leader=n1 "+options+"\nrun until leader ; advance 200ms ; "+commands).View()
	return latency.Last(latency.Path(v, v.LastExec().Machine))
}

func TestWaitNamesTheVariable(t *testing.T) {
	tier.Slow(t)
	const write = "write n1 set x 1 ; advance 100ms ; "
	for _, c := range []struct {
		options, commands string
		effect            facts.BlockageEffect
		index             uint64
	}{
		{"", "corrupt raft n1 startIndex=100 ; " + write, facts.BelowStart, 100},
		{"", "corrupt raft n1 startIndex=3 ; hold append followers ; " + write, 0, 0},
		{"inflight=1", "crash n3 ; corrupt raft n1 nextIndex[n2]=10 ; " + write, facts.EntryMissing, 9},
		{"", "corrupt raft n1 lastLogIndex=4 ; " + write, facts.EntryMissing, 3},
		{"", "crash n3 ; hold append n2 ; " + write + "corrupt raft n1 matchIndex[n2]=3 ; clear all ; ", facts.Uncounted, 3},
		{"inflight=1", "crash n3 ; hold append n2 ; " + write + write + "corrupt raft n1 lastLogIndex=3 ; clear all ; ", facts.EntryHidden, 3},
		{"", write + "corrupt raft n1 lastLogIndex=2 ; " + write, facts.IndexReused, 3},
		{"nodes=5", "crash n4 n5 ; hold append n3 ; " + write + "corrupt raft n1 matchIndex[n2]=2 ; clear all ; ", facts.MatchForgotten, 3},
	} {
		s := pendingAfter(t, c.options, c.commands+"advance 300ms")
		if b, _ := s.Root().(latency.ChangedVariable); b.Effect != c.effect || b.Index != c.index {
			t.Errorf("after %s the write %s, want effect %d at entry %d", c.commands, s.Sentence(), c.effect, c.index)
		}
	}
}

func TestRaisedCommitIndexStillNeedsAMajority(t *testing.T) {
	s := pendingAfter(t, "", "corrupt raft n1 commitIndex=3 ; delay disk followers by=300ms ; write n1 set x 1 ; advance 200ms")
	if s.Stage != latency.FollowerDisk {
		t.Errorf("the write %s, want a follower's disk", s.Sentence())
	}
}

func TestUnreadableEntryOutweighsAnOldFailure(t *testing.T) {
	s := pendingAfter(t, "", "crash n3 ; write n1 set x 1 ; advance 1s ; disk n1 unreadable 3 ; restart n3 ; advance 2s ; crash n2 ; "+
		"write n1 set y 2 ; advance 1s")
	if s.Root() != (latency.UnreadableLog{Node: "n1", Index: 3}) {
		t.Errorf("the write %s, want the unreadable entry", s.Sentence())
	}
}

func TestFollowersWithOneProblemShareAClause(t *testing.T) {
	for faults, want := range map[string]bool{
		"disk n2 full ; disk n3 full":                   true,
		"drop append-rpc n1>n2 ; drop append-rpc n1>n3": true,
		"disk n2 full ; drop append-rpc n1>n3":          false,
	} {
		text := pendingAfter(t, "", faults+" ; write n1 set x 1 ; advance 3s").Awaited()
		if strings.HasSuffix(text, "has the same problem") != want || strings.Contains(text, ", or for") == want {
			t.Errorf("after %s, the write waits for %s", faults, text)
		}
	}
}
