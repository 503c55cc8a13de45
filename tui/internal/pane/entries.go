package pane

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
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

// truncationOf returns the newest truncation on the subject's node, if the subject is or has caused it. Otherwise, it is the zero view.
func truncationOf(s *Scene) (none replay.MachineView) {
	subject := s.View.Machine(s.Subject)
	if !subject.Known() {
		return none
	}
	m := s.View.Newest(catalog.Truncate, subject.Node())
	if m.Machine == subject.Machine {
		return m
	}
	if subject.Kind().Model() == catalog.AppendFollower && m.Known() {
		for _, l := range m.Causes() {
			if l.Machine == subject.Machine {
				return m
			}
		}
	}
	return none
}

// IndexOfSubject returns the index that matters more than the newest ones, or 0: that of a write that has failed, or was picked under load.
func IndexOfSubject(s *Scene) (index uint64) {
	if m := s.View.Machine(s.Subject); IsWrite(m) && (s.Loaded || m.Failed()) {
		if e := s.View.Outcome(m.Machine).Entry; e != nil {
			_, index, _ = e.Position()
		}
	}
	return index
}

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

// ToldOfEntry returns what the client was told whose write is in an entry. It returns "" if there is no
// such client.
func ToldOfEntry(v replay.View, e replay.MachineView) string {
	exec := v.Writer(e.Machine)
	if !exec.Known() {
		return ""
	}
	switch o := v.Outcome(exec.Machine); o.Told {
	case "":
		if exec.Interrupted() {
			return narrate.NotRecorded
		}
		return "no answer yet"
	case catalog.ToldOK:
		return o.Told
	default:
		return "error, " + grid.Clean(human.Clip(catalog.ShortError(o.Told), 100))
	}
}
