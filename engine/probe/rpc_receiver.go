package probe

import (
	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Request is an RPC as its receiver sees it. The transport calls its methods. A nil Request does
// nothing.
type Request struct {
	probe        *Probe
	from         string
	call         *Call // the sender's side, if the sender is in this process
	command      any
	fast         bool
	snapshot     bool
	machine      *sm.Machine // nil while the request is quiet
	begun        bool
	goroutine    int64 // that handles a heartbeat with a new term; otherwise zero
	storeErr     error
	loggedReason catalog.Rejection // why raft refused it, according to raft's log
	votedFor     string            // the vote that raft read from the disk for this request
	restored     *sm.Machine       // the restore that completed an InstallSnapshot
	members      *indexedConfig    // of the snapshot that it has restored
	ownMembers   bool              // raft has not adopted those
}

// Receive records that a request has arrived. call is the sender's side if the sender is in this
// process, otherwise nil. fast means that the request goes to raft's heartbeat handler.
func (p *Probe) Receive(from string, call *Call, command any, fast bool) *Request {
	if p == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	_, snapshot := command.(*raft.InstallSnapshotRequest)
	r := &Request{probe: p, from: from, call: call, command: command, fast: fast, snapshot: snapshot}
	if fast {
		call.tookFastPath()
	}
	if !p.quietRequest(r) {
		r.born()
	}
	return r
}

// Copy records that this is a second copy of a request.
func (r *Request) Copy() {
	if r == nil {
		return
	}
	r.probe.mu.Lock()
	defer r.probe.mu.Unlock()
	r.born().Attr(catalog.AttrCopy, 1)
}

func (p *Probe) quietRequest(r *Request) bool {
	if p.opt.ShowQuiet {
		return false
	}
	if r.call != nil {
		return r.call.current() == nil
	}
	a, ok := r.command.(*raft.AppendEntriesRequest)
	return ok && (IsHeartbeat(a) || (len(a.Entries) == 0 && a.LeaderCommitIndex <= p.committed))
}

// born returns the request's machine, and creates it if necessary. A quiet request can get its
// machine late, for example because it raises the term. probe.mu is held.
//
//raftscope:covers handlingKind
func (r *Request) born() *sm.Machine {
	if r.machine != nil {
		return r.machine
	}
	p := r.probe
	kind := catalog.Vote
	label := callLabel(r.command)
	switch c := r.command.(type) {
	case *raft.AppendEntriesRequest:
		kind = catalog.AppendFollower
	case *raft.RequestPreVoteRequest:
		label = catalog.Label{Form: catalog.LabelPreVote, Term: c.Term}.String()
	case *raft.RequestVoteRequest:
	case *raft.InstallSnapshotRequest:
		kind = catalog.Install
	default:
		return nil // a TimeoutNow is shown by the election that it starts
	}
	r.machine = p.opt.Buffer.BornOf(r.call.born(), catalog.ArrivesAs, kind, kind.Initial()[0], p.inLane(r.from), r.from+">"+p.opt.Node, label)
	requestAttrs(r.machine, r.command, p.sized)
	if r.fast {
		r.machine.Attr(catalog.AttrFast, 1)
	}
	if r.begun {
		r.process()
	}
	return r.machine
}

// move moves the machine of an append-follower. probe.mu is held.
func (r *Request) move(state sm.State) {
	if m := r.born(); m != nil && m.State() != state {
		m.Move(state)
	}
}

// Processing records that raft starts to handle the request: its main goroutine took it, or its
// heartbeat handler is about to be called on this goroutine.
func (r *Request) Processing() {
	if r == nil {
		return
	}
	p := r.probe
	p.lockAndObserve()
	defer p.mu.Unlock()
	r.begun = true
	p.noteTimeoutNow(r)
	switch a, ok := r.command.(*raft.AppendEntriesRequest); {
	case !r.fast:
		p.handling = r
	case ok && a.Term > p.term: // raft will write the new term on this goroutine
		r.goroutine = p.opt.Runtime.Goroutine()
		p.fast[r.goroutine] = r
	}
	r.process()
}

// Heartbeat passes a heartbeat to raft's handler and records the response. The handler sends its
// response before it returns.
func (r *Request) Heartbeat(rpc raft.RPC, handle func(raft.RPC)) {
	if r == nil {
		handle(rpc)
		return
	}
	back, answers := rpc.RespChan, make(chan raft.RPCResponse, 1)
	rpc.RespChan = answers
	r.Processing()
	defer func() { // also if a Device ends the goroutine
		select {
		case a := <-answers:
			r.Answered(a.Response, a.Error)
			back <- a
		default: // after a shutdown, raft does not answer heartbeats
			r.Answered(nil, raft.ErrRaftShutdown)
		}
	}()
	handle(rpc)
}

// process moves the machine to PROCESSING. From then on, it belongs to raft's main goroutine,
// unless it is a heartbeat.
func (r *Request) process() {
	if !r.fast {
		r.machine.SetLane(laneMain)
	}
	r.machine.Move(catalog.AppendFollowerProcessing)
}

// Answered records raft's response to the request.
func (r *Request) Answered(resp any, err error) {
	if r == nil {
		return
	}
	p := r.probe
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.fast, r.goroutine)
	if p.handling == r {
		p.handling = nil
	}
	if p.stopped.Load() {
		return
	}
	p.observeCommit()
	p.installed(r, resp)
	if !r.fast {
		defer func() { p.checkCachedLast(r.machine) }()
	}
	_, rejected := refusal(r.command, resp)
	if err == nil && !rejected {
		if p.acceptedAppend(r.command); r.machine == nil {
			return
		}
	}
	m := r.born()
	m.After(r.restored)
	switch {
	case m == nil:
	case err != nil:
		m.Fail(finalOf(m, "FAILED"), 0, err.Error())
	case rejected:
		m.AttrText(catalog.AttrReason, r.reason(resp).String())
		m.Move(finalOf(m, "REJECTED"))
	default:
		if m.Kind() == catalog.Vote && r.loggedReason != (catalog.Rejection{}) { // for a repeated request, raft does not compare the logs again
			m.AttrText(catalog.AttrReason, r.loggedReason.String())
		}
		p.showKept(r)
		m.Move(finalOf(m, "DONE"))
	}
}

// showKept shows which entries raft left on the disk, although the installed snapshot replaces them
// (Config.TrailingLogs). p.mu is held.
func (p *Probe) showKept(r *Request) {
	if !r.snapshot || p.first == 0 || p.first > p.covered.Index {
		return
	}
	last := p.first
	p.between(p.first, p.covered.Index, func(e *entry) { last = e.index })
	r.machine.AttrText(catalog.AttrKept, rangeSubject(p.bounds().First, last))
}

func finalOf(m *sm.Machine, name string) sm.State {
	s, _ := m.Kind().State(name)
	return s
}

// handledAppend returns the AppendEntries that raft's main goroutine is handling, or nil. p.mu is
// held.
func (p *Probe) handledAppend() *Request {
	if p.handling == nil {
		return nil
	}
	if _, ok := p.handling.command.(*raft.AppendEntriesRequest); !ok {
		return nil
	}
	return p.handling
}
