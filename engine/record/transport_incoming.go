package record

import (
	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
)

// incomingRequest is the request that is offered to raft's main goroutine, or that it handles. There is only one at a time, see
// tap.Arrivals. So while raft is busy, the next request counts as received only when raft has answered.
type incomingRequest struct {
	life *life
	pendingRequest
	pending bool      // raft has not taken it, as far as the life knows
	raises  bool      // if the commit index rises while it is pending, raft has taken it
	last    *raft.Log // the last of its entries

	// Only the goroutine of the Arrivals uses these.
	sender calls.ServerID // of the last request
	unseen bool           // the last request passed while the life was off, so raft may still handle it
}

// received records a request for the main goroutine. It returns nil if the life does not follow it.
func (l *life) received(rpc raft.RPC) tap.Request {
	in := &l.incoming
	request, ok := requestOf(rpc.Command)
	if !ok || !l.on.Load() {
		in.unseen = true
		return nil
	}
	in.sender = l.senderOf(rpc.Command, in.sender)
	l.lock()
	defer l.unlock()
	if request.Entries > 0 {
		in.last = rpc.Command.(*raft.AppendEntriesRequest).Entries[request.Entries-1]
		l.sample(request.Position.Index+1, request.Position.Index+uint64(request.Entries))
	}
	in.pendingRequest, in.pending, in.raises, in.unseen = l.beginRequest(request), true, request.Commit > 0 && !in.unseen, false
	l.busy.Store(true)
	addRoutine(l, calls.Receive{Op: in.op, From: in.sender, Request: request})
	return in
}

// Processing implements tap.Request.
func (in *incomingRequest) Processing() {
	in.life.lock()
	defer in.life.unlock()
	in.taken()
}

// Answered implements tap.Request.
func (in *incomingRequest) Answered(response any, err error) {
	l, answer := in.life, in.life.answerOf(response, err)
	l.lock()
	defer l.unlock()
	l.endRequest(in.pendingRequest, answer)
	in.pendingRequest, in.pending, in.last = pendingRequest{}, false, nil
	l.busy.Store(false)
}

func (in *incomingRequest) taken() {
	if in.pending && in.life.beganInStretch(in.op) {
		addRoutine(in.life, calls.Take{Op: in.op})
	}
	in.pending = false
}

// commits is called before a higher commit index is recorded, on any goroutine. Only a leader commits without a request.
func (in *incomingRequest) commits() {
	if in.raises && in.life.state.Role != calls.Leader {
		in.taken()
	}
}

// settle waits until the Take or the Answer of the incoming request is recorded, if raft has done that. Call it before lock in each
// callback that can run on raft's main goroutine.
func (l *life) settle() {
	if l.busy.Load() {
		l.arrivals.Settle()
	}
}

// lockFor is settle and lock before entries are stored. A follower does not need to wait: it stores the end of the request's own
// entries (raft.go, appendEntries), which proves that it has taken the request.
func (l *life) lockFor(last *raft.Log) {
	if l.busy.Load() {
		l.lock()
		if l.incoming.last == last {
			l.incoming.taken()
			return
		}
		l.unlock()
		l.arrivals.Settle()
	}
	l.lock()
}

// senderOf returns the ID of the server that sent a request, or its address if its raft is too old to send an ID. It does not
// allocate if that is likely.
func (l *life) senderOf(command any, likely calls.ServerID) calls.ServerID {
	header := command.(raft.WithRPCHeader).GetRPCHeader()
	switch {
	case len(header.ID) == 0:
	case string(header.ID) == string(likely):
		return likely
	default:
		return calls.ServerID(header.ID)
	}
	address := header.Addr
	if len(address) == 0 {
		address = oldAddress(command)
	}
	if len(address) == 0 {
		return ""
	}
	return calls.ServerID(l.trans.DecodePeer(address))
}

// oldAddress returns the sender's address from where it was before the header had one.
func oldAddress(command any) []byte {
	switch c := command.(type) {
	case *raft.AppendEntriesRequest:
		//lint:ignore SA1019 raft still reads it (raft.go, appendEntries)
		return c.Leader
	case *raft.RequestVoteRequest:
		//lint:ignore SA1019 raft still reads it (raft.go, requestVote)
		return c.Candidate
	case *raft.InstallSnapshotRequest:
		return c.Leader
	}
	return nil
}
