package simnet

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/quantity"
	"raftscope/sm/catalog"
)

// sendBuffer returns how much of a write the sender's kernel takes before it has left. Linux adapts that to the link, up to the
// default of tcp_wmem.
func sendBuffer(rate quantity.Rate) quantity.Size {
	return min(max(rate.In(100*time.Millisecond), 64<<10), 4<<20)
}

// outgoingRequest is a request that leaves over a link with a rate.
type outgoingRequest struct {
	net    *Network
	link   *linkState
	peer   *Endpoint
	waiter string // the node that waits for it
	began  time.Time
	head   *byteTransfer // what the sender must wait for; nil if the kernel takes it all
	tail   *byteTransfer

	buffered quantity.Size // in tail
}

// depart begins to send some bytes on a pipeline, or on a new connection if that is nil. It returns nil if they take no time: the link
// has no limit, or no connection comes about.
func (n *Network) depart(d linkDirection, on *pipeline, bytes quantity.Size) *outgoingRequest {
	n.mu.Lock()
	defer n.mu.Unlock()
	l, peer := n.link(d), n.endpoints[d.to]
	isLost := l.cut && !n.opt.Retransmit
	if l.rate == 0 || isLost || peer == nil {
		return nil
	}
	out := &outgoingRequest{net: n, link: l, peer: peer, waiter: d.from, began: time.Now()}
	var connection any = out
	if on != nil {
		connection = on
	}
	buffered := min(bytes, sendBuffer(l.rate))
	if bytes > buffered {
		out.head = l.add(connection, bytes-buffered)
	}
	out.tail = l.add(connection, buffered)
	out.buffered = buffered
	return out
}

// again sends what the kernel has taken once more, for a retransmission.
func (out *outgoingRequest) again() {
	out.net.mu.Lock()
	defer out.net.mu.Unlock()

	out.link.change(func() { out.link.remove(out.tail) })
	out.tail = out.link.add(out.tail.connection, out.buffered)
}

// takes returns how long it will take until all has left, unless other requests follow. out may be nil.
func (out *outgoingRequest) takes() time.Duration {
	if out == nil {
		return 0
	}
	out.net.mu.Lock()
	defer out.net.mu.Unlock()
	return max(0, time.Until(out.link.forecast(out.tail)))
}

// waitLimits are what ends a sender's wait. Each may be nil.
type waitLimits struct {
	deadline     <-chan time.Time
	closed, dead <-chan struct{} // its connection, and its node
}

// await waits until a transfer has left, or the peer has gone down. That resets the connection, which deliver reports.
func (out *outgoingRequest) await(t *byteTransfer, until waitLimits) (err error) {
	n, l := out.net, out.link
	n.mu.Lock()
	defer n.mu.Unlock()
	for err == nil {
		reset := out.peer.dead
		if isClosed(reset) {
			back := n.link(linkDirection{out.peer.name, out.waiter})
			if !back.cut {
				break
			}
			reset = back.changes() // it cannot cross the cut
		}
		ends := l.forecast(t)
		if !t.sent.IsZero() {
			return nil
		}
		var due <-chan time.Time
		if !ends.IsZero() {
			due = time.After(time.Until(ends))
		}
		changed := l.changes()
		n.mu.Unlock()
		select {
		case <-due:
		case <-changed:
		case <-reset:
		case <-until.deadline:
			err = timedOut(n.opt.Timeout)
		case <-until.closed:
			err = ErrClosed
		case <-until.dead:
			err = raft.ErrPipelineShutdown
		case <-n.opt.Faults.Closed():
			err = ErrClosed
		}
		n.mu.Lock()
	}
	l.change(func() {
		l.remove(out.head)
		l.remove(out.tail)
	})
	return err
}

// write waits until the kernel has taken a request, as the write of raft's transport does (net_transport.go, sendRPC). If that
// fails, the request never arrives.
func (e *Endpoint) write(m *rpcMessage, until waitLimits) error {
	if m.out == nil || m.out.head == nil {
		return nil
	}
	until.dead = e.dead
	err := m.out.await(m.out.head, until)
	if e.Awake(); err != nil {
		m.op.End()
		m.op.EndCall()
		m.call.Done(nil, err)
	}
	return err
}

