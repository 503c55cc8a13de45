package servertest

import (
	"errors"
	"net"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// latency is about how long bytes take from one server to another.
const latency = 200 * time.Microsecond

// network connects servers in memory.
type network struct {
	listeners sync.Map // the newest *listener for each raft.ServerAddress
}

// listener is the raft.StreamLayer of one life.
type listener struct {
	network  *network
	server   *Server
	accepted chan net.Conn
	closed   chan struct{}
	hangUp   func() // closes the listener and all its connections
}

func (n *network) listen(s *Server) *listener {
	l := &listener{network: n, server: s, accepted: make(chan net.Conn), closed: make(chan struct{})}
	l.hangUp = sync.OnceFunc(func() { close(l.closed) })
	n.listeners.Store(s.member.Address, l)
	return l
}

type address raft.ServerAddress

func (a address) Network() string { return "tcp" }
func (a address) String() string  { return string(a) }

func (l *listener) Addr() net.Addr { return address(l.server.member.Address) }

func (l *listener) Close() error {
	l.hangUp()
	return nil
}

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.accepted:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *listener) isSilent() bool {
	select {
	case <-l.closed:
		return true
	default:
		return l.server.isCut.Load()
	}
}

func (l *listener) Dial(to raft.ServerAddress, _ time.Duration) (net.Conn, error) {
	time.Sleep(jitter(2 * latency))
	refused := errors.New("dial tcp " + string(to) + ": connection refused")
	found, _ := l.network.listeners.Load(to)
	peer, ok := found.(*listener)
	if !ok || l.isSilent() || peer.isSilent() {
		return nil, refused
	}
	client, near := net.Pipe()
	server, far := net.Pipe()
	select {
	case peer.accepted <- server:
	case <-peer.closed:
		return nil, refused
	}
	go l.carry(near, far, peer)
	go peer.carry(far, near, l)
	go func() {
		select {
		case <-l.closed:
		case <-peer.closed:
		}
		near.Close()
		far.Close()
	}()
	return client, nil
}

// carry copies bytes to a peer, with a delay. If some get lost, the connection breaks.
func (l *listener) carry(from, to net.Conn, peer *listener) {
	type packet struct {
		bytes []byte
		due   time.Time
	}
	packets := make(chan packet, 256)
	go func() {
		defer close(packets)
		buf := make([]byte, 16<<10)
		for {
			n, err := from.Read(buf)
			if err != nil {
				return
			}
			packets <- packet{append([]byte(nil), buf[:n]...), time.Now().Add(jitter(latency))}
		}
	}()
	defer to.Close()
	for p := range packets {
		time.Sleep(time.Until(p.due))
		if l.isSilent() || peer.isSilent() {
			to.Close()
		}
		if _, err := to.Write(p.bytes); err != nil {
			from.Close()
		}
	}
}
