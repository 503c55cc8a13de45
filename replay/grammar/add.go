package grammar

import (
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/nodename"
	"raftscope/replay/cond/words"
)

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