// drain waits until the last byte of a request has left, and returns when that was.
func (m *rpcMessage) drain(retransmitted bool) time.Time {
	if retransmitted {
		m.out.again()
	}
	m.out.await(m.out.tail, waitLimits{})
	m.out.net.mu.Lock()
	sent := m.out.tail.sent
	m.out.net.mu.Unlock()
	if !sent.IsZero() && m.entries > 0 {
		m.call.Attr(catalog.AttrWire, int64(sent.Sub(m.out.began)))
	}
	return sent
}

// StreamPieces is in how many steps a snapshot shows its progress.
const StreamPieces = 20

// keepaliveTime is how long a receiver waits for a silent sender. Raft sets no deadline (net_transport.go, handleCommand). But
// its listener has Go's TCP keepalive (tcp_transport.go; net/dial.go): after 15 s, it sends 9 probes that are 15 s apart.
const keepaliveTime = (1 + 9) * 15 * time.Second

var errKeepalive = errors.New("connection timed out")

// snapshotStream is a snapshot on a link with a rate. It only flows while raft reads it, and keeps raft's main goroutine for that long
// (raft.go, installSnapshot). Its real bytes arrive in proportion, so that the progress in raft's log is right.
type snapshotStream struct {
	m        *rpcMessage
	way      linkDirection
	receiver *Endpoint

	began  time.Time
	pieces int    // that have arrived
	unread []byte // of them
	err    error  // why it has ended
}

// open exposes the stream to the keepalive, until end is called.
func (s *snapshotStream) open() (end func()) {
	n := s.receiver.net
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.link(s.way)
	l.streams = append(l.streams, s)
	return func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		l.streams = slices.DeleteFunc(l.streams, func(other *snapshotStream) bool { return other == s })
	}
}

// Read implements io.Reader. If an end of the connection is gone, the snapshot ends early.
func (s *snapshotStream) Read(b []byte) (int, error) {
	defer s.receiver.seed(s.way.from)
	for len(s.unread) == 0 {
		if s.err != nil || s.pieces == StreamPieces {
			return 0, cmp.Or(s.err, io.EOF)
		}
		if !s.receive() {
			s.err = cmp.Or(context.Cause(s.m.connection), io.EOF)
		}
	}
	n := copy(b, s.unread)
	s.unread = s.unread[n:]
	return n, nil
}

// receive waits for the next piece, and reports whether it has arrived.
func (s *snapshotStream) receive() bool {
	n, m := s.receiver.net, s.m
	if s.pieces == 0 {
		s.began = time.Now()
	}
	upTo := func(pieces int) quantity.Size { return m.streamed * quantity.Size(pieces) / StreamPieces }
	n.mu.Lock()
	out := &outgoingRequest{net: n, link: n.link(s.way), peer: s.receiver, waiter: s.way.to}
	out.tail = out.link.add(s, upTo(s.pieces+1)-upTo(s.pieces))
	n.mu.Unlock()
	err := out.await(out.tail, waitLimits{closed: m.connection.Done()})
	if s.receiver.Awake(); err != nil || isClosed(s.receiver.dead) {
		return false
	}
	s.unread = m.snapshot[len(m.snapshot)*s.pieces/StreamPieces : len(m.snapshot)*(s.pieces+1)/StreamPieces]
	if s.pieces++; m.copied {
		return true
	}
	if m.call.Attr(catalog.AttrArrived, int64(upTo(s.pieces))); s.pieces == StreamPieces {
		m.call.Attr(catalog.AttrWire, int64(time.Since(s.began)))
	}
	return true
}

// awaitHeal waits while a direction is cut.
func (n *Network) awaitHeal(d linkDirection) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for l := n.link(d); l.cut && !isClosed(n.opt.Faults.Closed()); n.mu.Lock() {
		changed := l.changes()
		n.mu.Unlock()
		select {
		case <-changed:
		case <-n.opt.Faults.Closed():
		}
	}
}
