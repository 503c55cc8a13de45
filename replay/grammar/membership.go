package grammar

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/nodename"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
)

// ChangeVerb is a membership change.
type ChangeVerb string

// The verbs, with the method of raft that they call.
const (
	AddVoter    ChangeVerb = "add voter"    // Raft.AddVoter, for a new member or a new address
	AddNonvoter ChangeVerb = "add nonvoter" // Raft.AddNonvoter, for a new member or a new address
	Promote     ChangeVerb = "promote"      // Raft.AddVoter, for a non-voter
	Demote      ChangeVerb = "demote"       // Raft.DemoteVoter
	Remove      ChangeVerb = "remove"       // Raft.RemoveServer
)

// Change asks the leader for a membership change. The clock only advances if Wait is set.
type Change struct {
	Pos
	Verb   ChangeVerb
	Node   string // the member
	New    bool   // AddVoter, AddNonvoter: first start an empty node with that name
	Anyway bool   // also if the members stay the same. Raft then logs the same configuration again.
	Wait   bool   // run until the leader has answered
}

// Transfer asks the leader to hand over its leadership. The clock only advances if Wait is set.
type Transfer struct {
	Pos
	Node string // the new leader; empty: the voter with the most complete log
	Wait bool   // run until the leader has answered
}

// Elect forces a leadership transfer. It sends the node a TimeoutNow message, without waiting
// for it to catch up. The clock only advances if Wait is set.
type Elect struct {
	Pos
	Node string
	Wait bool // run until the election is over
}

// String returns the command as text.
func (c Change) String() string {
	return string(c.Verb) + " " + c.Node + optional(c.New, newWord) + optional(c.Anyway, anywayWord) + optional(c.Wait, waitWord)
}

// String returns the command as text.
func (c Transfer) String() string {
	return "transfer" + nonempty("", c.Node) + optional(c.Wait, waitWord)
}

// String returns the command as text.
func (c Elect) String() string { return "elect " + c.Node + optional(c.Wait, waitWord) }

const anywayWord = "anyway"

// anyway reads that word, but does not offer it, because ClusterState.Resolve adds it where it is needed.
func (r *Reader) anyway() bool { return r.Peek().Is(anywayWord) && r.Word(anywayWord, "") }

// newWord marks a Change that creates its node. Earlier releases do not know it, so none of their runs gains a node.
const newWord = "new"

// add reads voter|nonvoter NODE [new] [wait]. A name that no node has implies new, and later commands can use it.
func (r *Reader) add() Command {
	as := r.Choose("", []words.Choice{{Text: "voter", Doc: "a member with a vote"}, {Text: "nonvoter", Doc: "a member without a vote, which only gets the log"}})
	c, w, scope := Change{Pos: r.At, Verb: ChangeVerb("add " + as)}, r.Peek(), &r.script.scope
	if len(scope.Nodes) < NodesMax {
		r.suggest(w, NextNode(scope.Nodes), "a new node")
	}
	unknown := r.Err == nil && !w.Quoted && nodename.Valid(w.Text) && !scope.HasNode(w)
	if r.script.recorded {
		c.New = unknown && r.PeekSecond().Is(newWord)
	} else {
		c.New = unknown && !r.Completes(w) && CheckNewNode(w.Text, scope.Nodes) == nil
	}
	if c.New {
		c.Node = r.Take().Text
		scope.Nodes = NodesAfter(c, scope.Nodes)
	} else if c.Node = r.Node(); unknown && len(scope.Nodes) >= NodesMax {
		r.explain(fmt.Sprintf(". A cluster has at most %d nodes", NodesMax))
	}
	c.New = r.Word(newWord, "start an empty node with this name first") || c.New
	c.Anyway, c.Wait = r.anyway(), r.wait()
	return c
}

// CheckNewNode says why a cluster with these nodes cannot get one with that name. It returns nil if it can.
func CheckNewNode(name string, nodes []string) error {
	switch err := nodename.Check(name); {
	case err != nil:
		return fmt.Errorf("a new node needs %w", err)
	case nodename.Taken(name, nodes):
		return fmt.Errorf("there already is a node %s", name)
	case len(nodes) >= NodesMax:
		return fmt.Errorf("a cluster has at most %d nodes", NodesMax)
	}
	return nil
}

// NextNode returns a name for one more node: n4 after three nodes.
func NextNode(nodes []string) string {
	for n := len(nodes) + 1; ; n++ {
		if name := fmt.Sprint("n", n); !nodename.Taken(name, nodes) {
			return name
		}
	}
}

// NodesAfter returns the nodes that commands can name after c.
func NodesAfter(c Command, nodes []string) []string {
	if add, ok := c.(Change); ok && add.New && !slices.Contains(nodes, add.Node) {
		return append(slices.Clip(nodes), add.Node)
	}
	return nodes
}

// ForNodes reads a command again for an earlier moment, at which only these nodes exist. It fails if the command needs a later one.
func ForNodes(c Command, nodes []string) (Command, error) {
	if !Acts(c) || is[Deferred](c) || VerbOf(c).Class == UnknownClass { // it only looks, is read again anyway, or is an additional command
		return c, nil
	}
	all, err := Parser{Nodes: nodes, Kinds: kinds()}.Line(1, Typed(c))
	if wrong, ok := errors.AsType[*Error](err); ok {
		return nil, fmt.Errorf("%s: %s", c, wrong.Message())
	}
	return all[0], nil
}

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
