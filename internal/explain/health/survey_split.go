package health

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Raft repairs logs, but never takes back what an FSM has applied. Say that n1 applies entries 3 to 5, and a new leader replaces them:
//
//	      log        applied   data
//	n1    1 2 3 4    5         a b c
//	n3    1 2 3 4    4         y
//
// The logs are equal, and the data is not.

// DataSplit has the running nodes whose data differs after a violation. The zero value has none.
type DataSplit struct {
	Nodes []string
	From  string // the leader, or else the first running node
}

// splitAt compares the hashes of the nodes' data. An app's own violations already say which data differs.
func splitAt(v replay.View, broken []rules.Violation) (s DataSplit) {
	isUnsafe := func(b rules.Violation) bool { return !b.App && !rules.IsLiveness(b.Rule) }
	if !slices.ContainsFunc(broken, isUnsafe) {
		return s
	}

	s.From = v.NewestLeader()
	for _, node := range v.Roster() {
		switch n := v.Node(node); {
		case !n.Up:
		case s.From == "":
			s.From = node
		case dataDiffers(v, n, v.Node(s.From)):
			s.Nodes = append(s.Nodes, node)
		}
	}
	return s
}

// dataDiffers reports whether two nodes have different data, and not only because one is behind.
func dataDiffers(v replay.View, a, b replay.NodeState) bool {
	if a.Hash == "" || b.Hash == "" || a.Hash == b.Hash {
		return false
	}
	if a.Applied < b.Applied {
		a, b = b, a
	}
	if a.Applied == b.Applied || a.Applied > a.Last {
		return true
	}

	term, _ := facts.TermAt(v, a.Name, b.Applied)
	entry := v.Entry(a.Name, term, b.Applied)
	if !entry.Known() {
		return false
	}
	earlier := entry.Text(catalog.AttrHash)
	return earlier != "" && earlier != b.Hash
}
