package probe

import (
	"io"

	"github.com/hashicorp/raft"
)

// Transport wraps inner. The result implements raft.WithPreVote and raft.WithClose only if inner
// does. Options.Node and Options.Peers must be server IDs. A nil probe returns inner.
//
// A goroutine passes requests to raft, until you call stop or close t. Each open pipeline has one
// more. Wrap only one transport per probe, and connect other transports to inner.
//
// Deprecated: Use package engine/record, which also links a message to what its receiver does.
func (p *Probe) Transport(inner raft.Transport) (t raft.Transport, stop func()) {
	if p == nil {
		return inner, func() {}
	}
	base := &transport{Transport: inner, probe: p}
	out, end := p.Arrivals(inner.Consumer(), func(rpc raft.RPC) *Request { return base.receive(rpc, false) })
	base.out = out
	stop = func() {
		end()
		p.arrivals.Load().Wait()
	}
	preVoter, hasPreVote := inner.(raft.WithPreVote)
	closer, hasClose := inner.(raft.WithClose)
	v, c := withPreVote{p, preVoter}, withClose{stop, closer}
	switch {
	case hasPreVote && hasClose:
		return struct {
			*transport
			withPreVote
			withClose
		}{base, v, c}, stop
	case hasPreVote:
		return struct {
			*transport
			withPreVote
		}{base, v}, stop
	case hasClose:
		return struct {
			*transport
			withClose
		}{base, c}, stop
	}
	return base, stop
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
	inner, err := t.Transport.AppendEntriesPipeline(id, to)
	if err != nil {
		return nil, err
	}
	return newPipeline(t.probe, string(id), inner), nil
}

// SetHeartbeatHandler implements raft.Transport. Some transports never use the handler, for example
// raft's InmemTransport.
func (t *transport) SetHeartbeatHandler(handle func(raft.RPC)) {
	if handle == nil {
		t.Transport.SetHeartbeatHandler(nil)
		return
	}
	t.Transport.SetHeartbeatHandler(func(rpc raft.RPC) { t.receive(rpc, true).Heartbeat(rpc, handle) })
}

func (t *transport) receive(rpc raft.RPC, fast bool) *Request {
	return t.probe.Receive(t.sender(rpc.Command), nil, rpc.Command, fast)
}

// sender returns the server ID of a request's sender. An old raft only sends its address, and an
// even older one puts that outside the header.
func (t *transport) sender(command any) string {
	var header raft.RPCHeader
	if h, ok := command.(raft.WithRPCHeader); ok {
		header = h.GetRPCHeader()
	}
	if len(header.ID) > 0 {
		return string(header.ID)
	}
	address := header.Addr
	if len(address) == 0 {
		switch c := command.(type) {
		case *raft.AppendEntriesRequest:
			//lint:ignore SA1019 raft still reads it (raft.go, appendEntries)
			address = c.Leader
		case *raft.RequestVoteRequest:
			//lint:ignore SA1019 raft still reads it (raft.go, requestVote)
			address = c.Candidate
		}
	}
	return string(t.DecodePeer(address))
}

type withPreVote struct {
	probe *Probe
	inner raft.WithPreVote
}

// RequestPreVote implements raft.WithPreVote.
func (t withPreVote) RequestPreVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	call := t.probe.Send(string(id), req, 0, false)
	err := t.inner.RequestPreVote(id, to, req, resp)
	call.Done(resp, err)
	return err
}

type withClose struct {
	stop  func()
	inner raft.WithClose
}

// Close implements raft.WithClose. Raft calls it after its goroutines have ended.
func (t withClose) Close() error {
	t.stop()
	return t.inner.Close()
}
