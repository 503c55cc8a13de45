package probe

import (
	"cmp"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Call is an RPC as its sender sees it. Its methods record how far it got. Delivered and Answered
// are optional. A nil Call does nothing.
type Call struct {
	probe     *Probe
	peer      string
	kind      *sm.Kind
	request   any
	bytes     int
	pipelined bool
	sent      time.Time
	quiet     bool    // it got no machine when it was sent
	due       sm.Time // when it will arrive; zero if unknown

	address, reaches string // see Sending

	replication *replication // that it is part of, or nil; guarded by probe.mu
	number      int          // among the requests of that replication, from 1

	mu      sync.Mutex  // guards machine; may be locked while a probe's lock is held, but not the other way around
	machine *sm.Machine // nil while the call is quiet
	reached sm.State    // how far the message got
	fast    bool        // its receiver handled it outside raft's main goroutine
	err     error       // why its sender has given up, for a machine that it gets later

	outlives, over atomic.Bool // see Outlive
}

// Send records that a request is being sent. bytes is its size, or zero.
func (p *Probe) Send(peer string, req any, bytes int, pipelined bool) *Call {
	return p.SendAs(peer, req, Sending{Bytes: bytes, Pipelined: pipelined})
}

// Sending is what a transport knows about a message.
type Sending struct {
	Bytes     int     // zero if unknown
	Pipelined bool    // it does not wait for the response to the one before
	Due       sm.Time // when it will arrive; zero if unknown
	Shown     bool    // give it a machine even if it has no news for its receiver

	Address string // where it is sent, if that is not the peer's address
	Reaches string // the node that has that address; empty if there is none
}

// SendAs is Send with all details.
func (p *Probe) SendAs(peer string, req any, s Sending) *Call {
	if p == nil {
		return nil
	}
	kind := callKind(req)
	if kind == nil {
		return nil // not one of raft's requests
	}
	p.lockAndObserve()
	defer p.mu.Unlock()
	if p.cachedLast != 0 && kind == catalog.AppendRPC {
		p.checkCachedLast(nil)
	}
	c := &Call{probe: p, peer: peer, kind: kind, request: req, bytes: s.Bytes, pipelined: s.Pipelined, sent: p.opt.Runtime.Now(), due: s.Due,
		address: s.Address, reaches: s.Reaches}
	p.replicationSends(c)
	if !s.Shown && p.isQuiet(peer, req) && !p.opt.ShowQuiet {
		p.quiet.Add(1)
		c.quiet = true
		return c
	}
	if c.born() != nil {
		c.linkCauses()
	}
	return c
}

// HasKind reports whether a request has a machine.
func HasKind(req any) bool { return callKind(req) != nil }

// KindOf returns the name of a request's kind in package catalog, or "".
func KindOf(req any) string {
	if k := callKind(req); k != nil {
		return k.Name()
	}
	return ""
}

//raftscope:covers messageKind
func callKind(req any) *sm.Kind {
	switch r := req.(type) {
	case *raft.AppendEntriesRequest:
		if IsHeartbeat(r) {
			return catalog.Heartbeat
		}
		return catalog.AppendRPC
	case *raft.RequestVoteRequest:
		return catalog.VoteRPC
	case *raft.RequestPreVoteRequest:
		return catalog.PreVoteRPC
	case *raft.InstallSnapshotRequest:
		return catalog.InstallRPC
	case *raft.TimeoutNowRequest:
		return catalog.TimeoutNow
	}
	return nil
}

// IsHeartbeat reports whether a transport may pass r to raft's heartbeat handler. Raft's
// NetworkTransport decides it in the same way (net_transport.go, handleCommand).
func IsHeartbeat(r *raft.AppendEntriesRequest) bool {
	return r.Term != 0 && len(r.Addr) > 0 &&
		r.PrevLogEntry == 0 && r.PrevLogTerm == 0 && len(r.Entries) == 0 && r.LeaderCommitIndex == 0
}

// isQuiet reports whether a message has no news for its receiver: a heartbeat, or an AppendEntries
// without entries and without a higher commit index. p.mu is held.
func (p *Probe) isQuiet(peer string, req any) bool {
	r, ok := req.(*raft.AppendEntriesRequest)
	if !ok || len(r.Entries) > 0 {
		return false
	}
	return IsHeartbeat(r) || r.LeaderCommitIndex <= p.sent[peer]
}

// born returns the call's machine, and creates it if necessary. A quiet call can get its machine
// late, when it turns out to matter. The receiving node can be the one that creates it, so born
// must not lock the probe.
func (c *Call) born() *sm.Machine {
	if c == nil {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.machine != nil || c.probe.stopped.Load() {
		return c.machine
	}
	p := c.probe
	c.machine = p.opt.Buffer.BornDue(c.kind, catalog.AppendRPCSent, p.outLane(c.peer), p.opt.Node+">"+c.peer, callLabel(c.request), c.due)
	if late := p.since(c.sent); c.quiet && late > 0 {
		c.machine.Attr(catalog.AttrSentBefore, int64(late))
	}
	requestAttrs(c.machine, c.request, p.sized)
	if c.address != "" {
		c.machine.AttrText(catalog.AttrAddress, c.address)
	}
	if c.reaches != "" {
		c.machine.AttrText(catalog.AttrReaches, c.reaches)
	}
	if c.fast {
		c.machine.Attr(catalog.AttrFast, 1)
	}
	if c.pipelined {
		c.machine.Attr(catalog.AttrPipelined, 1)
	}
	if c.bytes > 0 {
		c.machine.Attr(catalog.AttrBytes, int64(c.bytes))
	}
	for state := catalog.AppendRPCDelivered; state <= c.reached; state++ {
		c.machine.Move(state)
	}
	if c.err != nil {
		c.machine.Fail(catalog.AppendRPCFailed, 0, c.err.Error())
	}
	return c.machine
}

// current returns the call's machine, or nil while it is quiet.
func (c *Call) current() *sm.Machine {
	if c == nil {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.machine
}

// linkCauses links a call to what it carries or to the election that it belongs to. probe.mu is
// held.
func (c *Call) linkCauses() {
	p := c.probe
	switch r := c.request.(type) {
	case *raft.AppendEntriesRequest:
		if c.kind != catalog.Heartbeat {
			c.linkEntries(r)
		}
	case *raft.RequestVoteRequest, *raft.RequestPreVoteRequest:
		c.machine.LinkFrom(p.election, catalog.Asks)
	case *raft.TimeoutNowRequest:
		p.transferSends(c.machine)
	case *raft.InstallSnapshotRequest:
		if r.Configuration != nil {
			members := cmp.Or(configSent(r), new(indexedConfig)) // none if they are damaged
			c.machine.AttrText(catalog.AttrConfiguration, ConfigText(members.Configuration))
		}
		if from := c.replication; from != nil && from.readFor > 0 {
			c.machine.Attr(catalog.AttrRead, int64(from.readFor))
			from.readFor = 0
		}
		if p.covered == (catalog.Position{Term: r.LastLogTerm, Index: r.LastLogIndex}) {
			c.machine.LinkFrom(p.newest, catalog.SentBy)
		}
	}
}

// linkEntries links a call to its entries. probe.mu is held.
func (c *Call) linkEntries(r *raft.AppendEntriesRequest) {
	p := c.probe
	p.sent[c.peer] = max(p.sent[c.peer], r.LeaderCommitIndex)
	for _, log := range r.Entries {
		if e := p.entries.peek(log.Index); e != nil && e.term == log.Term {
			c.machine.LinkFrom(e.machine, catalog.SentBy)
		}
	}
}

// requestAttrs shows a request's fields in a machine. The sender and the receiver show the same.
func requestAttrs(m *sm.Machine, req any, on sizedDevice) {
	switch r := req.(type) {
	case *raft.AppendEntriesRequest:
		appendAttrs(m, r)
	case *raft.RequestVoteRequest:
		voteAttrs(m, r.Term, r.LastLogIndex, r.LastLogTerm)
		if r.LeadershipTransfer {
			m.Attr(catalog.AttrTransfer, 1)
		}
	case *raft.RequestPreVoteRequest:
		voteAttrs(m, r.Term, r.LastLogIndex, r.LastLogTerm)
	case *raft.InstallSnapshotRequest:
		voteAttrs(m, r.Term, r.LastLogIndex, r.LastLogTerm)
		m.Attr(catalog.AttrSize, snapshotSize(on, r.Size))
	}
}

func appendAttrs(m *sm.Machine, r *raft.AppendEntriesRequest) {
	m.Attr(catalog.AttrTerm, int64(r.Term))
	m.Attr(catalog.AttrPrevIndex, int64(r.PrevLogEntry))
	m.Attr(catalog.AttrPrevTerm, int64(r.PrevLogTerm))
	m.Attr(catalog.AttrEntries, int64(len(r.Entries)))
	m.Attr(catalog.AttrCommit, int64(r.LeaderCommitIndex))
}

func voteAttrs(m *sm.Machine, term, lastIndex, lastTerm uint64) {
	m.Attr(catalog.AttrTerm, int64(term))
	m.Attr(catalog.AttrLastIndex, int64(lastIndex))
	m.Attr(catalog.AttrLastTerm, int64(lastTerm))
}

func termLabel(term uint64) string {
	return catalog.Label{Form: catalog.LabelTerm, Term: term}.String()
}

func callLabel(req any) string {
	switch r := req.(type) {
	case *raft.AppendEntriesRequest:
		if n := len(r.Entries); n > 0 {
			return catalog.Label{Form: catalog.LabelEntries, Entries: catalog.Range{First: r.Entries[0].Index, Last: r.Entries[n-1].Index}}.String()
		}
		if IsHeartbeat(r) {
			return catalog.LabelHeartbeat
		}
		return "commit " + itoa(r.LeaderCommitIndex)
	case *raft.RequestVoteRequest:
		return termLabel(r.Term)
	case *raft.RequestPreVoteRequest:
		return termLabel(r.Term)
	case *raft.InstallSnapshotRequest:
		return "snapshot " + entrySubject(r.LastLogTerm, r.LastLogIndex)
	case *raft.TimeoutNowRequest:
		return "timeout now"
	}
	return ""
}

// ID returns the number of the call's machine, or zero.
func (c *Call) ID() sm.ID { return c.current().ID() }

// Attr sets an attribute of the call's machine. It also shows a quiet call, because a message with
// a fault matters.
func (c *Call) Attr(key string, v int64) { c.show(func(m *sm.Machine) { m.Attr(key, v) }) }

// AttrText is Attr for text.
func (c *Call) AttrText(key, v string) { c.show(func(m *sm.Machine) { m.AttrText(key, v) }) }

// Outlive keeps recording a call after its sender's life has ended. Call it just before Probe.Stop. Call end when
// neither the message nor its response is in the network anymore.
func (c *Call) Outlive() (end func()) {
	c.show(func(m *sm.Machine) {
		c.outlives.Store(true)
		m.Outlive()
		m.Attr(catalog.AttrOutlives, 1)
	})
	return func() {
		c.show(func(m *sm.Machine) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.over.Store(true)
			if c.kind.Is(m.State(), sm.Final) {
				m.Close()
			} else {
				m.Abandon()
			}
		})
	}
}

// records reports whether the call's machine can still have events.
func (c *Call) records() bool {
	return !c.over.Load() && (c.outlives.Load() || !c.probe.stopped.Load())
}

// show passes the call's machine to record, unless it has ended with its life.
func (c *Call) show(record func(*sm.Machine)) {
	if c == nil {
		return
	}
	c.probe.mu.Lock()
	defer c.probe.mu.Unlock()
	if m := c.born(); m != nil && c.records() {
		record(m)
	}
}

// tookFastPath records that the receiver handles the message outside raft's main goroutine.
func (c *Call) tookFastPath() {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.fast = true
	if c.records() {
		c.machine.Attr(catalog.AttrFast, 1)
	}
}

// Delivered records that the message has reached the peer.
func (c *Call) Delivered() { c.move(catalog.AppendRPCDelivered, 0) }

// Answered records that the peer has sent its response.
func (c *Call) Answered() { c.AnsweredDue(0) }

// AnsweredDue is Answered with the time at which the response will arrive, or zero.
func (c *Call) AnsweredDue(due sm.Time) { c.move(catalog.AppendRPCAnswered, due) }

func (c *Call) move(state sm.State, due sm.Time) {
	if c == nil {
		return
	}
	c.probe.opt.Buffer.Hold() // so that the life cannot end between the check and the move
	defer c.probe.opt.Buffer.Release()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.reached = state
	if m := c.machine; m != nil && c.records() && !c.kind.Is(m.State(), sm.Final) {
		// Raft can send to the peer or receive another response at the same instant.
		m.SetLane(c.probe.netLane(c.peer))
		m.MoveDue(state, due)
	}
}

// Done records how the call ended: with the peer's response, or with err.
func (c *Call) Done(resp any, err error) {
	if c == nil {
		return
	}
	p := c.probe
	p.mu.Lock()
	defer p.mu.Unlock()
	c.mu.Lock()
	m := c.machine
	c.err = err
	c.mu.Unlock()
	if p.stopped.Load() || c.outlives.Load() || (m != nil && c.kind.Is(m.State(), sm.Final)) {
		return
	}
	p.observeCommit()
	defer p.replicationAnswered(c, resp, err)
	m.SetLane(p.outLane(c.peer))
	if err != nil {
		delete(p.sent, c.peer)
		m.Fail(catalog.AppendRPCFailed, 0, err.Error())
		return
	}
	if reason, rejected := refusal(c.request, resp); rejected {
		m = c.born()
		m.AttrText(catalog.AttrReason, reason.String())
		m.Move(catalog.AppendRPCRejected)
		return
	}
	m.Move(catalog.AppendRPCDone)
}

// refusal reports whether resp refuses req, and why, as far as the sender can know.
func refusal(req, resp any) (reason catalog.Refusal, rejected bool) {
	switch r := resp.(type) {
	case *raft.AppendEntriesResponse:
		if r.Success {
			return catalog.Refusal{}, false
		}
		if q := req.(*raft.AppendEntriesRequest); r.Term > q.Term {
			return catalog.Refusal{Cause: catalog.RefuseNewerTerm, Term: r.Term}, true
		}
		return catalog.Refusal{Cause: catalog.RefuseLog, Last: r.LastLog}, true
	case *raft.RequestVoteResponse:
		return catalog.Refusal{Cause: catalog.RefuseVote, Term: r.Term}, !r.Granted
	case *raft.RequestPreVoteResponse:
		return catalog.Refusal{Cause: catalog.RefuseVote, Term: r.Term}, !r.Granted
	case *raft.InstallSnapshotResponse:
		return catalog.Refusal{Cause: catalog.RefuseNewerTerm, Term: r.Term}, !r.Success
	}
	return catalog.Refusal{}, false
}
