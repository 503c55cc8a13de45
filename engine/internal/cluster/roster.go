package cluster

import (
	"path/filepath"
	"slices"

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
