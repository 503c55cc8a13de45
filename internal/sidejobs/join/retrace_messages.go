package join

import (
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/engine/record/calls"
	"raftscope/sm"
)

// pendingMessages is the unanswered requests from and to a life.
type pendingMessages struct {
	sent     map[calls.Op]*sentRequest
	failed   []calls.Op // the newest of those in sent that have failed; they can still arrive
	received map[calls.Op]*receivedRequest
	carried  int // entries in all of them
}

// carriedMax is how many entries the open messages of a life can have. Each needs about 120 bytes.
const carriedMax = 1 << 20

// admit reports whether there is room for another message, and counts its entries if so.
func (m *pendingMessages) admit(op calls.Op, r calls.Request) (entries int, ok bool) {
	entries = min(r.Entries, retracedEntriesMax)
	if len(m.sent)+len(m.received) >= openCallsMax || m.carried+entries > carriedMax || m.sent[op] != nil || m.received[op] != nil {
		return 0, false
	}
	m.carried += entries
	return entries, true
}

func (m *pendingMessages) forgetSent(op calls.Op) {
	m.carried -= m.sent[op].entries
	delete(m.sent, op)
}

func newPendingMessages() pendingMessages {
	return pendingMessages{sent: map[calls.Op]*sentRequest{}, received: map[calls.Op]*receivedRequest{}}
}

// failedMax is how many failed requests can still be linked to their arrival.
const failedMax = 256

type sentRequest struct {
	call    *probe.Call
	rpc     calls.RPC
	at      sm.Time
	entries int

	arrived, answered, ended bool
}

type receivedRequest struct {
	request *probe.Request
	rpc     calls.RPC
	sender  *sentRequest // nil if unknown
	entries int
	taken   bool
}

func (l *retracedLife) send(c calls.Send) {
	if entries, ok := l.messages.admit(c.Op, c.Request); ok {
		call := l.probe.Send(l.run.name(c.To), l.request(c.Request), 0, c.Pipelined)
		l.messages.sent[c.Op] = &sentRequest{call: call, rpc: c.Request.RPC, at: l.run.clock.now, entries: entries}
	}
}

func (l *retracedLife) receive(c calls.Receive, from Sender) {
	entries, ok := l.messages.admit(c.Op, c.Request)
	if !ok {
		return
	}
	r := &receivedRequest{rpc: c.Request.RPC, entries: entries}
	var call *probe.Call
	if peer := l.run.lifeOf(from.Stretch); peer != nil {
		if s := peer.messages.sent[from.Op]; s != nil && !s.arrived {
			r.sender, call, s.arrived = s, s.call, true
			call.Delivered()
		}
	}
	r.request = l.probe.Receive(l.run.name(c.From), call, l.request(c.Request), c.Fast)
	l.messages.received[c.Op] = r
	if c.Fast {
		l.run.clock.heartbeat = c.Op
		r.process()
		l.run.clock.heartbeat = 0
	}
}

// process records that raft has taken the request. r may be nil.
func (r *receivedRequest) process() {
	if r != nil && !r.taken {
		r.taken = true
		r.request.Processing()
	}
}

func (l *retracedLife) answer(c calls.Answer) {
	if r := l.messages.received[c.Op]; r != nil {
		delete(l.messages.received, c.Op)
		l.messages.carried -= r.entries
		r.answer(c)
	} else if s := l.messages.sent[c.Op]; s != nil && !s.ended {
		l.endSent(s, c)
	}
}

func (r *receivedRequest) answer(c calls.Answer) {
	if c.Err != "" {
		r.request.Answered(nil, errorOf(c.Err))
		return
	}
	r.process()
	r.request.Answered(response(r.rpc, c.Response), nil)
	if s := r.sender; s != nil && !s.answered {
		s.answered = true
		s.call.Answered()
	}
}

// endSent ends a request. Heartbeats and empty requests only get a machine if they fail or are slow.
func (l *retracedLife) endSent(s *sentRequest, c calls.Answer) {
	s.ended = true
	err := errorOf(c.Err)
	slow := time.Duration(l.run.clock.now-s.at) > l.stretch.Head.Server.HeartbeatTimeout/10 // the next heartbeat is due
	if slow || err != nil && err != raft.ErrPipelineShutdown {
		s.call.Show()
	}
	if err == nil {
		if s.arrived && !s.answered { // the receiver's recording ended in between
			s.answered = true
			s.call.Answered()
		}
		s.call.Done(response(s.rpc, c.Response), nil)
		l.messages.forgetSent(c.Op)
		return
	}
	s.call.Done(nil, err)
	m := &l.messages
	if m.failed = append(m.failed, c.Op); len(m.failed) > failedMax {
		m.forgetSent(m.failed[0])
		m.failed = m.failed[1:]
	}
}

// retracedEntriesMax is the largest MaxAppendEntries that raft accepts (config.go, ValidateConfig).
const retracedEntriesMax = 1024

// request returns a request as raft had it, as far as the probe looks at it.
func (l *retracedLife) request(q calls.Request) any {
	at := q.Position
	switch q.RPC {
	case calls.RequestVote:
		return &raft.RequestVoteRequest{Term: q.Term, LastLogIndex: at.Index, LastLogTerm: at.Term, LeadershipTransfer: q.Transfer}
	case calls.RequestPreVote:
		return &raft.RequestPreVoteRequest{Term: q.Term, LastLogIndex: at.Index, LastLogTerm: at.Term}
	case calls.InstallSnapshot:
		return &raft.InstallSnapshotRequest{Term: q.Term, LastLogIndex: at.Index, LastLogTerm: at.Term, Size: q.Size}
	case calls.TimeoutNow:
		return &raft.TimeoutNowRequest{}
	}
	logs := make([]raft.Log, min(q.Entries, retracedEntriesMax))
	req := &raft.AppendEntriesRequest{Addr: []byte{0}, // a heartbeat has some address
		Term: q.Term, PrevLogEntry: at.Index, PrevLogTerm: at.Term, LeaderCommitIndex: q.Commit, Entries: make([]*raft.Log, len(logs))}
	for i := range logs {
		logs[i].Index = at.Index + 1 + uint64(i)
		logs[i].Term, _ = l.probe.Logged(logs[i].Index) // only the sender needs it, and sends from its own log
		req.Entries[i] = &logs[i]
	}
	return req
}

func response(rpc calls.RPC, a calls.Response) any {
	switch rpc {
	case calls.RequestVote:
		return &raft.RequestVoteResponse{Term: a.Term, Granted: a.Success}
	case calls.RequestPreVote:
		return &raft.RequestPreVoteResponse{Term: a.Term, Granted: a.Success}
	case calls.InstallSnapshot:
		return &raft.InstallSnapshotResponse{Term: a.Term, Success: a.Success}
	case calls.TimeoutNow:
		return &raft.TimeoutNowResponse{}
	}
	return &raft.AppendEntriesResponse{Term: a.Term, Success: a.Success, LastLog: a.LastIndex, NoRetryBackoff: a.NoBackoff}
}
