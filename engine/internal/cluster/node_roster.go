package cluster

import (
	"path/filepath"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
)

// addNode creates a node that has not started yet.
func (w *World) addNode(name string) *node {
	n := &node{
		name: name, dir: filepath.Join(w.opt.Dir, name), syncs: w.syncMode(), alive: w.alive, release: w.app.firstRelease(),
		outside: !slices.Contains(slices.Concat(w.cfg.Members()), name),
		disk:    w.stream("disk " + name), exec: w.stream("exec " + name), apply: w.stream("apply " + name), wake: w.stream("wake " + name),
	}
	w.roster.Lock()
	defer w.roster.Unlock()
	if w.nodes[name] = n; !slices.Contains(w.names, name) {
		w.names = append(slices.Clip(w.names), name)
	}
	return n
}

// startNew starts an empty node in a running cluster.
func (w *World) startNew(name string) error {
	if err := grammar.CheckNewNode(name, w.names); err != nil {
		return refused(err)
	}
	for _, other := range w.names {
		if w.address(other) == w.address(name) {
			return human.Advise(refuse("%s has the address %s", other, name), "Choose another name")
		}
	}
	w.launch(w.addNode(name), 0)
	return nil
}

// running yields the lives of the nodes that are up, in the order of the roster.
func (w *World) running(yield func(*life) bool) {
	for _, name := range w.names {
		if l := w.nodes[name].up(); l != nil && !yield(l) {
			return
		}
	}
}

// setAddress gives a node the address of its next lives.
func (w *World) setAddress(c grammar.Address) error {
	if w.cfg.ProtocolVersion < 3 {
		return refuse("before ProtocolVersion 3, a node's address is also its ID, so it cannot change")
	}
	if _, err := w.stoppedNodes([]string{c.Node}, c); err != nil {
		return err
	}
	w.net.SetAddress(c.Node, c.Address)
	return nil
}

// address returns where a node listens, or will.
func (w *World) address(node string) raft.ServerAddress {
	return raft.ServerAddress(w.net.Address(node))
}

// checkAddresses refuses to start nodes if another one uses the address of one of them. The first
// start makes the first configuration, so then its members count as well.
func (w *World) checkAddresses(starting ...*node) error {
	users := map[raft.ServerAddress]string{}
	for _, name := range w.names {
		n := w.nodes[name]
		if n.up() == nil && !slices.Contains(starting, n) && (n.outside || w.first != nil) {
			continue
		}
		if other, taken := users[w.address(name)]; taken {
			return human.Advise(refuse("%s and %s both have the address %s", other, name, w.address(name)),
				"Give one of them another: address %s ADDRESS", name)
		}
		users[w.address(name)] = name
	}
	return nil
}

// hasMoved reports whether a configuration has a node at another address than its present one.
func (w *World) hasMoved(c raft.Configuration, node string) bool {
	return slices.ContainsFunc(c.Servers, func(s raft.Server) bool { return string(s.ID) == node && s.Address != w.address(node) })
}
