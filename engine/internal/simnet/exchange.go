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
	back := make(chan reply, 1)
	go func() {
		what := fault.What{Class: fault.Message, Kind: "forward", Node: e.name, Peer: to, Hidden: true}
		if !e.net.carryHidden(direction{e.name, to}, what, back) {
			return
		}
		var err error
		if !handle() {
			err = Disconnect{Cause: catalog.PeerDown, Peer: to}
		}
		if what.Answer = true; e.net.carryHidden(direction{to, e.name}, what, back) {
			back <- reply{err: err}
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
func (n *Network) carryHidden(d direction, what fault.What, failed chan<- reply) bool {
	op, latency := n.begin(d, what)
	defer op.EndCall()
	return arrives(op, n.carry(d, op, latency), failed)
}
