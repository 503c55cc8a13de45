package simnet

import (
	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

// messageRoute is the way of a message. Raft means a server's ID, but like a real network, this one only
// looks at the address. No request names its receiver, so a node also handles those for others.
type messageRoute struct {
	id      string // the node that raft means
	address string // where raft's configuration has it
	node    string // the node that the message travels to; id if nobody has the address
	astray  bool   // that node is not the one that raft means, or it has another address
}

// Direct is an address that always leads to the node that is meant.
const Direct raft.ServerAddress = ""

// SetAddress gives a node the address of its next endpoints. Until then, it is the node's name.
func (n *Network) SetAddress(node, address string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.addresses[node] = address
}

// Address returns the address of a node.
func (n *Network) Address(node string) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.address(node)
}

// address is Address. n.mu is held.
func (n *Network) address(node string) string {
	if a, ok := n.addresses[node]; ok {
		return a
	}
	return node
}

// route finds out where an address leads now.
func (e *Endpoint) route(id raft.ServerID, address raft.ServerAddress) messageRoute {
	n := e.net
	n.mu.Lock()
	defer n.mu.Unlock()
	r := messageRoute{id: string(id), address: string(address), node: string(id)}
	switch other := n.listening[r.address]; {
	case address == Direct:
		r.address = n.address(r.id)
	case len(n.addresses) > 0 && catalog.IsLoopback(r.address):
		r.node = e.name
	case other != nil:
		r.node = other.name
	}
	r.astray = r.node != r.id || r.address != n.address(r.id)
	return r
}

// leadsTo reports whether the route ends at an endpoint, which may be nil. A node that has moved no longer gets
// messages for its old address.
func (r messageRoute) leadsTo(e *Endpoint) bool {
	if e == nil {
		return !r.astray
	}
	return e.address == r.address || catalog.IsLoopback(r.address)
}
