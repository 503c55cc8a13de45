package probe_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// leads is a leader that replicates to n1.
type leads struct {
	*probe.Probe
	log   hclog.Logger
	store raft.LogStore
	next  uint64
	start time.Time
}

// leading returns the probe of a leader of term 2, with a CommitTimeout of 50 ms.
func leading(t *testing.T) (*leads, *history) {
	t.Helper()
	start := time.Now()
	p, h := newProbe(func(o *probe.Options) {
		o.Clock = func(at time.Time) sm.Time { return sm.Time(at.Sub(start)) }
		o.CommitTimeout = 50 * time.Millisecond
	})
	if err := p.StableStore(newStore()).SetUint64([]byte("CurrentTerm"), 2); err != nil {
		t.Fatal(err)
	}
	l := &leads{Probe: p, log: p.Logger(hclog.Info), store: p.LogStore(newStore()), next: 1, start: start}
	l.Observe(raft.Candidate)
	l.Observe(raft.Leader)
	l.log.Info("added peer, starting replication", "peer", raft.ServerID("n1"))
	return l, h
}

// writes stores an entry, as a leader does.
func (l *leads) writes() {
	l.store.StoreLogs(entries(l.next, 2))
	l.next++
}

var (
	accepted = &raft.AppendEntriesResponse{Term: 2, Success: true}
	refuses  = &raft.AppendEntriesResponse{Term: 2}
	newer    = &raft.AppendEntriesResponse{Term: 3}
	errLost  = errors.New("lost")
)

// sends sends a request to n1 and records its result.
func (l *leads) sends(resp *raft.AppendEntriesResponse, err error) {
	l.Send("n1", &raft.AppendEntriesRequest{RPCHeader: header("n3"), Term: 2, PrevLogEntry: 1, PrevLogTerm: 1}, 0, false).Done(resp, err)
}

func TestReplicationStates(t *testing.T) {
	peer := raft.Server{ID: "n1", Address: "at n1"}
	begun := func(l *leads) { l.log.Info("pipelining replication", "peer", peer) }
	over := func(l *leads) { l.log.Info("aborting pipeline replication", "peer", peer) }
	for _, c := range []struct {
		name string
		do   func(l *leads)
		want string
	}{
		{"steady", func(l *leads) { l.sends(accepted, nil); begun(l); over(l); l.sends(accepted, nil) }, "sequential>pipelining>sequential"},
		{"fails and recovers", func(l *leads) { l.sends(nil, errLost); l.sends(accepted, nil) }, "sequential>backoff>sequential"},
		{"refused", func(l *leads) { l.sends(refuses, nil) }, "sequential>backoff"},
		{"a pipeline although a request failed", func(l *leads) { l.sends(accepted, nil); l.sends(nil, errLost); begun(l) }, "sequential>backoff>pipelining"},
		{"refused without backoff", func(l *leads) { l.sends(&raft.AppendEntriesResponse{Term: 2, NoRetryBackoff: true}, nil) }, "sequential"},
		{"newer term", func(l *leads) { l.sends(newer, nil); l.sends(accepted, nil) }, "sequential>ending>STOPPED"},
		{"a heartbeat is no part of it", func(l *leads) {
			l.Send("n1", &raft.AppendEntriesRequest{RPCHeader: header("n3"), Term: 2}, 0, false).Done(nil, errLost)
		}, "sequential"},
		{"another peer is no part of it", func(l *leads) {
			l.Send("n2", &raft.AppendEntriesRequest{RPCHeader: header("n3"), Term: 2, PrevLogEntry: 1}, 0, false).Done(nil, errLost)
		}, "sequential"},
		{"another request after the end", func(l *leads) {
			call := l.Send("n1", &raft.AppendEntriesRequest{RPCHeader: header("n3"), Term: 2, PrevLogEntry: 1}, 0, false)
			l.sends(newer, nil)
			call.Done(nil, errLost)
		}, "sequential>ending>STOPPED"},
		{"snapshot", func(l *leads) {
			call := l.Send("n1", &raft.InstallSnapshotRequest{RPCHeader: header("n3"), Term: 2}, 0, false)
			call.Done(&raft.InstallSnapshotResponse{Term: 2, Success: true}, nil)
		}, "sequential>snapshot>sequential"},
		{"snapshot fails", func(l *leads) {
			l.Send("n1", &raft.InstallSnapshotRequest{RPCHeader: header("n3"), Term: 2}, 0, false).Done(nil, errLost)
		}, "sequential>snapshot>backoff"},
		{"ends at rest", func(l *leads) { l.sends(accepted, nil); l.Observe(raft.Follower) }, "sequential>ending>STOPPED"},
		{"ends in a pipeline", func(l *leads) { begun(l); l.Observe(raft.Follower); over(l) }, "sequential>pipelining>ending>STOPPED"},
		{"ends with a request under way", func(l *leads) {
			call := l.Send("n1", &raft.AppendEntriesRequest{RPCHeader: header("n3"), Term: 2, PrevLogEntry: 1}, 0, false)
			l.Observe(raft.Follower)
			call.Done(accepted, nil)
		}, "sequential>ending>STOPPED"},
		{"may send once more", func(l *leads) {
			call := l.Send("n1", &raft.AppendEntriesRequest{RPCHeader: header("n3"), Term: 2, PrevLogEntry: 1}, 0, false)
			l.writes()
			l.Observe(raft.Follower)
			call.Done(nil, errLost)
			time.Sleep(5 * time.Millisecond)
			l.sends(accepted, nil)
		}, "sequential>ending>STOPPED"},
		{"does not send once more", func(l *leads) {
			begun(l)
			l.writes()
			l.Observe(raft.Follower)
			over(l)
			time.Sleep(5 * time.Millisecond)
		}, "sequential>pipelining>ending>STOPPED"},
		{"removed", func(l *leads) {
			l.sends(accepted, nil)
			l.log.Info("removed peer, stopping replication", "peer", raft.ServerID("n1"), "last-index", 5)
			l.sends(accepted, nil)
		}, "sequential>ending>STOPPED"},
		{"stuck", func(l *leads) { begun(l); l.ReplicationStuck("n1"); l.Observe(raft.Follower) }, "sequential>pipelining>stuck>STOPPED"},
		{"not stuck without a pipeline", func(l *leads) { l.ReplicationStuck("n1") }, "sequential"},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l, h := leading(t)
				c.do(l)
				if got := h.only(t, catalog.Replication).story(); got != "replication n3>n1: "+c.want {
					t.Errorf("got %s, want %s", got, c.want)
				}
			})
		})
	}
}

