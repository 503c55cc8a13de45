package record

import (
	"io"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
)

// guardedTransport records the panics of the application's transport. It has all optional methods, and package tap hides those
// that the application's lacks.
type guardedTransport struct {
	raft.Transport
	life *life
}

// AppendEntries implements raft.Transport.
func (t *guardedTransport) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest,
	resp *raft.AppendEntriesResponse,
) (err error) {
	t.life.guard("Transport.AppendEntries", func() { err = t.Transport.AppendEntries(id, to, req, resp) })
	return err
}

// RequestVote implements raft.Transport.
func (t *guardedTransport) RequestVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestVoteRequest,
	resp *raft.RequestVoteResponse,
) (err error) {
	t.life.guard("Transport.RequestVote", func() { err = t.Transport.RequestVote(id, to, req, resp) })
	return err
}

// InstallSnapshot implements raft.Transport.
func (t *guardedTransport) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, req *raft.InstallSnapshotRequest,
	resp *raft.InstallSnapshotResponse, data io.Reader,
) (err error) {
	t.life.guard("Transport.InstallSnapshot", func() { err = t.Transport.InstallSnapshot(id, to, req, resp, data) })
	return err
}

// TimeoutNow implements raft.Transport.
func (t *guardedTransport) TimeoutNow(id raft.ServerID, to raft.ServerAddress, req *raft.TimeoutNowRequest,
	resp *raft.TimeoutNowResponse,
) (err error) {
	t.life.guard("Transport.TimeoutNow", func() { err = t.Transport.TimeoutNow(id, to, req, resp) })
	return err
}

// RequestPreVote implements raft.WithPreVote.
func (t *guardedTransport) RequestPreVote(id raft.ServerID, to raft.ServerAddress, req *tap.RequestPreVoteRequest,
	resp *tap.RequestPreVoteResponse,
) (err error) {
	t.life.guard("Transport.RequestPreVote", func() { err = t.Transport.(tap.WithPreVote).RequestPreVote(id, to, req, resp) })
	return err
}

// Close implements raft.WithClose.
func (t *guardedTransport) Close() (err error) {
	t.life.guard("Transport.Close", func() { err = t.Transport.(raft.WithClose).Close() })
	return err
}

// EncodePeer implements raft.Transport.
func (t *guardedTransport) EncodePeer(id raft.ServerID, address raft.ServerAddress) (peer []byte) {
	t.life.guard("Transport.EncodePeer", func() { peer = t.Transport.EncodePeer(id, address) })
	return peer
}

// DecodePeer implements raft.Transport.
func (t *guardedTransport) DecodePeer(peer []byte) (address raft.ServerAddress) {
	t.life.guard("Transport.DecodePeer", func() { address = t.Transport.DecodePeer(peer) })
	return address
}

// AppendEntriesPipeline implements raft.Transport.
func (t *guardedTransport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (p raft.AppendPipeline, err error) {
	t.life.guard("Transport.AppendEntriesPipeline", func() { p, err = t.Transport.AppendEntriesPipeline(id, to) })
	if err != nil {
		return p, err
	}
	return &guardedPipeline{p, t.life}, nil
}

type guardedPipeline struct {
	raft.AppendPipeline
	life *life
}

// AppendEntries implements raft.AppendPipeline.
func (p *guardedPipeline) AppendEntries(req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (f raft.AppendFuture, err error) {
	p.life.guard("AppendPipeline.AppendEntries", func() { f, err = p.AppendPipeline.AppendEntries(req, resp) })
	return f, err
}

// Close implements raft.AppendPipeline.
func (p *guardedPipeline) Close() (err error) {
	p.life.guard("AppendPipeline.Close", func() { err = p.AppendPipeline.Close() })
	return err
}
