package engine

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"raftscope/replay"
	"raftscope/replay/grammar"
)

// nodeWord matches the parts of a command that can be the name of a node.
var nodeWord = regexp.MustCompile(`[^ >|:,=]+`)

// NodeMapping says which node of a run with other options has taken the place of a node of the old run. It is a permutation, and a node that
// it lacks has kept its place.
type NodeMapping map[string]string

func (c NodeMapping) of(node string) string { return cmp.Or(c[node], node) }

// pair gives the place of one node to another one. The two nodes that this displaces become a pair too.
func (c NodeMapping) pair(was, is string) {
	displaced := is
	for c.of(displaced) != is {
		displaced = c.of(displaced)
	}
	c[displaced], c[was] = c.of(was), is
}

// learn pairs the nodes that a fault has hit in the two runs, so that its repair can follow it.
func (c NodeMapping) learn(was, is []string) {
	if len(was) != len(is) {
		return
	}
	for i := range was {
		if !slices.Contains(is, c.of(was[i])) {
			c.pair(was[i], c.firstFree(was, is))
		}
	}
}

// firstFree returns the first node of is that has taken the place of no node of was. There must be one.
func (c NodeMapping) firstFree(was, is []string) string {
	isFree := func(node string) bool {
		return !slices.ContainsFunc(was, func(old string) bool { return c.of(old) == node })
	}
	return is[slices.IndexFunc(is, isFree)]
}

// pickAgain returns the line that the user would have picked from the menu at a moment of the new run.
func (c NodeMapping) pickAgain(r variationRequest, now replay.View) string {
	if len(ActAt(r.old, r.commands).Targets()) == 0 {
		return r.typed.Text
	}
	was, is := r.old.NewestLeader(), now.NewestLeader()
	if was != "" && is != "" && r.class() != grammar.RepairClass {
		c.pair(was, is)
	}
	return nodeWord.ReplaceAllStringFunc(r.typed.Text, c.of)
}

// otherRepair says that a repair misses a node that has the fault in the new run, or returns "".
func (c NodeMapping) otherRepair(was, is []string) string {
	for _, node := range was {
		if other := c.of(node); other != node && !slices.Contains(is, other) {
			return fmt.Sprintf("is about %s, but here %s has taken its place", node, other)
		}
	}
	return ""
}