// When raft retries after n failures in a row: with a new entry, and at the latest without one.
func TestBackoff(t *testing.T) {
	for failures, want := range map[int]time.Duration{1: 10, 2: 10, 3: 20, 4: 40, 11: 5120, 12: 10240, 30: 10240} {
		synctest.Test(t, func(t *testing.T) {
			l, h := leading(t)
			for range failures {
				l.sends(refuses, nil)
			}
			m := h.only(t, catalog.Replication)
			if got := time.Duration(m.due); got != want*time.Millisecond || m.nums["failures"] != int64(failures) {
				t.Errorf("%d refusals: %v, %v", failures, got, m.nums)
			}
			l.sends(nil, errLost)
			idle := time.Duration(h.only(t, catalog.Replication).due)
			l.writes()
			woken := time.Duration(h.only(t, catalog.Replication).nums["due"])
			if idle != woken+100*time.Millisecond || woken < want {
				t.Errorf("after an error: due %v without a new entry, %v with one", idle, woken)
			}
		})
	}
}

// retraced is the runtime of a recording, which does not know the goroutines of replications.
type retraced struct{}

func (retraced) Now() time.Time                  { return time.Time{} }
func (retraced) AfterFunc(time.Duration, func()) {}
func (retraced) Goroutine() int64                { return 0 }

// One goroutine repeats all calls of a recording, so it says nothing about whose pipeline begins.
func TestRecordedPipelineBelongsToNewestTerm(t *testing.T) {
	p, h := newProbe(func(o *probe.Options) { o.Runtime = retraced{} })
	log, peer := p.Logger(hclog.Info), raft.ServerID("n1")
	leadAndSend := func(term uint64) *probe.Call {
		if err := p.StableStore(newStore()).SetUint64([]byte("CurrentTerm"), term); err != nil {
			t.Fatal(err)
		}
		p.Observe(raft.Candidate)
		p.Observe(raft.Leader)
		log.Info("added peer, starting replication", "peer", peer)
		return p.Send("n1", &raft.AppendEntriesRequest{RPCHeader: header("n3"), Term: term, PrevLogEntry: 1}, 0, false)
	}
	leadAndSend(2) // without an answer, this replication outlasts its term
	p.Observe(raft.Follower)
	leadAndSend(3).Done(&raft.AppendEntriesResponse{Term: 3, Success: true}, nil)
	log.Info("pipelining replication", "peer", peer)
	if got := h.all(catalog.Replication)[1]; got.state() != "pipelining" {
		t.Errorf("the replication of term 3 has no pipeline: %s", got.story())
	}
}
