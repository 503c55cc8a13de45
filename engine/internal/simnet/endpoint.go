package simnet

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/engine/probe"
	"raftscope/internal/base/quantity"
	"raftscope/sm/catalog"
)

// Errors of calls.
var (
	// ErrTimeout: no response came in time.
	ErrTimeout = errors.New("rpc timeout")
	// ErrClosed: an earlier request on the same pipeline got no response, which closed its
	// connection.
	ErrClosed = errors.New(string(catalog.FailConnectionClosed))
)

func timedOut(after time.Duration) error { return fmt.Errorf("%w after %s", ErrTimeout, after) }

// DisconnectError is the error of a call that nobody takes, or whose receiver goes down.
type DisconnectError catalog.Disconnect

func (d DisconnectError) Error() string { return catalog.Disconnect(d).String() }

// Endpoint is one life of one node on the network. It implements raft.Transport,
// raft.WithPreVote and raft.WithClose.
type Endpoint struct {
	// Awake waits while the node's process is paused, and reports whether it had to. Set it before Open.
	Awake func() (waited bool)
	// Labels mark the goroutines that talk to a peer. They may be nil.
	Labels *peek.Labels

	net     *Network
	name    string
	address string
	probe   *probe.Probe
	dead    <-chan struct{}

	arrived  chan raft.RPC   // requests that wait for raft's main goroutine
	consumer <-chan raft.RPC // where that goroutine takes them
	stop     func()          // ends what is between the two

	mu        sync.Mutex
	heartbeat func(raft.RPC)
	requests  map[any]*probe.Request // that wait in arrived, by command
}

var (
	_ raft.Transport   = (*Endpoint)(nil)
	_ raft.WithPreVote = (*Endpoint)(nil)
	_ raft.WithClose   = (*Endpoint)(nil)
)

// Endpoint returns a new endpoint for the node called name. It receives nothing before
// Open. After dead is closed, its calls end the goroutines that make them.
func (n *Network) Endpoint(name string, p *probe.Probe, dead <-chan struct{}) *Endpoint {
	e := &Endpoint{
		Awake: func() bool { return false },

		net: n, name: name, address: n.Address(name), probe: p, dead: dead,
		arrived: make(chan raft.RPC), requests: map[any]*probe.Request{},
	}
	e.consumer, e.stop = p.Arrivals(e.arrived, e.request)
	return e
}

// request returns what the probe knows of a request that raft is about to get.
func (e *Endpoint) request(rpc raft.RPC) *probe.Request {
	e.mu.Lock()
	defer e.mu.Unlock()
	r := e.requests[rpc.Command]
	delete(e.requests, rpc.Command)
	return r
}

// Open lets requests in.
func (e *Endpoint) Open() {
	n := e.net
	n.mu.Lock()
	defer n.mu.Unlock()
	n.endpoints[e.name], n.listening[e.address] = e, e
}

// Close implements raft.WithClose. Requests are refused from now on.
func (e *Endpoint) Close() error {
	defer e.stop()
	n := e.net
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.endpoints[e.name] == e {
		delete(n.endpoints, e.name)
		delete(n.listening, e.address)
	}
	return nil
}

// seed makes raft's next random choices depend only on the run's seed.
func (e *Endpoint) seed(peer string) {
	e.net.opt.Chance.Seed(runtimeseed.Name(e.name, peer))
}

// Consumer implements raft.Transport. The channel has no buffer, so a send on it
// returns at the instant at which raft takes the request.
func (e *Endpoint) Consumer() <-chan raft.RPC { return e.consumer }

// LocalAddr implements raft.Transport.
func (e *Endpoint) LocalAddr() raft.ServerAddress { return raft.ServerAddress(e.address) }

// EncodePeer implements raft.Transport.
func (e *Endpoint) EncodePeer(_ raft.ServerID, addr raft.ServerAddress) []byte { return []byte(addr) }

// DecodePeer implements raft.Transport.
func (e *Endpoint) DecodePeer(b []byte) raft.ServerAddress { return raft.ServerAddress(b) }

// SetHeartbeatHandler implements raft.Transport.
//
// This is raft's last call before it starts its goroutines (api.go, NewRaft). The first snapshot timer needs a seed of its
// own. With the node's seed, it draws the same number as the first heartbeat timeout. Then both can fire at the same
// time, and their order depends on where earlier commands ended.
func (e *Endpoint) SetHeartbeatHandler(cb func(raft.RPC)) {
	defer e.seed("")
	e.mu.Lock()
	defer e.mu.Unlock()
	e.heartbeat = cb
}

// AppendEntries implements raft.Transport.
func (e *Endpoint) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	return e.call(e.route(id, to), &rpcMessage{request: req}, resp, e.net.opt.Timeout)
}

// RequestVote implements raft.Transport.
func (e *Endpoint) RequestVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	return e.call(e.route(id, to), &rpcMessage{request: req}, resp, e.net.opt.Timeout)
}

// RequestPreVote implements raft.WithPreVote.
func (e *Endpoint) RequestPreVote(id raft.ServerID, to raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	return e.call(e.route(id, to), &rpcMessage{request: req}, resp, e.net.opt.Timeout)
}

// TimeoutNow implements raft.Transport. It returns even if the node dies, because
// another goroutine of raft waits for its caller without a timeout (raft.go,
// leaderLoop).
func (e *Endpoint) TimeoutNow(id raft.ServerID, to raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	e.Labels.Set(string(id))
	ended := make(chan error, 1)
	go func() {
		err := raft.ErrTransportShutdown
		defer func() { ended <- err }()
		err = e.call(e.route(id, to), &rpcMessage{request: req}, resp, e.net.opt.Timeout)
	}()
	return <-ended
}

// deadlineMax keeps the deadline of a huge snapshot from overflowing.
const deadlineMax = 100_000 * time.Hour

// InstallSnapshot implements raft.Transport. The snapshot travels in one message with
// its request, unless the link has a rate: see snapshotStream. A large one has more time (net_transport.go, InstallSnapshot).
func (e *Endpoint) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	body, err := io.ReadAll(io.LimitReader(data, req.Size))
	if err != nil {
		return fmt.Errorf("read snapshot for %s: %w", to, err)
	}
	n, route := e.net, e.route(id, to)
	m := &rpcMessage{request: req, snapshot: body}
	m.connection, m.disconnect = context.WithCancelCause(context.Background())
	defer n.whenLinked(linkDirection{e.name, route.node}, func() { m.disconnect(io.EOF) })
	m.streamed = cmp.Or(n.opt.SnapshotSize, quantity.Size(len(body)))
	deadline := n.SnapshotDeadline(cmp.Or(n.opt.SnapshotSize, quantity.Size(req.Size)))
	m.patient = n.opt.SnapshotSize > 0 || n.Rate(e.name, route.node) > 0
	if m.patient && !n.opt.Retransmit && n.IsCut(e.name, route.node) {
		m.patient, deadline = false, n.opt.Timeout // no connection comes about, and the dial has the plain timeout (net_transport.go, getConn)
	}
	return e.call(route, m, resp, deadline)
}

// SnapshotDeadline returns how long the sender of a snapshot waits.
func (n *Network) SnapshotDeadline(size quantity.Size) time.Duration {
	scale := min(time.Duration(size/raft.DefaultTimeoutScale), deadlineMax/n.opt.Timeout)
	return n.opt.Timeout * max(1, scale)
}
