package probe

import (
	"io"

	"github.com/hashicorp/raft"
)

// Transport connects a probe to a transport, as engine/simnet does for the simulated network. It has no pipelines.
func (p *Probe) Transport(inner raft.Transport) (t raft.Transport, stop func()) {
	out, end := p.Arrivals(inner.Consumer(), func(rpc raft.RPC) *Request { return p.Receive(sender(rpc), nil, rpc.Command, false) })
	return &transport{inner, p, out}, func() {
		end()
		p.arrivals.Load().Wait()
	}
}

// transport records requests in both directions.
type transport struct {
	raft.Transport
	probe *Probe
	out   <-chan raft.RPC
}

// Consumer implements raft.Transport.
func (t *transport) Consumer() <-chan raft.RPC { return t.out }

// AppendEntries implements raft.Transport.
func (t *transport) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	call := t.probe.Send(string(id), req, 0, false)
	err := t.Transport.AppendEntries(id, to, req, resp)
	call.Done(resp, err)
	return err
}

// RequestVote implements raft.Transport.
func (t *transport) RequestVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	call := t.probe.Send(string(id), req, 0, false)
	err := t.Transport.RequestVote(id, to, req, resp)
	call.Done(resp, err)
	return err
}

// InstallSnapshot implements raft.Transport.
func (t *transport) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	call := t.probe.Send(string(id), req, 0, false)
	err := t.Transport.InstallSnapshot(id, to, req, resp, data)
	call.Done(resp, err)
	return err
}

// TimeoutNow implements raft.Transport.
func (t *transport) TimeoutNow(id raft.ServerID, to raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	call := t.probe.Send(string(id), req, 0, false)
	err := t.Transport.TimeoutNow(id, to, req, resp)
	call.Done(resp, err)
	return err
}

// AppendEntriesPipeline implements raft.Transport.
func (t *transport) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

// SetHeartbeatHandler implements raft.Transport. Some transports never use the handler, for example
// raft's InmemTransport.
func (t *transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	if handle == nil {
		t.Transport.SetHeartbeatHandler(nil)
		return
	}
	t.Transport.SetHeartbeatHandler(func(rpc raft.RPC) {
		t.probe.Receive(sender(rpc), nil, rpc.Command, true).Heartbeat(rpc, handle)
	})
}

// RequestPreVote implements raft.WithPreVote.
func (t *transport) RequestPreVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	call := t.probe.Send(string(id), req, 0, false)
	err := t.Transport.(raft.WithPreVote).RequestPreVote(id, to, req, resp)
	call.Done(resp, err)
	return err
}

func sender(rpc raft.RPC) string { return string(rpc.Command.(raft.WithRPCHeader).GetRPCHeader().ID) }
