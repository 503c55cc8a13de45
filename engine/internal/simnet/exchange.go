package simnet

import (
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/fault"
	"raftscope/sm/catalog"
)

// Exchange carries a request of the app to another node, and its response back. They take as long as raft's messages,
// and the same cuts and rules hit them. handle runs when the request has arrived, and returns false if that node is down
// or goes down. It may still be running after an error.
func (e *Endpoint) Exchange(to string, handle func() (alive bool)) error {
	if !e.leave(e.route(raft.ServerID(to), Direct)) {
		return raft.ErrTransportShutdown
	}
	back := make(chan rpcReply, 1)
	ends := time.Now().Add(e.net.opt.Timeout)
	go func() {
		what := fault.OpInfo{Class: fault.Message, Kind: "forward", Node: e.name, Peer: to, Hidden: true}
		if !e.net.carryHidden(&linkCrossing{way: linkDirection{e.name, to}, deadline: ends, crashed: e.dead}, what, back) {
			return
		}
		var err error
		response := &linkCrossing{way: linkDirection{to, e.name}, deadline: ends}
		if !handle() {
			err = DisconnectError{Cause: catalog.PeerDown, Peer: to}
		} else if peer := e.net.at(to); peer != nil {
			response.crashed = peer.dead
		}
		if what.Answer = true; e.net.carryHidden(response, what, back) {
			back <- rpcReply{err: err}
		}
	}()
	deadline := time.NewTimer(e.net.opt.Timeout)
	defer deadline.Stop()
	defer e.Awake()
	select {
	case r := <-back:
		return r.err
	case <-deadline.C:
		return timedOut(e.net.opt.Timeout)
	case <-e.dead:
		return raft.ErrTransportShutdown
	}
}

// carryHidden reports whether a message without a machine arrives. If a rule fails it, failed gets the error.
func (n *Network) carryHidden(f *linkCrossing, what fault.OpInfo, failed chan<- rpcReply) bool {
	f.net = n
	f.timer = n.establishedTimer()
	f.op, f.latency = n.begin(f.way, what)
	defer f.op.EndCall()
	return arrives(f.op, f.carry(f.latency), failed)
}
