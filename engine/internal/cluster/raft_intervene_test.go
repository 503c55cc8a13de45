package cluster

import (
	"slices"
	"testing"
)

const idleLeader = "run until leader ; advance 300ms"

func TestTimeoutSparesAHealthyLeader(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(idleLeader)
		for range 20 { // often, a heartbeat ends the election while raft is still in runCandidate
			w.do("timeout n2")
			w.expect("state n2 candidate")
			w.do("advance 40ms ; run until state n2 follower")
		}
		w.expect("leader n1", "term all = 2", "count timeout-now = 0")
	})
}

func TestTimeoutWorksBehindACut(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(idleLeader, "cut n1 | n2 n3 ; timeout n2 ; advance 10ms ; timeout n3 ; advance 100ms")
		w.expect("leader n3", "term n3 = 3")
	})
}

func TestTimeoutWaitsForRaft(t *testing.T) {
	inWorld(t, "cluster start=off", func(w *testWorld) {
		w.do("start all ; timeout n3 ; advance 100ms")
		w.expect("leader n3")

		w.do("write n3 set x 1 ; run until kind:append node:n2 state:writing ; timeout n2")
		w.expect("append@n2 DONE", "state n2 candidate")

		w.do("advance 200ms ; delay append n2 by=6s ; write n3 set x 2 wait")
		w.fails(ErrTimeout, "timeout n2", "busy")
		w.do("advance 3s")
		w.expect("count election n2 = 1")
	})
}

func TestElectionTimersForceTies(t *testing.T) {
	inWorld(t, "cluster start=off PreVoteDisabled=true", func(w *testWorld) {
		w.do("start all ; advance 50ms ; timeout n1 ; timeout n2 ; timeout n3 ; advance 50ms")
		for _, term := range []string{"3", "4", "5"} {
			w.do("timeout n1 timer=election ; timeout n2 timer=election ; timeout n3 timer=election ; advance 50ms")
			w.expect("term all = "+term, "state n1 candidate", "state n2 candidate", "state n3 candidate")
		}

		w.do("timeout n2 timer=election ; advance 50ms")
		w.expect("leader n2", "term all = 6")

		w.do("advance 5s") // the replaced timers are due meanwhile
		w.expect("leader n2", "term all = 6")
	})
}

func TestElectionTimerWaitsForTheVoteToBeStored(t *testing.T) {
	inWorld(t, "cluster leader=n1 PreVoteDisabled=true", func(w *testWorld) {
		w.do(idleLeader, "cut n2 | n1 n3 ; timeout n2 ; timeout n2 timer=election ; advance 50ms")
		w.expect("term n2 = 4", "count election n2 = 2")
	})
}

func TestNonvoterOnlyForgetsItsLeader(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(idleLeader, "demote n3 wait ; advance 200ms ; timeout n3")
		w.expect("state n3 follower")
		if leader := w.Timeline().View().Node("n3").Leader; leader != "" {
			t.Errorf("n3 still follows %s", leader)
		}
	})
}

func TestRefusedInterventions(t *testing.T) {
	for _, c := range []struct{ before, line, says string }{
		{"advance 10ms", "timeout n2", "the first election is for n1"},
		{idleLeader, "timeout n1", "n1 leads"},
		{idleLeader + " ; timeout n2", "timeout n2", "already a candidate"},
		{idleLeader, "timeout n2 timer=election", "only a candidate"},
		{idleLeader + " ; crash n2", "timeout n2", "not running"},
		{idleLeader + " ; freeze n2 fully", "timeout n2", "paused"},
		{idleLeader + " ; hold append n2 ; write n1 set x 1 wait", "timeout n2", "is held"},
		{idleLeader + " ; crash n2", "corrupt raft n2 commitIndex=1", "not running"},
		{idleLeader, "corrupt raft n2 startIndex=1", "n2 is a follower, and only a leader has commitment.startIndex"},
		{idleLeader + " ; demote n3 wait", "corrupt raft n1 matchIndex[n3]=1", "n3 is not a voter"},
		{idleLeader + " ; remove n3 wait", "corrupt raft n1 nextIndex[n3]=1", "n3 is not a member"},
	} {
		inWorld(t, "cluster leader=n1", func(w *testWorld) {
			w.do(c.before)
			at := w.Timeline().Events()
			w.fails(ErrRefused, c.line, c.says)
			if !w.Timeline().CommandAt(at).Refused {
				t.Errorf("readers do not see that %q was refused: %s", c.line, c.says)
			}
		})
	}
}

func TestPipelineIgnoresNextIndex(t *testing.T) {
	for _, c := range []struct {
		option, change string
		next           uint64
	}{
		{"", "replState[n2].nextIndex from 3 to 40, pipelined", 3},
		{"inflight=1", "replState[n2].nextIndex from 3 to 40", 40},
	} {
		inWorld(t, "cluster leader=n1 "+c.option, func(w *testWorld) {
			w.do(idleLeader, "corrupt raft n1 nextIndex[n2]=40")
			v := w.Timeline().View()
			change := v.Corruptions()[0]
			if next := v.Progress("n1", "n2").Next; change.String() != c.change || next != c.next {
				t.Errorf("got %q and next index %d, expected %q and %d", change, next, c.change, c.next)
			}

			w.do("write n1 set x 1 ; advance 200ms")
			if arrived := w.Timeline().View().Node("n2").Last == 3; arrived != change.Pipelined {
				t.Errorf("after %q, n2 has the write: %v", change, arrived)
			}
		})
	}
}

func TestNewPipelineTakesNextIndex(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(idleLeader, "fail append-rpc n1>n2 count=1 ; run until kind:replication state:sequential ; hold append-rpc n1>n2 ; advance 200ms")
		w.do("corrupt raft n1 nextIndex[n2]=40 ; clear all ; run until kind:replication state:pipelining")
		if next := w.Timeline().View().Progress("n1", "n2").Next; next != 40 {
			t.Errorf("the next index is %d", next)
		}
	})
}

func TestCorruptionEndsWithTheLife(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(idleLeader, "corrupt raft n2 currentTerm=9 ; corrupt raft n2 lastLogTerm=7 ; corrupt raft n2 commitIndex=1")
		n := w.Timeline().View().Node("n2")
		if got := []uint64{n.Term, n.RaftLastTerm, n.Commit}; !slices.Equal(got, []uint64{9, 7, 1}) {
			t.Errorf("the view has %v", got)
		}

		w.do("crash n2")
		w.expect("term n2 = 2")
		w.do("restart n2 ; advance 1s")
		w.expect("term all = 2", "commit n2 = 2")
	})
}

func TestPanicAfterCorruptionEndsOneNode(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(idleLeader, "corrupt raft n2 lastLogIndex=9 ; corrupt raft n1 commitIndex=9 ; advance 200ms")
		w.expect("state n2 CRASHED", "leader n1")
	})
}

// Raft retries without a pause until the peer has entries that do not exist.
func TestTimePassesInAHopelessTransfer(t *testing.T) {
	inWorld(t, "cluster leader=n1 inflight=1", func(w *testWorld) {
		w.do(idleLeader, "corrupt raft n1 lastLogIndex=9 ; transfer n2 ; advance 1100ms")
		w.expect("transfer@last FAILED")
	})
}
