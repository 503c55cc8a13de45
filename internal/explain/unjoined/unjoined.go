// Package unjoined has the finding that real servers ran next to a cluster, and never joined it. Package join finds them, and
// notes them in the run, so that a merged recording keeps them.
package unjoined

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The attributes of the machine catalog.Join. Each has names of nodes, with spaces between them.
const (
	attrEmpty = "unjoined-empty"
	attrAlone = "unjoined-alone"
)

// Nodes are the nodes that never joined.
type Nodes struct {
	Empty []string `json:"empty,omitempty"` // they never had a configuration or a message
	Alone []string `json:"alone,omitempty"` // each was the only member of its own cluster
}

// Of returns the nodes that a run has noted.
func Of(v replay.View) (n Nodes) {
	for _, m := range v.ByKind(catalog.Join) {
		n.Empty = strings.Fields(v.Of(m).Text(attrEmpty))
		n.Alone = strings.Fields(v.Of(m).Text(attrAlone))
	}
	return n
}

// Note adds the nodes to the machine of the kind catalog.Join.
func (n Nodes) Note(join *sm.Machine) {
	if len(n.Empty) > 0 {
		join.AttrText(attrEmpty, strings.Join(n.Empty, " "))
	}
	if len(n.Alone) > 0 {
		join.AttrText(attrAlone, strings.Join(n.Alone, " "))
	}
}

// Count returns the number of nodes.
func (n Nodes) Count() int { return len(n.Empty) + len(n.Alone) }

// IsZero reports whether all nodes have joined.
func (n Nodes) IsZero() bool { return n.Count() == 0 }

// String words the finding in sentences that are safe to print.
func (n Nodes) String() string {
	var all []string
	if count := len(n.Alone); count > 0 {
		all = append(all, human.JoinAnd(n.Alone)+" never joined another node: "+human.Pick(count, "it", "each")+" ran as a cluster of its own.")
	}
	if count := len(n.Empty); count > 0 {
		all = append(all, human.JoinAnd(n.Empty)+" never joined a cluster: "+human.Pick(count, "it", "they")+" got no configuration and no message.")
	}
	return human.Clean(strings.Join(all, " "))
}
