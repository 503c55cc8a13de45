package grammar

import (
	"slices"
	"strings"

	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// Recover runs raft.RecoverCluster on nodes that are down, like a peers.json on each of them. The
// nodes stay down.
type Recover struct {
	Pos
	Nodes []string // required
	Peers []string // the voters of the new configuration; nil: Nodes
}

const peersPrefix = "peers="

// Voters returns the members of the new configuration.
func (c Recover) Voters() []string {
	if len(c.Peers) > 0 {
		return c.Peers
	}
	return c.Nodes
}

// String returns the command as text.
func (c Recover) String() string {
	return "recover" + nonempty("", strings.Join(c.Nodes, " ")) + nonempty(peersPrefix, strings.Join(c.Peers, ","))
}

// recover reads NODE ... [peers=NODE,...].
func (r *Reader) recover() Command {
	c := Recover{Pos: r.At}
	all := []commandOption{{name: peersPrefix, doc: "NODE,NODE: the voters in peers.json, if they are not the recovered nodes",
		set: func(v words.Word) { c.Peers = r.nodeList(v) }}}
	for r.Err == nil && (len(c.Nodes) == 0 || !r.Done() && !strings.Contains(r.Peek().Text, "=")) {
		if len(c.Nodes) > 0 {
			r.Offer(r.Peek(), choices(all)...)
			r.Also(peersPrefix + "NODE,...")
		}
		c.Nodes = append(c.Nodes, r.otherNode(c.Nodes...))
	}
	r.options(all)
	return c
}

// nodeList reads different nodes, separated by commas.
func (r *Reader) nodeList(v words.Word) (nodes []string) {
	scope := r.script.scope
	for name := range strings.SplitSeq(v.Text, ",") {
		if w := wordPart(name, v.Column); !scope.HasNode(w) || slices.Contains(nodes, name) {
			r.Offer(w, words.Choices(cond.NodeDoc, scope.Nodes)...)
			r.OfferFree(w, words.AnyText)
			r.Fail(w, "nodes with commas between them, each once")
			return nil
		}
		nodes = append(nodes, name)
		v.Column += len(name) + 1
	}
	return nodes
}
