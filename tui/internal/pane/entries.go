package pane

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

// NodeLogs are the logs of all nodes at the moment of a scene.
type NodeLogs struct {
	logdiff.Logs
	TermW int // columns that the number of a term needs

	Recalls bool // while a truncation is the subject, the entries that it removed stay
	Apart   bool // they have a row of their own, see DrawRemoved

	Old map[catalog.Position]string // the contents of entries that a long run has forgotten; may be nil

	recent []*replay.Machine // see ContentsW
}

// Read reads how far the logs reach, and all active faults. It keeps the memory of the last call.
func (l *NodeLogs) Read(s *Scene) {
	l.Logs.Read(s.View, func(node string) string { return s.NodeName(node, NameMax) })
	l.cleanFaults()
	for i := range l.Nodes {
		l.Nodes[i].Role = grid.Clean(l.Nodes[i].Role)
	}
	l.TermW = grid.Digits(l.Term)
	if l.Recalls {
		for _, m := range TruncationsOf(s) {
			l.Recall(m)
		}
	}
}

// cleanFaults makes the words for the faults of all nodes fit for the grid.
func (l *NodeLogs) cleanFaults() {
	for i := range l.Nodes {
		n := &l.Nodes[i]
		n.Fault = grid.Clean(n.Fault)
		for k, words := range n.Faults {
			n.Faults[k] = grid.Clean(words)
		}
	}
}

// TruncationsOf returns the finished truncations that the subject is, has caused, or has lost its copies to. A node has at most one.
func TruncationsOf(s *Scene) (all []replay.MachineView) {
	isTruncation := func(m replay.MachineView, _ string) bool {
		return facts.IsKind(m, catalog.Truncate) && m.StateName() == catalog.Done
	}
	add := func(m replay.MachineView) {
		if isTruncation(m, "") {
			all = append(all, m)
		}
	}

	switch subject := s.View.Machine(s.Subject); {
	case facts.IsKind(subject, catalog.AppendFollower):
		add(facts.Effect(s.View, subject, isTruncation))
	case facts.IsKind(subject, catalog.Truncate):
		add(subject)
	case !s.Loaded:
		for _, c := range s.Copies().Account {
			if c.Removed.Reached {
				add(c.Newest.RemovedBy())
			}
		}
	}
	return all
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

// HeadlineIn returns the headline of the logs. A forecast would answer an open question.
func (l *NodeLogs) HeadlineIn(s *Scene) narrate.Headline {
	if s.Asks {
		return l.HeadlineWithoutForecast()
	}
	return l.Headline()
}

// KeepsApart reports whether the entries that a node has removed belong in a row of their own, and not in its log's cells.
func (l *NodeLogs) KeepsApart(n *logdiff.NodeLog) bool { return l.Apart && n.Recalled != nil }

// Select returns the action that selects the entry in a node's cell, which may be a removed one. If there is none at the index, it
// selects the node.
func (l *NodeLogs) Select(node string, index uint64) Select {
	for _, e := range l.View.LogBetween(node, index, index) {
		return Select{Machine: e.ID()}
	}
	if n := l.Find(node); n != nil && !l.KeepsApart(n) {
		return l.SelectRemoved(n, index)
	}
	return SelectNode(l.View, node)
}

// SelectRemoved is Select for the entry that a node has removed at an index.
func (l *NodeLogs) SelectRemoved(n *logdiff.NodeLog, index uint64) Select {
	if e := l.RemovedAt(n, index); e != nil {
		return Select{Machine: e.ID()}
	}
	return SelectNode(l.View, n.Name)
}

// OpenForgotten returns the action that loads an old entry of a long run, and makes it the subject. It is nil for all others.
func (l *NodeLogs) OpenForgotten(node string, index uint64) Action {
	if n := l.Find(node); n != nil && n.Forgotten(index) > 0 {
		entry := cond.Ref{Form: cond.EntryAt, Kind: catalog.Entry.Name(), Node: node, Term: n.Forgotten(index), Index: index}
		return RunCommand{Line: "root " + entry.String()}
	}
	return nil
}

// Next returns the node that comes a number of nodes after another one, or before it if by is
// negative. It stops at the first and the last node.
func (l *NodeLogs) Next(node string, by int) string {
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

// NotLoaded stands for something that is in another part of a long run.
const NotLoaded = "?"

// ToldOfEntry returns what the client was told whose write is in an entry. It returns "" if there is no
// such client. brief says it in a word or two. If the nodes of a test have different answers, it returns those instead.
func ToldOfEntry(v replay.View, e replay.MachineView) (told, brief string) {
	if all := facts.DifferentAnswers(v, e.Machine); all != nil {
		return grid.Clean(narrate.DifferentAnswersWords(all)), "answers differ"
	}

	exec := v.Writer(e.Machine)
	if !exec.Known() && v.Timeline().LacksTree(e.ID()) {
		return NotLoaded, NotLoaded
	}
	if !exec.Known() {
		return "", ""
	}
	switch o := v.Outcome(exec.Machine); o.Told {
	case "":
		if exec.Interrupted() {
			return narrate.NotRecorded, narrate.NotRecorded
		}
		return "no response yet", "no response"
	case catalog.ToldOK:
		if err := facts.ApplyError(v, exec); err != "" {
			return "the FSM's error " + narrate.QuoteProgram(err), "error"
		}
		return o.Told + narrate.Around(", ", grid.CleanFor(exec.Text(catalog.AttrAnswer), narrate.LabelMax), ""), o.Told
	default:
		return "error, " + grid.Clean(human.ClipError(catalog.ShortError(o.Told), 100)), "error"
	}
}
