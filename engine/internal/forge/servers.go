package forge

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"

	"raftscope/engine/kv"
	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/internal/stores/evidence"
)

// serverNames gives the servers in copied files our names. A name is both the ID and the address. All
// copies of a run share them, so the files of one real cluster give one cluster here.
//
// A server that has left the cluster gets a name that no node has. It never answers.
type serverNames struct {
	nodes  []string          // ours
	byID   map[string]string // server ID to name
	byAddr map[string]string // server address to name
	taken  map[string]bool   // names
}

func (s *serverNames) clone() *serverNames {
	return &serverNames{s.nodes, maps.Clone(s.byID), maps.Clone(s.byAddr), maps.Clone(s.taken)}
}

func (s *serverNames) set(id, name string) { s.byID[id], s.taken[name] = name, true }

// assign gives the nodes to the servers with some IDs, in order. Without IDs, each new member of the
// latest configuration gets the node of the same name if that is free, otherwise the first free one.
func (s *serverNames) assign(ids []string, latest evidence.Configuration) error {
	if len(ids) > len(s.nodes) {
		return refuse("servers= names %d servers, but there are only %d nodes", len(ids), len(s.nodes))
	}
	for i, id := range ids {
		switch known, node := s.byID[id], s.nodes[i]; {
		case known != "" && known != node:
			return refuse("%s is already %s", kv.Show(id), known)
		case known == "" && s.taken[node]:
			return refuse("%s already stands for another server", node)
		default:
			s.set(id, node)
		}
	}
	if len(ids) > 0 {
		return nil
	}
	for _, m := range latest.Members {
		s.keepName(m.ID)
	}
	for _, m := range latest.Members {
		if s.find(m) != "" {
			continue
		}
		free := slices.IndexFunc(s.nodes, func(node string) bool { return !s.taken[node] })
		if free < 0 {
			return human.Advise(refuse("no node is left for the server %s", kv.Show(m.ID)),
				"Start with more than %d nodes, or choose the servers with servers=", len(s.nodes))
		}
		s.set(m.ID, s.nodes[free])
	}
	return nil
}

// keepName gives a new server the node of the same name, if that is free.
func (s *serverNames) keepName(id string) {
	if s.byID[id] == "" && slices.Contains(s.nodes, id) && !s.taken[id] {
		s.set(id, id)
	}
}

// find returns the name of a member, or "". Before raft protocol 3, the ID of a server was its
// address. So such a member is the server that has this address later.
func (s *serverNames) find(m evidence.Member) string {
	if name := s.byID[m.ID]; name != "" || m.ID != m.Address {
		return name
	}
	return s.byAddr[m.Address]
}

// meet names all members of some configurations. The latest one must come first.
func (s *serverNames) meet(all []evidence.Configuration) {
	for _, c := range all {
		for _, m := range c.Members {
			s.keepName(m.ID)
			name := s.find(m)
			if name == "" {
				name = s.unused(m.ID)
			}
			s.set(m.ID, name)
			if s.byAddr[m.Address] == "" {
				s.byAddr[m.Address] = name
			}
		}
	}
}

// unused returns a name for a server without a node.
func (s *serverNames) unused(id string) string {
	name := nodename.Make(id, s.nodes)
	for n := len(s.taken); s.taken[name]; n++ {
		name = nodename.Make("gone-"+strconv.Itoa(n), s.nodes)
	}
	return name
}

// rename returns a configuration with our names.
func (s *serverNames) rename(from evidence.Configuration) (c raft.Configuration) {
	seen := map[string]bool{}
	for _, m := range from.Members {
		name := s.byID[m.ID]
		if seen[name] { // it is there with its old and its new ID, and the majority counts both
			name = s.unused(m.ID)
		}
		seen[name] = true
		server := raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)}
		if m.Nonvoter {
			server.Suffrage = raft.Nonvoter
		}
		c.Servers = append(c.Servers, server)
	}
	return c
}

// candidate returns the name of the server that a vote was for. Raft stores its address. Servers can
// swap addresses, so the voter's own configurations come first. The vote for an unknown server still
// counts as given.
func (s *serverNames) candidate(address string, own []evidence.Configuration) string {
	for _, c := range own {
		if i := slices.IndexFunc(c.Members, func(m evidence.Member) bool { return m.Address == address }); i >= 0 {
			return s.byID[c.Members[i].ID]
		}
	}
	if name := cmp.Or(s.byAddr[address], s.byID[address]); name != "" || address == "" {
		return name
	}
	return s.unused(address)
}

// since says which servers have got a node of another name since an earlier state.
func (s *serverNames) since(before *serverNames) []string {
	var all []string
	ids := slices.Sorted(maps.Keys(s.byID))
	for _, node := range s.nodes {
		i := slices.IndexFunc(ids, func(id string) bool { return s.byID[id] == node })
		if i >= 0 && !before.taken[node] && s.byID[node] != node {
			all = append(all, node+" stands for "+kv.Show(ids[i]))
		}
	}
	if all == nil {
		return nil
	}
	return []string{strings.Join(all, ", ")}
}
