package join

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"raftscope/engine/record/calls"
	"raftscope/internal/base/nodename"
	"raftscope/replay"
	"raftscope/replay/frames"
)

const (
	// serversMax leaves room in a timeline for the name overflow.
	serversMax = replay.NodesMax - 1
	// overflow is the name of all servers after these.
	overflow = "other-servers"
	// aliasesMax is the largest number of IDs and addresses.
	aliasesMax = 16 * serversMax
)

// knownServer is a server that the files mention.
type knownServer struct {
	Server
	lives        []*serverLife // in order, once the clocks are set
	hidden       bool          // only Run.Node has been asked for it
	missesPauses bool          // some of its batches are from a recorder that does not notice them
	begun        int           // how many of them Steps has begun to read; these keep their places
}

// serverRoster knows the servers and their names. A name never changes.
type serverRoster struct {
	mu      sync.Mutex // guards the roster, and the Server of each server
	servers []*knownServer
	known   map[calls.ServerID]*knownServer // by ID and by address
	names   []string

	unlimited bool // the servers need not fit into one timeline
}

// recorded returns the server that wrote a batch.
func (r *serverRoster) recorded(head calls.Server) (*knownServer, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.add(head.ID, head.Address, head.Name)
	if s == nil {
		return nil, fmt.Errorf("%w: more than %d servers", frames.ErrTooLarge, serversMax)
	}
	s.missesPauses = s.missesPauses || !head.NoticesPauses
	s.NoticesPauses = !s.missesPauses
	return s, nil
}

func (r *serverRoster) addFile(s *knownServer, name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if n := len(s.Files); n == 0 || s.Files[n-1] != name && !slices.Contains(s.Files, name) {
		s.Files = append(s.Files, name)
	}
}

// member returns the server in a configuration, or nil if it is new and there are too many.
func (r *serverRoster) member(m calls.Member) *knownServer {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.add(m.ID, m.Address, "")
}

// find returns the server with an ID or an address, and adds it if it is new. It returns nil if there are too many.
func (r *serverRoster) find(id calls.ServerID, hidden bool) *knownServer {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.known[id]; s != nil {
		s.hidden = s.hidden && hidden
		return s
	}
	s := r.add(id, "", "")
	if s != nil {
		s.hidden = hidden
	}
	return s
}

// add returns the server with an ID, or nil if it is new and there are too many.
func (r *serverRoster) add(id calls.ServerID, address, name string) *knownServer {
	s := r.known[id]
	if s == nil || s.ID != id {
		if len(r.servers) == livesMax || len(r.servers) == serversMax && !r.unlimited {
			return nil
		}
		name = nodename.Make(cmp.Or(name, nodename.ShortID(string(id)), address), append(r.names, overflow))
		s = &knownServer{Node: name, ID: id}
		r.known[id], r.servers, r.names = s, append(r.servers, s), append(r.names, name)
	}
	s.Address, s.hidden = cmp.Or(s.Address, address), false
	if alias := calls.ServerID(address); alias != "" && r.known[alias] == nil && len(r.known) < aliasesMax {
		r.known[alias] = s
	}
	return s
}

// update lets change write to the servers.
func (r *serverRoster) update(change func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	change()
}

// all returns the servers, sorted by name.
func (r *serverRoster) all() []*knownServer {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.SortedFunc(slices.Values(r.servers), func(a, b *knownServer) int { return nodename.Compare(a.Node, b.Node) })
}

// peerCache finds servers without the roster's lock.
type peerCache struct {
	roster *serverRoster
	known  map[calls.ServerID]*knownServer
}

func (p *peerCache) find(id calls.ServerID) *knownServer {
	s := p.known[id]
	if s == nil {
		if s = p.roster.find(id, false); s != nil {
			p.known[id] = s
		}
	}
	return s
}
