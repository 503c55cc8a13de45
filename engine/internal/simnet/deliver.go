package simnet

import (
	"bytes"
	"context"
	"errors"
	"reflect"
	"runtime"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/fault"
	"raftscope/engine/internal/tap"
	"raftscope/engine/probe"
	"raftscope/internal/base/quantity"
	"raftscope/sm/catalog"
)

// rpcMessage is one request in flight.
type rpcMessage struct {
	request  any    // what the sender passed; the receiver only gets its encoded form
	snapshot []byte // only with an InstallSnapshot
	encoded  []byte
	beat     bool          // a heartbeat; raft may reuse request once it is encoded
	latency  time.Duration // on the way to the receiver
	op       *fault.Op     // the request in flight, for package fault
	copied   bool          // nobody waits for the response to a second copy
	call     *probe.Call
	route    messageRoute
	deadline time.Time // of a call
	dials    bool      // no connection is idle, and the link is cut

	entries int              // in the request
	out     *outgoingRequest // nil if its bytes take no time

	// These are only set for an InstallSnapshot.
	streamed   quantity.Size   // what the snapshot counts for
	connection context.Context // ends when the receiver learns that it is gone. The cause is what a read returns
	disconnect context.CancelCauseFunc
	patient    bool // it waits out a cut, as TCP does. If it were lost, its deadline would keep the leader waiting for hours
}

// encode fixes the message's bytes, latency and faults, and reports it to the sender's probe. on is nil for a call.
func (e *Endpoint) encode(to messageRoute, m *rpcMessage, on *pipeline) error {
	var err error
	if m.encoded, err = e.net.wire.encode(m.request); err != nil {
		return err
	}
	real := quantity.Size(1 + len(m.encoded))
	size := real
	if r, ok := m.request.(*raft.AppendEntriesRequest); ok {
		m.beat, m.entries = probe.IsHeartbeat(r), len(r.Entries)
		for _, log := range r.Entries {
			size += quantity.Size(tap.Size(log) - len(log.Data))
		}
	}
	m.route = to
	there := linkDirection{e.name, to.node}
	m.op, m.latency = e.net.begin(there, e.opInfo(to, m, false))
	m.out = e.net.depart(there, on, size)
	sending := probe.Sending{Bytes: int(size + m.streamed), Pipelined: on != nil, Shown: m.op.Affected()}
	if to.astray {
		sending.Address = to.address
	}
	if to.node != to.id {
		sending.Reaches = to.node
	}
	if m.op.HasDue() {
		sending.Due = e.net.due(there, m.out.takes()+m.latency)
	}
	m.call = e.probe.SendAs(to.id, m.request, sending)
	if modeled := int64(size+m.streamed-real) - int64(len(m.snapshot)); modeled != 0 {
		m.call.Attr(catalog.AttrModeled, modeled)
	}
	if m.out != nil && (m.entries > 0 || m.snapshot != nil) {
		m.call.Attr(catalog.AttrRate, int64(e.net.Rate(there.from, there.to)))
	}
	again := func(after time.Duration) { go e.net.copy(there, *m, after) }
	m.op.SetMachine(m.call, again)
	for _, after := range m.op.Copies() {
		again(after)
	}
	return nil
}

// begin registers a message with the faults, and draws its latency.
func (n *Network) begin(d linkDirection, what fault.OpInfo) (*fault.Op, time.Duration) {
	stream := n.stream(d)
	op := n.opt.Faults.Begin(what)
	return op, stream.Draw(n.opt.Latency) + op.Extra()
}

// opInfo describes a message for package fault.
func (e *Endpoint) opInfo(to messageRoute, m *rpcMessage, answer bool) fault.OpInfo {
	return fault.OpInfo{
		Class: fault.Message, Kind: probe.KindOf(m.request), Node: e.name, Peer: to.node,
		Answer: answer, Hidden: !probe.HasKind(m.request),
	}
}

// rpcReply is a response on its way back: encoded, or an error.
type rpcReply struct {
	encoded []byte
	err     error
	said    bool // the error is the peer's response
}

// call sends one message on a connection of its own and waits for the answer. If the
// node dies meanwhile, it ends the calling goroutine.
func (e *Endpoint) call(to messageRoute, m *rpcMessage, resp any, timeout time.Duration) error {
	defer e.seed(to.id)
	e.Labels.Set(to.id)
	if !e.leave(to) {
		runtime.Goexit()
	}
	if err := e.encode(to, m, nil); err != nil {
		return err
	}
	deadline := time.NewTimer(timeout)
	defer deadline.Stop()
	m.deadline = time.Now().Add(timeout)
	request := e.callFlight(m)
	if err := e.write(m, waitLimits{deadline: deadline.C}); err != nil {
		if isClosed(e.dead) {
			runtime.Goexit()
		}
		return err
	}
	back := make(chan rpcReply, 1)
	go e.roundTrip(request, m, back)
	var r rpcReply
	select {
	case r = <-back:
	case <-deadline.C:
		r.err = timedOut(timeout)
	case <-e.dead:
		runtime.Goexit()
	}
	r, alive := e.read(r, back, resp)
	if !alive {
		runtime.Goexit()
	}
	if gotResponse := r.err == nil || r.said; gotResponse && m.snapshot == nil { // raft closes a snapshot's connection
		e.returnConnection(to.node)
	}
	m.call.Done(resp, r.err)
	return r.err
}

