package latency_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// onlyN1 begins a scenario in which each write of n2 needs n1.
const onlyN1 = "run until leader n2 ; write n2 set warm 1 wait ; advance 200ms ; crash n3 ; "

// needsSnapshot begins one in which each write needs n3, which lacks entries that n2 has compacted.
const needsSnapshot = onlyN1 + "write n2 set a 1 x5 wait ; snapshot n2 wait ; restart n3 ; crash n1 ; "

// TestReplicationWaits has a scenario for each place between the leader's disk and the majority in which a write can wait.
// The path of the newest write must have a stretch with that reason, which takes at least a fifth of its time.
func TestReplicationWaits(t *testing.T) {
	tier.SlowSweep(t)
	const write, answered = "write n2 set x 1 ; ", "run until answered"
	for i, test := range []struct{ name, options, lines, want string }{
		{"one batch per wake-up", "", "run until leader n2 ; write n2 set warm 1 wait ; run until idle ; delay append n1 by=10ms ; delay append n3 by=10ms ; write n2 set x 1 x400 ; " + answered,
			"the timer that wakes the replication to n3 (CommitTimeout=50ms), because a pipeline sends only one batch of MaxAppendEntries (64) per wake-up"},
		{"no pipeline", "inflight=1", onlyN1 + "delay append n1 by=80ms count=1 ; " + write + "advance 10ms ; " + write + answered,
			"n1's response to an earlier request, behind n1's main goroutine, which was writing entry 4 to a slow disk (rule 1)"},
		{"full pipeline", "", onlyN1 + "delay append n1 by=200ms count=1 ; " + write + "advance 10ms ; " + write + "advance 10ms ; " + write + answered,
			"the full pipeline to n1 (MaxRPCsInFlight, 2 requests), behind n1's main goroutine, which was writing entry 4 to a slow disk (rule 1)"},
		{"pipeline full of an empty request, still waiting", "", onlyN1 + "hold append n1 ; " + write + "advance 150ms ; " + write + "advance 100ms",
			"the full pipeline to n1 (MaxRPCsInFlight, 2 requests), behind n1's main goroutine, which was writing entry 4, held by rule 1"},
		{"ordered connection", "", onlyN1 + "delay append-rpc n2>n1 by=80ms count=1 ; " + write + "advance 10ms ; " + write + answered,
			"earlier requests on the connection to n1: the request with entry 4 on the way to n1, delayed by rule 1"},
		{"ordered answers", "", onlyN1 + "delay append-rpc n2>n1 answers by=80ms count=1 ; " + write + "advance 15ms ; " + write + answered,
			"earlier requests on the connection to n1: the request with entry 4, answered and on the way back from n1, delayed by rule 1"},
		{"delayed request", "", onlyN1 + "delay append-rpc n2>n1 by=80ms ; " + write + answered,
			"on the way to n1, delayed by rule 1"},
		{"held response", "", onlyN1 + "hold append-rpc n2>n1 answers ; " + write + "advance 100ms ; clear all ; " + answered,
			"on the way back from n1, held by rule 1"},
		{"dropped request", "", onlyN1 + "drop append-rpc n2>n1 count=1 ; " + write + answered,
			"the timeout (rpc-timeout=500ms) of the request with entry 4, dropped by rule 1"},
		{"dropped response", "", onlyN1 + "drop append-rpc n2>n1 answers count=1 ; " + write + answered,
			"the timeout (rpc-timeout=500ms) of the request with entry 4, its response dropped by rule 1"},
		{"lost on a link that has healed", "", onlyN1 + "cut n2 > n1 ; " + write + "advance 10ms ; heal ; " + answered,
			"the timeout (rpc-timeout=500ms) of the request with entry 4, dropped on a cut link"},
		{"empty request lost on a link that has healed", "inflight=1 LeaderLeaseTimeout=1s", onlyN1 + "cut n2 > n1 ; advance 110ms ; heal ; " + write + answered,
			"the timeout (rpc-timeout=500ms) of an empty request, dropped on a cut link"},
		{"retransmitted request", "rpc-timeout=10s", onlyN1 + "cut n2 > n1 ; " + write + "advance 10ms ; heal ; " + answered,
			"TCP's retransmission for the request with entry 4, dropped on a cut link"},
		{"retransmitted answer", "rpc-timeout=10s", onlyN1 + "cut n1 > n2 ; " + write + "advance 20ms ; heal ; " + answered,
			"TCP's retransmission for the request with entry 4, its response dropped on a cut link"},
		{"retransmission, still waiting", "rpc-timeout=10s", onlyN1 + "cut n2 > n1 ; " + write + "advance 10ms ; heal ; advance 100ms",
			"TCP's retransmission for the request with entry 4, dropped on a cut link"},
		{"behind a retransmitted empty request", "rpc-timeout=10s", onlyN1 + "cut n2 > n1 ; advance 110ms ; heal ; " + write + answered,
			"TCP's retransmission for an update of the commit index, dropped on a cut link"},
		{"no retransmission before the timeout", "rpc-timeout=600ms HeartbeatTimeout=2s ElectionTimeout=2s LeaderLeaseTimeout=2s",
			onlyN1 + "cut n2 > n1 ; " + write + "advance 220ms ; heal ; " + answered,
			"the timeout (rpc-timeout=600ms) of the request with entry 4, dropped on a cut link"},
		{"timer after a broken pipeline", "", onlyN1 + "fail append-rpc n2>n1 count=1 ; " + write + answered,
			"the timer that wakes the replication to n1 (CommitTimeout=50ms), after the request with entry 4 had failed (connection reset by peer, by rule 1)"},
		{"backoff after disk errors", "", onlyN1 + "fail append n1 count=9 ; " + write + answered,
			"raft's backoff for n1 (up to 7 failures), after 7 requests had failed in n1's write of entry 4 (input/output error, by rule 1)"},
		{"backoff after a restart", "", onlyN1 + "advance 4s ; restart n3 ; advance 600ms ; crash n1 ; " + write + answered,
			"raft's backoff for n3 (10 failures), after an update of the commit index had failed (connection refused: n3 is down)"},
		{"backoff after timeouts", "rpc-timeout=20ms", onlyN1 + "delay append n1 by=2s count=1 ; " + write + "advance 1990ms ; " + write + answered,
			"raft's backoff for n1 (8 failures), after the request with entry 4 had timed out behind n1's write of entry 4 to a slow disk (rule 1)"},
		{"catching up", "MaxAppendEntries=2", onlyN1 + "write n2 set a 1 x60 wait ; restart n3 ; run until last n3 > 4 ; crash n1 ; " + write + answered,
			"n3 to catch up, one batch at a time, behind n3's main goroutine, which was writing several batches"},
		{"stepping back", "start=off", "forge n1 terms=1,2x20 term=3 ; forge n2 terms=1,3x20 term=3 ; start n1 n2 ; run until leader n2 ; " + write + answered,
			"the search for where n1's log matches, one rejection at a time: 19 requests, answered and on the way back from n1"},
		{"installing a snapshot", "TrailingLogs=1", onlyN1 + "write n2 set a 1 x5 wait ; snapshot n2 wait ; delay restore n3 by=300ms ; restart n3 ; run until count install n3 >= 1 ; crash n1 ; " + write + answered,
			"n3 to catch up by a snapshot, behind n3's main goroutine, which was installing a snapshot, in FSM.Restore on a slow disk (rule 1)"},
		{"reading a snapshot", "leader=n2 TrailingLogs=1 snapshot-size=10MB disk-rate=50MB/s", needsSnapshot + write + answered,
			"n3 to catch up by a snapshot, behind n2's read of that snapshot (10 MB at 50MB/s)"},
		{"reading a snapshot from a slow disk", "TrailingLogs=1", needsSnapshot + "delay restore n2 by=1s ; " + write + answered,
			"n3 to catch up by a snapshot, behind n2's read of that snapshot, delayed by rule 1"},
		{"streaming a snapshot", "leader=n2 TrailingLogs=1 snapshot-size=10MB bandwidth=100Mbit disk-rate=10GB/s", needsSnapshot + write + answered,
			"n3 to catch up by a snapshot, behind n3's main goroutine, which was installing a snapshot that was still on the way (10 MB at 100Mbit)"},
		{"GetLog", "", onlyN1 + "disk n2 unreadable 3 ; " + write + "advance 300ms ; disk n2 heal ; " + answered,
			"n2's disk, which cannot read entry 3 (GetLog)"},
		{"deadlock", "", onlyN1 + "delay append n1 by=50ms count=1 ; fail append n1 count=1 ; " + write + "advance 10ms ; " + write + "advance 10ms ; " + write + "advance 1s",
			"the pipeline to n1, deadlocked after a rejection (a bug of raft)"},
		{"the follower's earlier write", "", onlyN1 + "delay append n1 by=80ms count=1 ; " + write + "advance 10ms ; " + write + answered,
			"earlier requests on the connection to n1, behind n1's main goroutine, which was writing entry 4 to a slow disk (rule 1)"},
		{"the follower's own write", "", onlyN1 + "delay append n1 by=80ms ; " + write + answered,
			"on n1's disk, delayed by rule 1"},
		{"the follower truncates", "start=off", "forge n1 terms=1,2 term=3 ; forge n2 terms=1,3 term=3 ; delay truncate n1 by=80ms ; start n1 n2 ; run until leader n2 ; " + write + answered,
			"n1's response to an earlier request, behind n1's main goroutine, which was removing entry 2 on a slow disk (rule 1)"},
		{"the follower's term", "start=off leader=n2", "start n1 n2 ; run until leader n2 ; advance 20ms ; drop heartbeat n2>n3 ; start n3 ; delay current-term n3 by=200ms ; crash n1 ; " + write + answered,
			"n3's write of its term or vote to a slow disk (rule 2)"},
		{"the follower's FSM queue", "", onlyN1 + "hold fsm n1 ; client rate=50 set=1 calls=170 ; advance 4s ; " + write + "advance 300ms",
			"n1's response to an earlier request, behind n1's main goroutine, which was blocked by the full FSM queue (fsmMutateCh, 128 batches), behind n1's FSM.Apply of entry 4, held by rule 1"},
		{"the follower compacts", "TrailingLogs=1", onlyN1 + "write n2 set a 1 x5 wait ; advance 200ms ; delay compact n1 by=80ms ; snapshot n1 ; run until count compact n1 >= 1 ; " + write + answered,
			"n1's compaction of entries 1 to 7 on a slow disk (rule 1)"},
		{"the follower starts", "LeaderLeaseTimeout=1s", onlyN1 + "snapshot n1 wait ; crash n1 ; delay restore n1 by=300ms ; restart n1 ; " + write + answered,
			"n1's main goroutine, which was in FSM.Restore on a slow disk (rule 1)"},
		{"frozen", "", onlyN1 + "freeze n1 ; " + write + "advance 200ms ; thaw n1 ; " + answered,
			"a majority (2 of 3 voters) while n3 was down and n1 was frozen"},
		{"no majority until the lease ends", "", onlyN1 + "cut n1 | n2 ; " + write + answered,
			"a majority (2 of 3 voters) while n3 was down and n1 was cut off from the leader"},
	} {
		t.Run(test.name, func(t *testing.T) {
			tier.Sample(t, i)
			v := scenariotest.Lines(t, "cluster seed=1 "+test.options+"\n"+test.lines).View()
			checkPaths(t, v, new(tally))
			exec := v.Newest(catalog.Exec, "")
			_, took := exec.Motion()
			var got []string
			for _, s := range latency.Path(v, exec.Machine) {
				if s.Took >= took/5 && s.Reason() == test.want {
					return
				}
				if s.Took >= took/10 {
					got = append(got, s.Name()+": "+s.Sentence())
				}
			}
			t.Errorf("got\n%s\nexpected %s", strings.Join(got, "\n"), test.want)
		})
	}
}

