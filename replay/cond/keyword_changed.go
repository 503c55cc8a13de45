package cond

import (
	"slices"
	"strings"

	"raftscope/replay/cond/words"
)

// Changed holds at the last event of an instant that has changed a field of a node: "changed n2 term".
type Changed struct {
	Node  string // required
	Field string // required, as ReadField returns it
}

func (Changed) isCond() {}

// String returns the condition as text.
func (c Changed) String() string { return join("changed", c.Node, c.Field) }

// fields are the values of replay.NodeField, with their names in raft.
var fields = []struct{ name, inRaft, doc string }{
	{"role", "state", "follower, candidate, leader, or down"},
	{"term", "currentTerm", "its current term"},
	{"vote", "LastVoteCand", "the last vote that it finished writing"},
	{"leader", "leaderID", "who leads, as far as it knows"},
	{"last", "lastLogIndex", "the index of its last entry"},
	{"commit", "commitIndex", "its commit index"},
	{"applied", "lastApplied", "the last entry that it applied"},
	{"snapshot", "lastSnapshotIndex", "the last entry in its snapshot"},
}

// ReadField reads a field of a node. For raft's name, like currentTerm, it returns ours. The error is an *Error.
func ReadField(c *words.Cursor) (string, error) {
	w := c.Peek()
	var ours, rafts []words.Choice
	for _, f := range fields {
		if w.Is(f.inRaft) {
			c.Take()
			return f.name, nil
		}
		ours = append(ours, words.Choice{Text: f.name, Doc: f.doc})
		rafts = append(rafts, words.Choice{Text: f.inRaft, Doc: f.doc})
	}
	if !slices.ContainsFunc(ours, func(f words.Choice) bool { return strings.HasPrefix(f.Text, w.Typed()) }) {
		c.Offer(w, rafts...) // otherwise each field would be listed twice
	}
	return c.Choose("a field (raft's names, like commitIndex, work too): ", ours)
}

func (p *conditionParser) changed() (Cond, error) {
	node, err := p.scope.ReadNode(p.Cursor, "")
	if err != nil {
		return nil, err
	}
	field, err := ReadField(p.Cursor)
	return Changed{Node: node, Field: field}, err
}
