package record

import (
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/record/calls"
)

// heartbeatRequest is a request that raft handles on a goroutine of the transport, at the same time as others. A life reuses them.
type heartbeatRequest struct {
	pendingRequest
	inUse   bool
	term    uint64 // zero once it has made raft store that term
	sender  calls.ServerID
	answers chan raft.RPCResponse
}

// handleHeartbeat records a request that the transport gives to raft's heartbeat handler.
func (l *life) handleHeartbeat(rpc raft.RPC, handle func(raft.RPC)) {
	request, ok := requestOf(rpc.Command)
	if !ok || !l.on.Load() {
		handle(rpc)
		return
	}
	h := l.freeHeartbeat()
	h.sender = l.senderOf(rpc.Command, h.sender)
	l.lock()
	h.pendingRequest, h.term = l.beginRequest(request), request.Term
	addRoutine(l, calls.Receive{Op: h.op, From: h.sender, Request: request, Fast: true})
	l.unlock()

	back := rpc.RespChan
	rpc.RespChan = h.answers
	handle(rpc)
	select {
	case response := <-h.answers:
		l.endHeartbeat(h, l.answerOf(response.Response, response.Error))
		back <- response
	default: // after a shutdown, raft does not respond (raft.go, processHeartbeat)
		l.endHeartbeat(h, l.answerOf(nil, raft.ErrRaftShutdown))
	}
}

func (l *life) freeHeartbeat() *heartbeatRequest {
	l.mu.Lock()
	defer l.mu.Unlock()
	i := slices.IndexFunc(l.heartbeats, func(h *heartbeatRequest) bool { return !h.inUse })
	if i < 0 {
		i, l.heartbeats = len(l.heartbeats), append(l.heartbeats, &heartbeatRequest{answers: make(chan raft.RPCResponse, 1)})
	}
	l.heartbeats[i].inUse = true
	return l.heartbeats[i]
}

func (l *life) endHeartbeat(h *heartbeatRequest, answer calls.Answer) {
	l.lock()
	defer l.unlock()
	l.endRequest(h.pendingRequest, answer)
	h.pendingRequest, h.inUse = pendingRequest{}, false
}

// heartbeatOf returns the heartbeat that makes raft store a term, or zero. Raft stores the heartbeat's own term (raft.go,
// appendEntries). Two heartbeats with the same term come from the same leader, so it does not matter which one it is.
func (l *life) heartbeatOf(term uint64) calls.Op {
	for _, h := range l.heartbeats {
		if l.beganInStretch(h.op) && h.term == term {
			h.term = 0
			return h.op
		}
	}
	return 0
}
