package pane

import (
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

// Select returns the action that selects an entry of a node. If there is none at the index, it
// selects the node.
func (l *Logs) Select(node string, index uint64) Select {
	for _, e := range l.View.LogBetween(node, index, index) {
		return Select{Machine: e.ID()}
	}
	return SelectNode(l.View, node)
}

// OpenForgotten returns the action that loads an old entry of a long run, and makes it the subject. It is nil for all others.
func (l *Logs) OpenForgotten(node string, index uint64) Action {
	if n := l.Find(node); n != nil && n.Forgotten(index) > 0 {
		entry := cond.Ref{Form: cond.EntryAt, Kind: catalog.Entry.Name(), Node: node, Term: n.Forgotten(index), Index: index}
		return Command{Line: "root " + entry.String()}
	}
	return nil
}

// Next returns the node that comes a number of nodes after another one, or before it if by is
// negative. It stops at the first and the last node.
func (l *Logs) Next(node string, by int) string {
	for i := range l.Nodes {
		if l.Nodes[i].Name == node {
			return l.Nodes[max(0, min(i+by, len(l.Nodes)-1))].Name
		}
	}
	return node
}

// copyMax is the largest number of characters that EntryText takes of an entry's contents.
const copyMax = 4096

// EntryText returns an entry as text: "n1 2/5 set x=1 stored".
func EntryText(e replay.MachineView) string {
	return grid.Clean(e.Node()) + " " + e.Subject() + " " + grid.Clean(human.Clip(e.Label(), copyMax)) + " " + grid.Clean(e.StateName())
}
