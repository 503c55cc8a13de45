package simnet

import (
	"sync"
	"time"

	"raftscope/engine/internal/fault"
	"raftscope/engine/internal/runtimeseed"
	"raftscope/internal/base/bounds"
	"raftscope/internal/base/quantity"
	"raftscope/sm"
)

// sendTime is how long a sender takes to encode a message and put it on the wire.
var sendTime = fault.DurationRange{Lo: time.Microsecond, Hi: bounds.SendTimeMax}

// Options of a network.
type Options struct {
	Seed     uint64
	Chance   *runtimeseed.Source // reseeds raft after each call; required
	Latency  fault.DurationRange // of a message, one way
	Timeout  time.Duration       // how long a call waits for its response
	InFlight int                 // AppendEntries in flight on a pipeline; below 2 there are no pipelines

	// Retransmit lets a message wait out a cut, as TCP's data does: see linkCrossing. Otherwise the cut loses it.
	Retransmit bool

	Bandwidth    quantity.Rate // of each direction, until SetRate changes it
	SnapshotSize quantity.Size // that each snapshot counts for; zero means its real size

	// Wall means that the network runs on the wall clock, where raft and the encoder take real time.
	Wall bool

	// Faults injects faults into messages. It is required.
	Faults *fault.Board

	// Clock converts a time in the bubble to the time in events. Nil means that events do not say
	// when messages will arrive.
	Clock func(time.Time) sm.Time
}

// Network connects endpoints. Its methods may be called from any goroutine.
type Network struct {
	opt  Options
	wire *wireCodec

	mu        sync.Mutex
	endpoints map[string]*Endpoint // open ones, by node
	listening map[string]*Endpoint // the same, by address
	addresses map[string]string    // by node; see SetAddress
	links     map[linkDirection]*linkState
}

// linkDirection is one direction between two nodes.
type linkDirection struct{ from, to string }

type linkState struct {
	stream *fault.RandomStream
	cut    bool
	cuts   int // how many times it was cut
	linkCapacity
	pool connPool

	streams []*snapshotStream // that raft has not answered yet
	onHeal  []func()          // called under the network's lock
}

func New(opt Options) *Network {
	return &Network{opt: opt, wire: newWireCodec(), endpoints: map[string]*Endpoint{}, listening: map[string]*Endpoint{}, addresses: map[string]string{}, links: map[linkDirection]*linkState{}}
}

// link returns the link in a direction. n.mu is held.
func (n *Network) link(d linkDirection) *linkState {
	l := n.links[d]
	if l == nil {
		l = &linkState{stream: fault.NewStream(n.opt.Seed, "net "+d.from+">"+d.to), rate: n.opt.Bandwidth}
		n.links[d] = l
	}
	return l
}

// SetCut cuts or heals one direction. A cut loses the messages in flight, unless Options.Retransmit is set.
// Bytes that wait for the bandwidth wait for the heal.
func (n *Network) SetCut(from, to string, cut bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.link(linkDirection{from, to})
	if cut && !l.cut {
		l.cuts++
		for _, s := range l.streams { // a timer draws a random number, so raft's goroutine must not start it
			keepalive := time.AfterFunc(keepaliveTime, func() { s.m.disconnect(errKeepalive) })
			l.onHeal = append(l.onHeal, func() { keepalive.Stop() })
		}
	}
	l.change(func() { l.cut = cut })
	if !cut {
		for _, do := range l.onHeal {
			do()
		}
		l.onHeal = nil
	}
}

// whenLinked calls do now, or when a direction has healed. do must not block or use the network.
func (n *Network) whenLinked(d linkDirection, do func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if l := n.link(d); l.cut {
		l.onHeal = append(l.onHeal, do)
	} else {
		do()
	}
}

// IsCut reports whether a direction is cut.
func (n *Network) IsCut(from, to string) bool {
	cut, _ := n.cuts(linkDirection{from, to})
	return cut
}

// cuts reports whether a direction is cut, and how many times it was cut so far.
func (n *Network) cuts(d linkDirection) (cut bool, times int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.link(d)
	return l.cut, l.cuts
}

// due returns when a message that leaves now arrives, or zero if its link is cut.
func (n *Network) due(d linkDirection, latency time.Duration) sm.Time {
	if n.opt.Clock == nil || n.IsCut(d.from, d.to) {
		return 0
	}
	return n.opt.Clock(time.Now().Add(latency))
}

func (n *Network) stream(d linkDirection) *fault.RandomStream {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.link(d).stream
}

// at returns the endpoint of a node, or nil if it is down.
func (n *Network) at(node string) *Endpoint {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.endpoints[node]
}