// The follower stores all three entries, and accepts the second request. Raft reads no answer after the first one.
func TestUnreadAnswerWaitsForTheDeadlock(t *testing.T) {
	v := scenariotest.Lines(t, "cluster nodes=2 leader=n2 ; run until leader ; advance 200ms ; "+
		"delay append n1 by=50ms count=1 ; fail append n1 wrote=1 count=1"+
		strings.Repeat(" ; write n2 set x 1 ; advance 10ms", 3)+" ; advance 1s").View()
	checkPaths(t, v, new(tally))

	writes := v.Unfinished(catalog.Exec)
	if len(writes) != 3 {
		t.Fatalf("%d writes are pending, expected 3", len(writes))
	}
	for _, write := range writes {
		path := latency.Path(v, write.Machine)
		if got := path[len(path)-1].Reason(); !strings.Contains(got, "deadlocked") {
			t.Errorf("%s waits for %s", write.Name(), got)
		}
	}
}

// TestReplicationWaitsOfServers: real servers show the same causes. What only an unrecorded follower could tell is not guessed.
func TestReplicationWaitsOfServers(t *testing.T) {
	tier.Slow(t)
	burst := func(c *servertest.Cluster) {
		c.Servers[1].SlowDisk(10 * time.Millisecond)
		c.Servers[2].SlowDisk(10 * time.Millisecond)
		c.Write(200, 1)
	}
	kill := func(c *servertest.Cluster) { c.Servers[1].Kill(); c.Servers[2].Kill(); c.Write(1, 1) }
	for _, test := range []struct {
		name            string
		play            func(*servertest.Cluster)
		all, leaderOnly string // a part of a reason, with the recordings of all servers, and with the leader's
	}{
		{"one batch per wake-up", burst, "(CommitTimeout), because a pipeline sends only one batch of MaxAppendEntries (64)", "(CommitTimeout)"},
		{"full pipeline", burst, "(MaxRPCsInFlight, 2 requests), behind n", "for a reason that is not recorded"},
		{"no majority", kill, "a majority (2 of 3 voters) while n2 and n3 were down", "connection refused"},
	} {
		t.Run(test.name, func(t *testing.T) {
			paths := servertest.Record(t, servertest.Options{Tell: true}, func(c *servertest.Cluster) {
				c.Write(1, 2)
				c.Sleep(200 * time.Millisecond)
				test.play(c)
				c.Sleep(time.Second)
			})
			for files, want := range map[int]string{3: test.all, 1: test.leaderOnly} {
				v := servertest.Join(t, paths[:files]...).View()
				checkPaths(t, v, new(tally))
				if !slices.ContainsFunc(v.ByKind(catalog.Exec), func(exec *replay.Machine) bool {
					return slices.ContainsFunc(latency.Path(v, exec), func(s latency.PathStretch) bool {
						return (s.Stage == latency.ToSend || s.Stage == latency.Majority) && strings.Contains(s.Reason(), want)
					})
				}) {
					t.Errorf("with %d recordings, no write waited for %q", files, want)
				}
			}
		})
	}
}
