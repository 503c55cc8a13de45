package probe

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
)

// Transport wraps inner. The result implements raft.WithPreVote and raft.WithClose only if inner
// does. Options.Node and Options.Peers must be server IDs. A nil probe returns inner.
//
// A goroutine passes requests to raft, until you call stop or close t. Each open pipeline has one
// more. Wrap only one transport per probe, and connect other transports to inner.
//
// Package engine/record also links a message to what its receiver does.
func (p *Probe) Transport(inner raft.Transport) (t raft.Transport, stop func()) {
	if p == nil {
		return inner, func() {}
	}
	receive := func(rpc raft.RPC, fast bool) *Request {
		return p.Receive(senderOf(rpc.Command, inner), nil, rpc.Command, fast)
	}
	requests, end := p.Arrivals(inner.Consumer(), func(rpc raft.RPC) *Request { return receive(rpc, false) })
	stop = func() {
		end()
		p.arrivals.Load().Wait()
	}
	return tap.Hooks[*Call]{
		Requests:  requests,
		Heartbeat: func(rpc raft.RPC, handle func(raft.RPC)) { receive(rpc, true).Heartbeat(rpc, handle) },
		Sends:     func(to raft.ServerID, req any, pipelined bool) *Call { return p.Send(string(to), req, 0, pipelined) },
		Answered:  (*Call).Done,
		Starts:    func() {},
		Closes:    stop,
	}.Wrap(inner), stop
}

// senderOf returns the server ID of a request's sender. An old raft only sends its address, and an
// even older one puts that outside the header.
func senderOf(command any, t raft.Transport) string {
	var header raft.RPCHeader
	if h, ok := command.(raft.WithRPCHeader); ok {
		header = h.GetRPCHeader()
	}
	if len(header.ID) > 0 {
		return string(header.ID)
	}
	address := header.Addr
	if len(address) == 0 {
		switch c := command.(type) {
		case *raft.AppendEntriesRequest:
			//lint:ignore SA1019 raft still reads it (raft.go, appendEntries)
			address = c.Leader
		case *raft.RequestVoteRequest:
			//lint:ignore SA1019 raft still reads it (raft.go, requestVote)
			address = c.Candidate
		}
	}
	return string(t.DecodePeer(address))
}

// Arrivals passes the requests in the channel in to raft and records what raft does with them.
// received returns the result of [Probe.Receive] for a request. Call stop when the node's life
// ends. A nil probe returns in itself.
func (p *Probe) Arrivals(in <-chan raft.RPC, received func(raft.RPC) *Request) (out <-chan raft.RPC, stop func()) {
	if p == nil {
		return in, func() {}
	}
	a := tap.NewArrivals()
	p.arrivals.Store(a)
	go a.Run(in, func(rpc raft.RPC) tap.Request { return received(rpc) })
	return a.Consumer(), a.End
}

// HoldMain keeps raft's main goroutine busy while during runs: see [tap.Arrivals.Hold].
func (p *Probe) HoldMain(cancel <-chan struct{}, during func()) {
	if p != nil {
		p.arrivals.Load().Hold(cancel, during)
	}
}

// settle waits until p.handling is current. Call it first in each callback that uses p.handling,
// without holding a lock.
func (p *Probe) settle() { p.arrivals.Load().Settle() }
