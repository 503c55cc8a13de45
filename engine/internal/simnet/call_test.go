package simnet_test

import (
	"bytes"
	"errors"
	"io"
	"reflect"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/simnet"
	"raftscope/sm/catalog"
)

func TestRefused(t *testing.T) {
	hosts(t, fixed, func(t *testing.T, net *simnet.Network, h map[string]*host) {
		h["b"].Close()
		for _, to := range []raft.ServerAddress{"b", "nowhere"} {
			start := time.Now()
			if _, err := h["a"].vote(to); !errors.Is(err, simnet.DisconnectError{Cause: catalog.PeerDown, Peer: string(to)}) || !took(start, 20*ms, 20*us) {
				t.Errorf("%s: after %v: %v", to, time.Since(start), err)
			}
		}
		net.SetCut("a", "b", true)
		if _, err := h["a"].vote("b"); !errors.Is(err, simnet.ErrTimeout) {
			t.Errorf("behind a cut: %v", err)
		}
		net.SetCut("a", "b", false)
		old := h["b"]
		h["b"] = newHost(net, "b", nil) // the next life
		h["b"].serve(grant)
		old.Close() // late, and another endpoint is already listening
		if _, err := h["a"].vote("b"); err != nil {
			t.Errorf("after the restart: %v", err)
		}
		old.kill()
	}, "a", "b")
}

func TestTimeout(t *testing.T) {
	hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		h["b"].serve(func(raft.RPC) {})
		a := h["a"]
		for name, c := range map[string]struct {
			call func() error
			want time.Duration
		}{
			"RequestVote":    {func() error { _, err := a.vote("b"); return err }, 100 * ms},
			"RequestPreVote": {func() error { return a.RequestPreVote("", "b", &raft.RequestPreVoteRequest{}, nil) }, 100 * ms},
			"AppendEntries":  {func() error { return a.AppendEntries("b", "b", entry(1), nil) }, 100 * ms},
			"TimeoutNow":     {func() error { return a.TimeoutNow("", "b", &raft.TimeoutNowRequest{}, nil) }, 100 * ms},
			"InstallSnapshot": {func() error {
				return a.InstallSnapshot("", "b", &raft.InstallSnapshotRequest{Term: 2, Size: 1}, nil, strings.NewReader("x"))
			}, 100 * ms},
		} {
			start := time.Now()
			if err := c.call(); !errors.Is(err, simnet.ErrTimeout) || !took(start, c.want, 20*us) {
				t.Errorf("%s: after %v: %v", name, time.Since(start), err)
			}
		}
	}, "a", "b")
}

// Requests and responses arrive unchanged.
func TestCalls(t *testing.T) {
	hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		var got any
		var body string
		h["b"].serve(func(rpc raft.RPC) {
			got = rpc.Command
			if rpc.Reader != nil {
				data, _ := io.ReadAll(rpc.Reader)
				body = string(data)
			}
			grant(rpc)
		})
		a, head := h["a"], raft.RPCHeader{ProtocolVersion: 3, ID: []byte("a"), Addr: []byte("a")}
		ae, rv, pv := new(raft.AppendEntriesResponse), new(raft.RequestVoteResponse), new(raft.RequestPreVoteResponse)
		is, tn := new(raft.InstallSnapshotResponse), new(raft.TimeoutNowResponse)
		for _, c := range []struct {
			req, resp, want any
			call            func(req any) error
		}{
			{entry(9), ae, &raft.AppendEntriesResponse{Term: 2, Success: true, LastLog: 9}, func(req any) error {
				return a.AppendEntries("b", "b", req.(*raft.AppendEntriesRequest), ae)
			}},
			{&raft.RequestVoteRequest{RPCHeader: head, Term: 3, LastLogIndex: 4, LeadershipTransfer: true}, rv,
				&raft.RequestVoteResponse{Term: 3, Granted: true}, func(req any) error {
					return a.RequestVote("b", "b", req.(*raft.RequestVoteRequest), rv)
				}},
			{&raft.RequestPreVoteRequest{RPCHeader: head, Term: 3, LastLogTerm: 4}, pv,
				&raft.RequestPreVoteResponse{Term: 3, Granted: true}, func(req any) error {
					return a.RequestPreVote("b", "b", req.(*raft.RequestPreVoteRequest), pv)
				}},
			{&raft.InstallSnapshotRequest{RPCHeader: head, Term: 2, Size: 4}, is,
				&raft.InstallSnapshotResponse{Term: 2, Success: true}, func(req any) error {
					return a.InstallSnapshot("b", "b", req.(*raft.InstallSnapshotRequest), is, strings.NewReader("body, and more"))
				}},
			{&raft.TimeoutNowRequest{RPCHeader: head}, tn, &raft.TimeoutNowResponse{}, func(req any) error {
				return a.TimeoutNow("b", "b", req.(*raft.TimeoutNowRequest), tn)
			}},
		} {
			if err := c.call(c.req); err != nil {
				t.Errorf("%T: %v", c.req, err)
			}
			if !reflect.DeepEqual(got, c.req) || got == c.req {
				t.Errorf("sent %+v, arrived %+v", c.req, got)
			}
			if !reflect.DeepEqual(c.resp, c.want) {
				t.Errorf("%T: the answer is %+v, want %+v", c.req, c.resp, c.want)
			}
		}
		if body != "body" {
			t.Errorf("the snapshot arrives as %q", body)
		}
	}, "a", "b")
}

