package record

import (
	"io"

	"github.com/hashicorp/raft"

	"raftscope/internal/servers/calls"
)

// transport records the requests that raft sends.
type transport struct {
	raft.Transport
	life *life
}

type preVoter struct {
	life  *life
	inner raft.WithPreVote
}

type closer struct {
	life  *life
	inner raft.WithClose
}

// wrapTransport keeps the two optional interfaces that raft looks for (api.go, NewRaft; future.go, shutdownFuture).
func (l *life) wrapTransport() raft.Transport {
	t := &transport{l.trans, l}
	v, canPreVote := l.trans.(raft.WithPreVote)
	c, canClose := l.trans.(raft.WithClose)
	switch {
	case canPreVote && canClose:
		return struct {
			*transport
			preVoter
			closer
		}{t, preVoter{l, v}, closer{l, c}}
	case canPreVote:
		return struct {
			*transport
			preVoter
		}{t, preVoter{l, v}}
	case canClose:
		return struct {
			*transport
			closer
		}{t, closer{l, c}}
	}
	return t
}

// Consumer implements raft.Transport.
func (t *transport) Consumer() <-chan raft.RPC { return t.life.arrivals.Consumer() }

// SetHeartbeatHandler implements raft.Transport. It is the last thing that NewRaft calls before it starts its goroutines.
func (t *transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	t.life.scanning.Store(false)
	if handle == nil {
		t.Transport.SetHeartbeatHandler(nil)
		return
	}
	t.Transport.SetHeartbeatHandler(func(rpc raft.RPC) { t.life.handleHeartbeat(rpc, handle) })
}

// AppendEntries implements raft.Transport.
func (t *transport) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	x := t.life.send(id, req, false)
	return t.life.answered(x, resp, t.Transport.AppendEntries(id, to, req, resp))
}

// RequestVote implements raft.Transport.
func (t *transport) RequestVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	x := t.life.send(id, req, false)
	return t.life.answered(x, resp, t.Transport.RequestVote(id, to, req, resp))
}

// RequestPreVote implements raft.WithPreVote.
func (t preVoter) RequestPreVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	x := t.life.send(id, req, false)
	return t.life.answered(x, resp, t.inner.RequestPreVote(id, to, req, resp))
}

// InstallSnapshot implements raft.Transport.
func (t *transport) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	x := t.life.send(id, req, false)
	return t.life.answered(x, resp, t.Transport.InstallSnapshot(id, to, req, resp, data))
}

// TimeoutNow implements raft.Transport.
func (t *transport) TimeoutNow(id raft.ServerID, to raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	x := t.life.send(id, req, false)
	return t.life.answered(x, resp, t.Transport.TimeoutNow(id, to, req, resp))
}

// Close implements raft.WithClose. Raft calls it when all its goroutines have ended.
func (t closer) Close() error {
	if t.life.stopping.Load() {
		t.life.arrivals.Wait() // it may still have to pass on raft's last response
	}
	t.life.flush()
	return t.inner.Close()
}

// exchange is a request that waits for its answer. It is zero if the life was off when it began.
type exchange struct {
	op      calls.Op
	wanted  bool // by sampling
	routine bool // an AppendEntries without entries
}

// send records a request before the transport gets it.
func (l *life) send(to raft.ServerID, command any, pipelined bool) exchange {
	if !l.on.Load() {
		return exchange{}
	}
	request, _ := requestOf(command)
	l.lock()
	defer l.unlock()
	x := l.beginRequest(request)
	addRoutine(l, calls.Send{Op: x.op, To: calls.ServerID(to), Request: request, Pipelined: pipelined})
	return x
}

// answered records the end of a request that was sent. It returns err.
func (l *life) answered(x exchange, response any, err error) error {
	if x.op != 0 || x.wanted {
		answer := answerOf(response, err)
		l.lock()
		defer l.unlock()
		l.endRequest(x, answer)
	}
	return err
}

func (l *life) endRequest(x exchange, answer calls.Answer) {
	if x.wanted {
		l.inFlight--
	}
	if l.has(x.op) {
		l.unfinished--
		answer.Op = x.op
		addRoutine(l, answer)
		l.urgent = l.urgent || !x.routine || !answer.Response.Success
	}
}
