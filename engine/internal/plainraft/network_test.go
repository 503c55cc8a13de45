package plainraft

import (
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// message is a request on its way to a node, or the answer on its way back.
type message struct {
	caller, callee raft.ServerID
	request        any
	answer         any // nil while the request is on its way
}

func (m message) involves(n *node) bool { return m.caller == n.id || m.callee == n.id }

func (m message) isHeartbeat() bool {
	r, ok := m.request.(*raft.AppendEntriesRequest)
	return ok && r.PrevLogEntry == 0 && len(r.Entries) == 0 && r.LeaderCommitIndex == 0
}

// filter reports whether a message arrives. It can block to delay the message.
type filter func(message) bool

func everything(message) bool { return true }

func isolate(n *node) filter { return func(m message) bool { return !m.involves(n) } }

// network connects nodes over TCP. It can lose and delay messages, but never changes one.
type network struct {
	ports  sync.Map // the TCP address of each raft.ServerID
	filter atomic.Pointer[filter]

	virtual bool     // use pipes instead of TCP
	pipes   sync.Map // the *pipes at each raft.ServerAddress
}

// deliver replaces the filter.
func (n *network) deliver(f filter) { n.filter.Store(&f) }

func (n *network) arrives(m message) bool {
	f := n.filter.Load()
	return f == nil || (*f)(m)
}

// ServerAddr implements raft.ServerAddressProvider, so that a node can restart on another port.
func (n *network) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	if port, ok := n.ports.Load(id); ok {
		return port.(raft.ServerAddress), nil
	}
	return "", errLost
}

func (n *network) listen(id raft.ServerID) (*transport, error) {
	config := &raft.NetworkTransportConfig{
		ServerAddressProvider: n,
		MaxPool:               2,
		MaxRPCsInFlight:       1, // no pipeline, so that all entries pass AppendEntries below
		Timeout:               time.Minute,
		Logger:                hclog.NewNullLogger(),
	}
	if n.virtual {
		config.Stream, config.ServerAddressProvider = n.listenInMemory(id), nil
		return &transport{raft.NewNetworkTransportWithConfig(config), n, id}, nil
	}
	tcp, err := raft.NewTCPTransportWithConfig("127.0.0.1:0", nil, config)
	if err != nil {
		return nil, err
	}
	n.ports.Store(id, tcp.LocalAddr())
	return &transport{tcp, n, id}, nil
}

// transport passes each request and each answer through the network's filter.
type transport struct {
	*raft.NetworkTransport
	network *network
	id      raft.ServerID
}

var errLost = errors.New("the message was lost")

func call[Q, A any](t *transport, send func(raft.ServerID, raft.ServerAddress, *Q, *A) error, to raft.ServerID, request *Q, answer *A) error {
	if !t.network.arrives(message{t.id, to, request, nil}) {
		return errLost
	}
	if err := send(to, raft.ServerAddress(to), request, answer); err != nil {
		return err
	}
	if !t.network.arrives(message{t.id, to, request, answer}) {
		return errLost
	}
	return nil
}

func (t *transport) AppendEntries(to raft.ServerID, _ raft.ServerAddress, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	return call(t, t.NetworkTransport.AppendEntries, to, q, a)
}

func (t *transport) RequestVote(to raft.ServerID, _ raft.ServerAddress, q *raft.RequestVoteRequest, a *raft.RequestVoteResponse) error {
	return call(t, t.NetworkTransport.RequestVote, to, q, a)
}

func (t *transport) RequestPreVote(to raft.ServerID, _ raft.ServerAddress, q *raft.RequestPreVoteRequest, a *raft.RequestPreVoteResponse) error {
	return call(t, t.NetworkTransport.RequestPreVote, to, q, a)
}

func (t *transport) TimeoutNow(to raft.ServerID, _ raft.ServerAddress, q *raft.TimeoutNowRequest, a *raft.TimeoutNowResponse) error {
	return call(t, t.NetworkTransport.TimeoutNow, to, q, a)
}

func (t *transport) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse, data io.Reader) error {
	return call(t, func(to raft.ServerID, at raft.ServerAddress, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse) error {
		return t.NetworkTransport.InstallSnapshot(to, at, q, a, data)
	}, to, q, a)
}
