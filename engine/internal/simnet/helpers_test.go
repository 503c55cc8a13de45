package simnet_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/fault"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/engine/internal/simnet"
	"raftscope/engine/probe"
	"raftscope/sm"
)

const (
	us = time.Microsecond
	ms = time.Millisecond
)

// fixed is a network on which messages take 10 ms, and 1 to 20 µs to leave.
var fixed = simnet.Options{Seed: 1, Chance: new(runtimeseed.Source), Latency: fault.DurationRange{Lo: 10 * ms, Hi: 10 * ms}, Timeout: 100 * ms, InFlight: 4}

// host is a node without raft: a test answers its requests.
type host struct {
	*simnet.Endpoint
	dead  chan struct{}
	probe *probe.Probe // nil for most
}

// hosts runs f in a bubble with a host for each name. The bubble fails the test if a goroutine is
// left.
func hosts(t *testing.T, opt simnet.Options, f func(t *testing.T, net *simnet.Network, h map[string]*host), names ...string) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		if opt.Faults == nil {
			opt.Faults = fault.NewBoard(fault.Options{Seed: opt.Seed, Clock: func(time.Time) sm.Time { return 0 }, Patience: opt.Timeout})
		}
		net := simnet.New(opt)
		all := map[string]*host{}
		for _, name := range names {
			all[name] = newHost(net, name, nil)
		}
		f(t, net, all)
		for _, h := range all {
			h.kill()
		}
		time.Sleep(time.Minute) // until all messages in flight are lost
	})
}

func newHost(net *simnet.Network, name string, p *probe.Probe) *host {
	h := &host{dead: make(chan struct{}), probe: p}
	h.Endpoint = net.Endpoint(name, p, h.dead)
	h.Open()
	return h
}

// kill ends a host like the end of a node's life.
func (h *host) kill() {
	select {
	case <-h.dead:
	default:
		close(h.dead)
		h.Close()
	}
}

// serve answers the host's requests, one after the other, until it is dead.
func (h *host) serve(answer func(rpc raft.RPC)) {
	go func() {
		for {
			select {
			case rpc := <-h.Consumer():
				answer(rpc)
			case <-h.dead:
				return
			}
		}
	}()
}

// grant accepts everything.
func grant(rpc raft.RPC) {
	switch c := rpc.Command.(type) {
	case *raft.AppendEntriesRequest:
		rpc.Respond(&raft.AppendEntriesResponse{Term: c.Term, Success: true, LastLog: lastIndex(c)}, nil)
	case *raft.RequestVoteRequest:
		rpc.Respond(&raft.RequestVoteResponse{Term: c.Term, Granted: true}, nil)
	case *raft.RequestPreVoteRequest:
		rpc.Respond(&raft.RequestPreVoteResponse{Term: c.Term, Granted: true}, nil)
	case *raft.InstallSnapshotRequest:
		rpc.Respond(&raft.InstallSnapshotResponse{Term: c.Term, Success: true}, nil)
	case *raft.TimeoutNowRequest:
		rpc.Respond(&raft.TimeoutNowResponse{}, nil)
	}
}

func lastIndex(r *raft.AppendEntriesRequest) uint64 {
	if len(r.Entries) == 0 {
		return 0
	}
	return r.Entries[len(r.Entries)-1].Index
}

// entry is an AppendEntries request with one entry.
func entry(index uint64) *raft.AppendEntriesRequest {
	return &raft.AppendEntriesRequest{
		ProtocolVersion: 3, ID: []byte("a"), Addr: []byte("a"), Term: 2, LeaderCommitIndex: 1,
		Entries: []*raft.Log{{Index: index, Term: 2, Data: []byte("data")}},
	}
}

// vote asks a peer for its vote.
func (h *host) vote(to raft.ServerAddress) (*raft.RequestVoteResponse, error) {
	var resp raft.RequestVoteResponse
	err := h.RequestVote(raft.ServerID(to), to, &raft.RequestVoteRequest{Term: 2, LastLogIndex: 7}, &resp)
	return &resp, err
}

// outcome runs a call on its own goroutine, and reports whether it returned or ended by Goexit.
func outcome(call func()) <-chan string {
	out := make(chan string, 1)
	go func() {
		said := "ended"
		defer func() { out <- said }()
		call()
		said = "returned"
	}()
	return out
}

// took reports whether the time since start is as wanted, or a little longer.
func took(start time.Time, want, slack time.Duration) bool {
	d := time.Since(start)
	return d >= want && d <= want+slack
}