// callFlight returns the flight of a call's request. During a cut, a call without an idle connection cannot connect. It then has
// the plain timeout, even for a snapshot (net_transport.go, getConn).
func (e *Endpoint) callFlight(m *rpcMessage) *linkCrossing {
	// A patient snapshot always connects. Otherwise TCP's backoff could keep it for minutes after the heal.
	isConnected := e.takeConnection(m.route.node) && !m.patient
	m.dials = !isConnected && e.net.opt.Retransmit && e.net.IsCut(e.name, m.route.node)

	if m.dials {
		return e.requestFlight(m, &retransmitTimer{first: rtoInitial}, time.Now().Add(e.net.opt.Timeout))
	}
	return e.requestFlight(m, e.net.establishedTimer(), m.deadline)
}

// read returns the reply that a sender sees, and decodes it into resp. That is r, unless it timed out during a pause. Then a
// response that arrives before the sender continues still counts, as in Go's package net.
func (e *Endpoint) read(r rpcReply, back <-chan rpcReply, resp any) (_ rpcReply, alive bool) {
	if e.Awake() {
		if errors.Is(r.err, ErrTimeout) && len(back) > 0 {
			r = <-back
		}
		if isClosed(e.dead) {
			return r, false
		}
	}
	if r.err == nil {
		r.err = e.net.wire.decode(r.encoded, resp)
	}
	return r, true
}

// leave waits until a message is on the wire; false means that the node died.
func (e *Endpoint) leave(to messageRoute) bool {
	e.Awake()
	if dead := isClosed(e.dead); dead || e.net.opt.Wall {
		return !dead
	}
	t := time.NewTimer(e.net.stream(linkDirection{e.name, to.node}).Draw(sendTime))
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-e.dead:
		return false
	}
}

// isClosed checks a channel before a select in which another case could be ready, too.
func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// roundTrip carries a message to the receiver and the response back, unless one is lost.
func (e *Endpoint) roundTrip(request *linkCrossing, m *rpcMessage, back chan<- rpcReply) {
	defer m.op.EndCall()

	outcome := e.net.carryCall(request, m)
	if outcome == fault.Dropped && m.dials && m.snapshot != nil { // the sender's own deadline is later
		time.AfterFunc(time.Until(request.deadline), func() { back <- rpcReply{err: timedOut(e.net.opt.Timeout)} })
	}
	if !arrives(m.op, outcome, back) {
		return
	}

	peer := e.net.at(m.route.node)
	if m.out != nil { // a new life does not get the rest of what the old one was reading
		peer = m.out.peer
	}
	r := e.net.deliver(request.way, m, peer)

	op, latency := e.answered(m.route, m, r)
	response := request.response(op, latency, e.net.establishedTimer(), peer)
	if m.patient {
		outcome = e.net.carryPatiently(response.way, op, latency)
	} else {
		outcome = response.carry(latency)
	}
	if arrives(op, outcome, back) {
		back <- r
	}
}

// carryCall takes the request of a call to its receiver.
func (n *Network) carryCall(request *linkCrossing, m *rpcMessage) fault.Outcome {
	if m.dials || !m.patient {
		if outcome := request.awaitLink(); outcome != fault.Arrived {
			return outcome
		}
	}
	request.deadline = m.deadline // it has connected
	if m.out != nil {
		m.drain(request.retransmitted)
	}

	if !m.patient {
		return request.carry(m.latency)
	}
	if m.dials {
		m.op.ArrivesIn(m.latency)
	}
	return n.carryPatiently(request.way, m.op, m.latency)
}

// arrives reports whether an outcome lets a message arrive. If a fault has failed it, its sender gets the error.
func arrives(op *fault.Op, outcome fault.Outcome, sender chan<- rpcReply) bool {
	if outcome == fault.Failed {
		sender <- rpcReply{err: op.Err()}
	}
	return outcome == fault.Arrived
}

// answered starts a response on its way back. It returns the response and its latency, and tells
// the probe if raft answered.
func (e *Endpoint) answered(from messageRoute, m *rpcMessage, r rpcReply) (*fault.Op, time.Duration) {
	home := linkDirection{from.node, e.name}
	op, latency := e.net.begin(home, e.opInfo(from, m, true))
	latency += e.net.Rate(home.from, home.to).Time(quantity.Size(len(r.encoded)))
	if _, broken := r.err.(DisconnectError); !broken {
		due := e.net.due(home, latency)
		if !op.HasDue() {
			due = 0
		}
		m.call.AnsweredDue(due)
	}
	op.SetMachine(m.call, nil)
	return op, latency
}