func TestAnswerIsError(t *testing.T) {
	hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		h["b"].serve(func(rpc raft.RPC) { rpc.Respond(nil, raft.ErrUnsupportedProtocol) })
		if _, err := h["a"].vote("b"); err == nil || err.Error() != raft.ErrUnsupportedProtocol.Error() {
			t.Errorf("the error is %v", err)
		}
	}, "a", "b")
}

// Nodes share no memory.
func TestMessagesAreCopies(t *testing.T) {
	hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		answer := &raft.AppendEntriesResponse{ID: []byte("b"), Success: true, LastLog: 5}
		var got *raft.AppendEntriesRequest
		h["b"].serve(func(rpc raft.RPC) {
			got = rpc.Command.(*raft.AppendEntriesRequest)
			rpc.Respond(answer, nil)
			go func() {
				time.Sleep(ms)
				synctest.Wait() // the response is in flight
				answer.LastLog, answer.ID[0] = 6, 'x'
			}()
		})
		sent := entry(5)
		go func() {
			time.Sleep(ms)
			synctest.Wait() // the request is in flight
			sent.Entries[0].Data[0], sent.Entries[0].Index, sent.LeaderCommitIndex, sent.ID[0] = 'X', 77, 99, 'x'
		}()
		var resp raft.AppendEntriesResponse
		if err := h["a"].AppendEntries("b", "b", sent, &resp); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(got, entry(5)) {
			t.Errorf("arrived %+v, entry %+v", got, got.Entries[0])
		}
		if resp.LastLog != 5 || !bytes.Equal(resp.ID, []byte("b")) {
			t.Errorf("the answer is %+v", resp)
		}
	}, "a", "b")
}

// A request waits until the receiver's main goroutine takes it. A heartbeat does not.
func TestBusyReceiver(t *testing.T) {
	heartbeat := func(a *host) error {
		req := &raft.AppendEntriesRequest{ID: []byte("a"), Addr: []byte("a"), Term: 2}
		return a.AppendEntries("b", "b", req, new(raft.AppendEntriesResponse))
	}
	vote := func(a *host) error { _, err := a.vote("b"); return err }
	for _, c := range []struct {
		name string
		call func(a *host) error
		want time.Duration
	}{{"vote", vote, 60 * ms}, {"heartbeat", heartbeat, 20 * ms}} {
		hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
			h["b"].SetHeartbeatHandler(grant)
			time.AfterFunc(50*ms, func() { h["b"].serve(grant) })
			start := time.Now()
			if err := c.call(h["a"]); err != nil || !took(start, c.want, 20*us) {
				t.Errorf("%s: after %v, want %v: %v", c.name, time.Since(start), c.want, err)
			}
		}, "a", "b")
	}
}

// A heartbeat goes to main if raft set no handler for it.
func TestHeartbeatWithoutHandler(t *testing.T) {
	hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		taken := 0
		h["b"].serve(func(rpc raft.RPC) { taken++; grant(rpc) })
		req := &raft.AppendEntriesRequest{Addr: []byte("a"), Term: 2}
		if err := h["a"].AppendEntries("b", "b", req, new(raft.AppendEntriesResponse)); err != nil || taken != 1 {
			t.Errorf("main took %d: %v", taken, err)
		}
	}, "a", "b")
}

// When a node dies, its calls end their goroutines, and its peers hear nothing more.
func TestDeath(t *testing.T) {
	for _, when := range []time.Duration{0, 5 * ms, 15 * ms} {
		hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
			h["b"].serve(grant)
			out := outcome(func() { h["a"].vote("b") })
			time.Sleep(when)
			h["a"].kill()
			if got := <-out; got != "ended" {
				t.Errorf("the caller died after %v: its call %s", when, got)
			}
		}, "a", "b")
	}
	hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		h["b"].serve(func(raft.RPC) { h["b"].kill() })
		if _, err := h["a"].vote("b"); !errors.Is(err, simnet.DisconnectError{Cause: catalog.PeerWentDown, Peer: "b"}) {
			t.Errorf("the receiver died with the request in hand: %v", err)
		}
	}, "a", "b")
	for range 30 { // Go picks one of the two at random
		hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
			h["b"].SetHeartbeatHandler(func(rpc raft.RPC) { h["b"].kill(); grant(rpc) }) // like raft's deferred responses
			beat := &raft.AppendEntriesRequest{Addr: []byte("a"), Term: 2}
			if err := h["a"].AppendEntries("b", "b", beat, new(raft.AppendEntriesResponse)); !errors.Is(err, simnet.DisconnectError{Cause: catalog.PeerWentDown, Peer: "b"}) {
				t.Errorf("the receiver answered after its death: %v", err)
			}
		}, "a", "b")
	}
}

func TestAddresses(t *testing.T) {
	hosts(t, fixed, func(t *testing.T, _ *simnet.Network, h map[string]*host) {
		a := h["a"]
		if a.LocalAddr() != "a" || a.DecodePeer(a.EncodePeer("id", "b")) != "b" {
			t.Errorf("the address is %s, a peer's is %s", a.LocalAddr(), a.DecodePeer(a.EncodePeer("id", "b")))
		}
	}, "a")
}
