package forge

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/raft"

	"raftscope/engine/kv"
)

// servers maps the servers in copied files to our nodes. All copies of a run share it, so the
// files of one real cluster give one cluster here.
type servers struct {
	nodes  []string          // ours
	byID   map[string]string // server ID to node
	byAddr map[string]string // server address to node
	order  []string          // IDs, in the order in which they were found
}

func newServers(nodes []string) *servers {
	return &servers{nodes: nodes, byID: map[string]string{}, byAddr: map[string]string{}}
}

func (s *servers) clone() *servers {
	c := newServers(s.nodes)
	maps.Copy(c.byID, s.byID)
	maps.Copy(c.byAddr, s.byAddr)
	c.order = slices.Clone(s.order)
	return c
}

// name maps the given server IDs to our nodes, in order.
func (s *servers) name(ids []string) error {
	if len(ids) > len(s.nodes) {
		return refuse("servers= names %d servers, but there are only %d nodes", len(ids), len(s.nodes))
	}
	for i, id := range ids {
		node := s.nodes[i]
		if known, ok := s.byID[id]; ok && known != node {
			return refuse("%s is already %s", kv.Show(id), known)
		}
		if !s.isFree(node) && s.byID[id] != node {
			return refuse("%s already stands for another server", node)
		}
		s.set(id, node)
	}
	return nil
}

func (s *servers) set(id, node string) {
	if _, ok := s.byID[id]; !ok {
		s.order = append(s.order, id)
	}
	s.byID[id] = node
}

func (s *servers) isFree(node string) bool {
	for _, taken := range s.byID {
		if taken == node {
			return false
		}
	}
	return true
}

// rename returns a configuration with our nodes in place of its servers. A new server gets the
// node of the same name if that is free, otherwise the first free node.
func (s *servers) rename(c raft.Configuration) (raft.Configuration, error) {
	c = c.Clone()
	for _, server := range c.Servers {
		if id := string(server.ID); s.byID[id] == "" && slices.Contains(s.nodes, id) && s.isFree(id) {
			s.set(id, id)
		}
	}
	for i, server := range c.Servers {
		id := string(server.ID)
		if s.byID[id] == "" {
			free := slices.IndexFunc(s.nodes, s.isFree)
			if free < 0 {
				return c, refuse("the store has the server %s and %d others, but there are only %d nodes", kv.Show(id), len(s.byID), len(s.nodes))
			}
			s.set(id, s.nodes[free])
		}
		node := s.byID[id]
		s.byAddr[string(server.Address)] = node
		c.Servers[i].ID, c.Servers[i].Address = raft.ServerID(node), raft.ServerAddress(node)
	}
	return c, nil
}

// candidate returns the node that a vote was for. An unknown server keeps its name, so that the
// vote still counts as given.
func (s *servers) candidate(peer string) string {
	if node, ok := s.byAddr[peer]; ok {
		return node
	}
	if node, ok := s.byID[peer]; ok {
		return node
	}
	return peer
}

// text says which node stands for which server, where the names differ.
func (s *servers) text() string {
	var all []string
	for _, id := range s.order {
		if id != s.byID[id] {
			all = append(all, fmt.Sprintf("%s stands for %s", s.byID[id], kv.Show(id)))
		}
	}
	return strings.Join(all, ", ")
}