// carryOnce takes a message over a link. The message is lost (fault.Dropped) if the link was cut when
// it left, or if it meets a cut on its way.
func (n *Network) carryOnce(d linkDirection, op *fault.Op, latency time.Duration) fault.Outcome {
	defer op.End()
	if !n.IsCut(d.from, d.to) {
		if outcome, metCut := n.cross(d, op, latency); !metCut {
			return outcome
		}
	}
	op.Lost(catalog.LinkIsCut)
	return fault.Dropped
}

// cross waits while a message is on a link that was intact when it left, and reports whether a cut has lost it since.
// A message that was held only meets a cut that is still there.
func (n *Network) cross(d linkDirection, op *fault.Op, latency time.Duration) (_ fault.Outcome, metCut bool) {
	_, before := n.cuts(d)
	outcome := op.Wait(latency, nil)
	cut, after := n.cuts(d)
	return outcome, outcome == fault.Arrived && after != before && (cut || !op.WasHeld())
}

// carryPatiently is carryOnce for a message that no cut loses.
func (n *Network) carryPatiently(d linkDirection, op *fault.Op, latency time.Duration) fault.Outcome {
	defer op.End()
	outcome := op.Wait(latency, nil)
	n.awaitHeal(d)
	return outcome
}

// copy delivers a second copy of a message on a connection of its own. It arrives when the given
// time has passed since the original arrived or was lost.
func (n *Network) copy(d linkDirection, m rpcMessage, after time.Duration) {
	select {
	case <-m.op.Ended():
	case <-n.opt.Faults.Closed():
		return
	}
	op := n.opt.Faults.BeginCopy(m.op.Info())
	op.SetMachine(m.call, nil)
	if n.carryOnce(d, op, after) != fault.Arrived {
		return
	}
	m.copied = true
	m.connection, m.disconnect = context.Background(), func(error) {} // it has no sender
	n.deliver(d, &m, n.at(d.to))
}

// deliver gives a message to the node's life e, and waits for raft's answer. If that life
// is over, or ends meanwhile, the node's system answers that the connection is gone.
func (n *Network) deliver(d linkDirection, m *rpcMessage, e *Endpoint) (r rpcReply) {
	if now := n.at(d.to); e != nil && now != nil && now != e { // a pipeline outlives the node it leads to
		return rpcReply{err: DisconnectError{Cause: catalog.PeerRestarted, Peer: d.to}}
	}
	if !m.route.leadsTo(e) {
		return rpcReply{err: DisconnectError{Cause: catalog.PeerUnknown, Peer: m.route.address}}
	}
	if e == nil || isClosed(e.dead) {
		return rpcReply{err: DisconnectError{Cause: catalog.PeerDown, Peer: d.to}}
	}
	reset := rpcReply{err: DisconnectError{Cause: catalog.PeerWentDown, Peer: d.to}}
	if !m.copied {
		m.call.Delivered()
		n.opt.Faults.Overtook(m.op)
	}
	command := reflect.New(reflect.TypeOf(m.request).Elem()).Interface()
	if err := n.wire.decode(m.encoded, command); err != nil {
		return rpcReply{err: err}
	}
	answers := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{Command: command, RespChan: answers}
	if m.snapshot != nil {
		rpc.Reader = bytes.NewReader(m.snapshot)
		if n.Rate(d.from, d.to) > 0 {
			s := &snapshotStream{m: m, way: d, receiver: e}
			defer s.open()()
			rpc.Reader = s
		}
	}
	if !e.hand(d.from, m, rpc) {
		return reset
	}
	select {
	case a := <-answers:
		if isClosed(e.dead) { // raft's deferred answers of a dead life reach nobody
			return reset
		}
		if a.Error == errKeepalive { // the receiver's system has forgotten the connection
			return rpcReply{err: DisconnectError{Cause: catalog.PeerReset}}
		}
		if a.Error != nil {
			return rpcReply{err: errors.New(a.Error.Error()), said: true}
		}
		r.encoded, r.err = n.wire.encode(a.Response)
		return r
	case <-e.dead:
		return reset
	}
}

// hand gives a request to raft: a heartbeat to its handler, anything else to its main
// goroutine, when that takes it. False means that the node died.
func (e *Endpoint) hand(from string, m *rpcMessage, rpc raft.RPC) bool {
	e.mu.Lock()
	heartbeat := e.heartbeat
	e.mu.Unlock()
	defer e.seed(from)
	fast := m.beat && heartbeat != nil
	if fast {
		e.Labels.Set(from)
	}
	request := e.probe.Receive(from, m.call, rpc.Command, fast)
	if m.copied {
		request.Copy()
	}
	if fast {
		e.seed(from)
		request.Heartbeat(rpc, heartbeat)
		return true
	}
	if request != nil { // without a probe, nobody would remove it again
		e.mu.Lock()
		e.requests[rpc.Command] = request
		e.mu.Unlock()
	}
	select {
	case e.arrived <- rpc:
		return true
	case <-e.dead:
		return false
	}
}
