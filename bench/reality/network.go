package main

import (
	"errors"
	"fmt"
	"net"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/quantity"
	"raftscope/replay/grammar"
)

// network is a TCP proxy between the real nodes. Raft's own transport dials a
// listener of the proxy for each node that it wants to reach. The proxy passes on
// all bytes after a latency, in order, and no faster than the bandwidth.
type network struct {
	latency grammar.DelayRange
	links   map[direction]*link

	mu    sync.Mutex
	addrs map[string]string // where each node listens
	conns []net.Conn
}

type direction struct{ from, to string }

// link is one direction between two nodes. A node also has a link to itself, because
// raft's transport asks for its own address too.
type link struct {
	listener net.Listener // for connections that begin in this direction
	wire     pace         // of all bytes in this direction, whichever node has dialed

	// The network's lock guards what follows.
	isCut bool
	cuts  int // so far
}

func newNetwork(nodes []string, latency grammar.DelayRange, bandwidth quantity.Rate) (*network, error) {
	n := &network{latency: latency, addrs: map[string]string{}, links: map[direction]*link{}}
	for _, from := range nodes {
		for _, to := range nodes {
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				return nil, errors.Join(fmt.Errorf("listen for connections %s>%s: %w", from, to, err), n.close())
			}
			n.links[direction{from, to}] = &link{listener: l, wire: pace{rate: bandwidth}}
		}
	}
	for d, l := range n.links {
		go n.accept(d, l.listener)
	}
	return n, nil
}

// moved tells where a node listens from now on.
func (n *network) moved(node, addr string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.addrs[node] = addr
}

func (n *network) addr(node string) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.addrs[node]
}

// seenFrom returns the addresses that a node dials to reach the others.
func (n *network) seenFrom(node string) raft.ServerAddressProvider { return neighbors{n, node} }

type neighbors struct {
	net  *network
	node string
}

// ServerAddr implements raft.ServerAddressProvider.
func (s neighbors) ServerAddr(id raft.ServerID) (raft.ServerAddress, error) {
	return raft.ServerAddress(s.net.links[direction{s.node, string(id)}].listener.Addr().String()), nil
}

// cut stops all bytes between two sides, also those that are already on their way.
func (n *network) cut(left, right []string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, a := range left {
		for _, b := range right {
			for _, l := range []*link{n.links[direction{a, b}], n.links[direction{b, a}]} {
				l.isCut = true
				l.cuts++
			}
		}
	}
}

// heal undoes all cuts.
func (n *network) heal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, l := range n.links {
		l.isCut = false
	}
}

// cuts returns how often a direction was cut so far, and whether it is now.
func (n *network) cuts(d direction) (times int, now bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.links[d].cuts, n.links[d].isCut
}

// travel waits until some bytes arrive. They are lost, and it returns false, if the
// direction is cut by then or was cut since they left.
func (n *network) travel(d direction, arrives time.Time, cuts int) bool {
	time.Sleep(time.Until(arrives))
	after, isCut := n.cuts(d)
	return after == cuts && !isCut
}

// keep has close end a connection.
func (n *network) keep(c net.Conn) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.conns = append(n.conns, c)
}

// accept serves the connections that one node opens to another.
func (n *network) accept(d direction, l net.Listener) {
	for {
		near, err := l.Accept()
		if err != nil {
			return // closed
		}
		n.keep(near)
		go n.connect(d, near)
	}
}

// connect connects a connection to the node that it is for. This takes a round trip.
func (n *network) connect(d direction, near net.Conn) {
	cuts, _ := n.cuts(d)
	if !n.travel(d, time.Now().Add(draw(n.latency)+draw(n.latency)), cuts) {
		return // raft will time out
	}
	far, err := net.Dial("tcp", n.addr(d.to))
	if err != nil {
		near.Close() // the node is down
		return
	}
	n.keep(far)
	go n.carry(d, near, far)
	n.carry(direction{d.to, d.from}, far, near)
}

// chunk is some bytes on their way.
type chunk struct {
	bytes   []byte
	arrives time.Time
	cuts    int // of the direction when they left
}

// carry passes on one direction of a connection. After a loss, nothing that follows
// arrives, not even the connection's end: TCP would send the lost bytes again, but
// raft times out before that.
func (n *network) carry(d direction, in, out net.Conn) {
	const room = 1024 // chunks on their way
	wire, most := &n.links[d].wire, 64<<10
	if wire.rate != 0 {
		// Connections take turns in small chunks. The proxy's receive buffer is in front of the bottleneck, where a real link has
		// none, and the kernel would let it grow to many megabytes.
		most = 8 << 10
		in.(*net.TCPConn).SetReadBuffer(128 << 10) // if that fails, the connection is closed, which Read reports
	}
	way := make(chan chunk, room)
	go func() {
		defer close(way)
		for {
			b := make([]byte, most)
			k, err := in.Read(b)
			cuts, _ := n.cuts(d)
			way <- chunk{b[:k], wire.pass(k).Add(draw(n.latency)), cuts}
			if err != nil {
				return
			}
		}
	}()
	intact := true
	for c := range way {
		if intact = intact && n.travel(d, c.arrives, c.cuts); intact {
			out.Write(c.bytes) // an error ends the other direction too, which closes in
		}
	}
	if intact {
		out.Close()
	}
}

// close ends all connections.
func (n *network) close() error {
	var failed []error
	for _, l := range n.links {
		failed = append(failed, l.listener.Close())
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, c := range n.conns {
		c.Close()
	}
	return errors.Join(failed...)
}
