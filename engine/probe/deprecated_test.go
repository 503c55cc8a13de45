package probe_test

//lint:file-ignore SA1019 these are the tests of the deprecated names

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestOnLogAndErrOver(t *testing.T) {
	var heard []string
	p, h := newProbe(func(o *probe.Options) {
		o.OnLog = func(message, peer string) { heard = append(heard, message+"/"+peer) }
	})
	l := p.Logger(hclog.Warn)
	l.Debug("below the level")
	l.Error("lost", "peer", raft.ServerID("n2"))
	l.Error("superseded", "error", fmt.Errorf("send: %w", probe.ErrOver))
	h.tracker.Flush()
	if want := []string{"below the level/", "lost/n2"}; !slices.Equal(heard, want) {
		t.Errorf("OnLog got %q, want %q", heard, want)
	}
	if want := []string{"lost: peer=n2"}; !slices.Equal(h.logs, want) {
		t.Errorf("recorded %q, want %q", h.logs, want)
	}
}

// A new leader stores its no-op, and then a configuration.
func TestStableAndChange(t *testing.T) {
	var members string
	h := newHistory()
	p := h.probe("n1", func(o *probe.Options) { o.OnConfig = func(c raft.Configuration) { members = probe.ConfigText(c) } })
	r, logs := &fakeRaft{}, p.LogStore(newStore())
	p.LoadedSnapshot(configuration("n1"), 1)
	p.Attach(r)
	want := func(when string, stable bool, config string) {
		t.Helper()
		if got := p.Stable(); got != stable || members != config {
			t.Errorf("%s: Stable is %v and OnConfig got %q, want %v and %q", when, got, members, stable, config)
		}
	}
	want("as a follower", false, "n1")
	p.Observe(raft.Candidate)
	p.Observe(raft.Leader)
	want("without a no-op", false, "n1")
	logs.StoreLog(&raft.Log{Index: 2, Term: 2, Type: raft.LogNoop})
	want("with a stored no-op", false, "n1")
	r.commit.Store(2)
	want("with a committed no-op", true, "n1")

	m := h.tracker.Buffer("n1", 1).Born(catalog.ConfigChange, catalog.ConfigChangeStart, probe.AskLane(1), "", "")
	change := p.Change(m)
	logs.StoreLog(&raft.Log{Index: 3, Term: 2, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(configuration("n1", "n2"))})
	want("during a change", false, "n1 n2")
	r.commit.Store(3)
	want("after the change", true, "n1 n2")
	change.Answered()
	if got := h.only(t, catalog.ConfigChange).state(); got != catalog.Committed {
		t.Errorf("the change is %s, want committed", got)
	}

	p.Observe(raft.Follower)
	p.Observe(raft.Candidate)
	p.Observe(raft.Leader)
	want("in the next term", false, "n1 n2")
}

func TestInstalls(t *testing.T) {
	p, _ := newProbe()
	r := p.Receive("n1", nil, &raft.InstallSnapshotRequest{}, false)
	waiting := p.Installs()
	r.Processing()
	handling := p.Installs()
	r.Answered(&raft.InstallSnapshotResponse{}, nil)
	if after := p.Installs(); waiting || !handling || after {
		t.Errorf("Installs is %v before, %v during and %v after the request", waiting, handling, after)
	}
}

func TestElectionTimeout(t *testing.T) {
	for _, tc := range []struct {
		name          string
		timeout, took time.Duration
		noPreVote     bool
		want          error
	}{
		{"in time", time.Second, time.Second - 1, false, nil},
		{"late", time.Second, time.Second, false, probe.ErrOver},
		{"no timeout", 0, time.Second, false, nil},
		{"no pre-vote", time.Second, time.Second, true, nil},
	} {
		synctest.Test(t, func(t *testing.T) {
			p, _ := newProbe(func(o *probe.Options) { o.ElectionTimeout, o.NoPreVote = time.Nanosecond, tc.noPreVote })
			p.SetElectionTimeout(tc.timeout)
			p.Logger(hclog.Off).Info("entering candidate state", "term", 2)
			time.Sleep(tc.took)
			if err := p.StableStore(newStore()).Set([]byte("LastVoteCand"), []byte("n3")); !errors.Is(err, tc.want) {
				t.Errorf("%s: got %v, want %v", tc.name, err, tc.want)
			}
		})
	}
}

// dispatches is a device that keeps Op.Dispatch of each operation.
type dispatches []bool

func (d *dispatches) Do(op probe.Op, began func(sm.Time), call func() error) error {
	*d = append(*d, op.Dispatch)
	began(0)
	return call()
}

func TestDispatch(t *testing.T) {
	var got dispatches
	p, _ := newProbe(func(o *probe.Options) { o.Device = &got })
	logs, own, sent := p.LogStore(newStore()), entries(1, 1), entries(2, 1)
	logs.StoreLogs(own)
	p.Receive("n1", nil, appendRequest("n1", 1, sent...), false).Processing()
	logs.StoreLogs(sent)
	if !slices.Equal(got, dispatches{true, false}) {
		t.Errorf("Dispatch is %v, want it only for the node's own entry", got)
	}
}

// callers is a transport that notes which of raft's goroutines ask for the node's address.
type callers struct {
	*raft.InmemTransport
	seen *sync.Map
}

func (c callers) EncodePeer(id raft.ServerID, a raft.ServerAddress) []byte {
	c.seen.Store(fmt.Sprint("heartbeats ", probe.Heartbeats(), ", replicates ", probe.Replicates()), true)
	return c.InmemTransport.EncodePeer(id, a)
}

func TestHeartbeatsAndReplicates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var seen sync.Map
		var inner []raft.Transport
		for _, tr := range connected(3) {
			inner = append(inner, callers{tr.(*raft.InmemTransport), &seen})
		}
		c := startCluster(t, 500*time.Millisecond, inner...)
		c.leader()
		time.Sleep(time.Second)
		c.end()
		var got []string
		for caller := range seen.Range {
			got = append(got, caller.(string))
		}
		slices.Sort(got)
		want := []string{"heartbeats false, replicates false", "heartbeats false, replicates true", "heartbeats true, replicates false"}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestSenderWithoutID(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, h := newProbe()
		w := &wire{in: make(chan raft.RPC)}
		tr, stop := p.Transport(w)
		defer stop()
		for _, req := range []*raft.RequestVoteRequest{{Addr: []byte("n1")}, {Candidate: []byte("n2")}} {
			back := w.ask(req)
			rpc := <-tr.Consumer()
			rpc.Respond(&raft.RequestVoteResponse{Granted: true}, nil)
			<-back
		}
		if votes := h.all(catalog.Vote); len(votes) != 2 || votes[0].key != "n1>n3" || votes[1].key != "n2>n3" {
			t.Errorf("got %v, want votes from n1 and n2", votes)
		}
	})
}
