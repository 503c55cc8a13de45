package simnet

import (
	"slices"
	"time"

	"raftscope/internal/base/quantity"
)

// linkCapacity is the bandwidth of one direction. The connections that have something to send get equal shares of it. It has no
// goroutine, so each use first accounts for the time since the last one.
type linkCapacity struct {
	rate    quantity.Rate
	queue   []transferShare // in the order of sending
	at      time.Time       // up to which queue is current
	changed chan struct{}   // closed when a transfer may end sooner than its forecast; nil if nobody waits
}

// byteTransfer is some bytes that a connection sends, after those before them.
type byteTransfer struct {
	connection any
	sent       time.Time // when the last byte left; zero until then
}

// transferShare is what is left of a transfer, as the time that it would take alone.
type transferShare struct {
	*byteTransfer
	left time.Duration
}

// sending returns the first share of each connection, and the one that ends first.
func sending(queue []transferShare) (all []*transferShare, least *transferShare) {
	for i := range queue {
		s := &queue[i]
		if slices.ContainsFunc(all, func(before *transferShare) bool { return before.connection == s.connection }) {
			continue
		}
		if all = append(all, s); least == nil || s.left < least.left {
			least = s
		}
	}
	return all, least
}

// spend sends until a transfer ends, and returns it. It returns nil if none ends by a time. Zero stands for any time.
func (c *linkCapacity) spend(by time.Time) *byteTransfer {
	all, least := sending(c.queue)
	if least == nil {
		c.at = by
		return nil
	}
	each, ways := least.left, time.Duration(len(all))
	if !by.IsZero() {
		each = min(each, by.Sub(c.at)/ways)
	}
	for _, s := range all {
		s.left -= each
	}
	if c.at = c.at.Add(each * ways); least.left > 0 {
		return nil
	}
	ended := least.byteTransfer
	c.remove(ended)
	return ended
}

func (c *linkCapacity) remove(t *byteTransfer) {
	c.queue = slices.DeleteFunc(c.queue, func(s transferShare) bool { return s.byteTransfer == t })
}

// catchUp accounts for the time since its last call. Nothing leaves while the link is cut.
func (l *linkState) catchUp() {
	now := time.Now()
	if l.cut {
		l.at = now
		return
	}
	for t := l.spend(now); t != nil; t = l.spend(now) {
		t.sent = l.at
	}
}

// add begins a transfer.
func (l *linkState) add(connection any, bytes quantity.Size) *byteTransfer {
	l.catchUp()
	t := &byteTransfer{connection: connection}
	l.queue = append(l.queue, transferShare{t, l.rate.Time(bytes)})
	return t
}

// forecast returns when a transfer ends unless others begin. It is zero if the link is cut.
func (l *linkState) forecast(t *byteTransfer) time.Time {
	if l.catchUp(); !t.sent.IsZero() || l.cut {
		return t.sent
	}
	future := linkCapacity{queue: slices.Clone(l.queue), at: l.at}
	for len(future.queue) > 0 && future.spend(time.Time{}) != t {
	}
	return future.at
}

// change changes a link or its queue, and tells those who wait.
func (l *linkState) change(do func()) {
	l.catchUp()
	if do(); l.changed != nil {
		close(l.changed)
		l.changed = nil
	}
}

// changes returns a channel that the next change closes.
func (c *linkCapacity) changes() <-chan struct{} {
	if c.changed == nil {
		c.changed = make(chan struct{})
	}
	return c.changed
}

// SetRate sets the bandwidth of one direction, also for what is on its way. Zero removes the limit.
func (n *Network) SetRate(from, to string, rate quantity.Rate) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.link(linkDirection{from, to})
	l.change(func() {
		for i := range l.queue {
			l.queue[i].left = l.rate.Retime(l.queue[i].left, rate)
		}
		l.rate = rate
	})
}

// Rate returns the bandwidth of one direction.
func (n *Network) Rate(from, to string) quantity.Rate {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.link(linkDirection{from, to}).rate
}
