package pane

import (
	"raftscope/internal/explain/logdiff"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

// Logs are the logs of all nodes at the moment of a scene.
type Logs struct {
	logdiff.Logs
	TermW int // columns that the number of a term needs

	Recalls bool // while a truncation is the subject, the entries that it removed stay

	Old map[catalog.Position]string // the contents of entries that a long run has forgotten; may be nil

	recent []*replay.Machine // see ContentsW
}

// Read reads how far the logs reach. It keeps the memory of the last call.
func (l *Logs) Read(s *Scene) {
	l.Logs.Read(s.View, func(node string) string { return s.NodeName(node, NameMax) })
	for i := range l.Nodes {
		l.Nodes[i].Role, l.Nodes[i].Fault = grid.Clean(l.Nodes[i].Role), grid.Clean(l.Nodes[i].Fault)
	}
	l.TermW = grid.Digits(l.Term)
	if m := truncationOf(s); l.Recalls && m.Known() {
		l.Recall(m)
	}
}
