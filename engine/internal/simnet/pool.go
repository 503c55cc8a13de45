package simnet

// poolMax is how many idle connections a node keeps to each peer. Consul and Nomad give raft's transport this MaxPool.
const poolMax = 3

// connPool counts the idle connections of a node to a peer (net_transport.go, connPool). They only decide whether a call must
// connect first, which takes longer to recover from a cut.
type connPool struct {
	owner *Endpoint // a new life has none
	idle  int
}

// poolTo returns the endpoint's pool for a peer. The network's lock is held.
func (e *Endpoint) poolTo(peer string) *connPool {
	p := &e.net.link(linkDirection{e.name, peer}).pool
	if p.owner != e {
		*p = connPool{owner: e}
	}
	return p
}

// takeConnection takes an idle connection to a peer, and reports whether there was one.
func (e *Endpoint) takeConnection(peer string) bool {
	e.net.mu.Lock()
	defer e.net.mu.Unlock()

	p := e.poolTo(peer)
	if p.idle == 0 {
		return false
	}
	p.idle--
	return true
}

// returnConnection keeps the connection of a call that got its response.
func (e *Endpoint) returnConnection(peer string) {
	e.net.mu.Lock()
	defer e.net.mu.Unlock()

	p := e.poolTo(peer)
	p.idle = min(p.idle+1, poolMax)
}
