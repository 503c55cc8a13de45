package plainraft

import (
	"context"
	"net"
	"time"

	"github.com/hashicorp/raft"
)

// pipes is a raft.StreamLayer in memory. It replaces TCP in virtual time, which cannot advance while a socket waits.
type pipes struct {
	network *network
	id      raft.ServerID
	dialed  chan net.Conn
	open    context.Context
	close   context.CancelFunc
}

func (n *network) listenInMemory(id raft.ServerID) *pipes {
	p := &pipes{network: n, id: id, dialed: make(chan net.Conn)}
	p.open, p.close = context.WithCancel(context.Background())
	n.pipes.Store(raft.ServerAddress(id), p)
	return p
}

func (p *pipes) Dial(address raft.ServerAddress, _ time.Duration) (net.Conn, error) {
	found, _ := p.network.pipes.Load(address)
	peer := found.(*pipes)
	near, far := net.Pipe()
	select {
	case peer.dialed <- far:
		context.AfterFunc(peer.open, func() { far.Close() })
		return near, nil
	case <-peer.open.Done():
		return nil, errLost
	}
}

func (p *pipes) Accept() (net.Conn, error) {
	select {
	case conn := <-p.dialed:
		return conn, nil
	case <-p.open.Done():
		return nil, net.ErrClosed
	}
}

func (p *pipes) Close() error {
	p.close()
	return nil
}

func (p *pipes) Addr() net.Addr { return &net.UnixAddr{Name: string(p.id)} }
