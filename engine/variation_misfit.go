package engine

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

// Misfit is a command that does not do in a Variation what it did in the old run.
type Misfit struct {
	Command string // as the user has typed it
	At      Moment // in the new run
	What    string // follows the command in a sentence: "is refused: ..."
}

// String returns the misfit as a sentence that is safe to print.
func (m Misfit) String() string {
	return human.Sentence(human.Clean(fmt.Sprintf("At %s, %q %s", human.Rounded(m.At.At, 3), human.Clip(m.Command, 60), m.What)))
}

// withoutAdvice returns only the reason of an error. Its advice says what to type at a moment that has passed.
func withoutAdvice(err error) error {
	if failed, ok := errors.AsType[*CommandError](err); ok {
		return errors.New(failed.reason)
	}
	return errors.New(human.WithoutAdvice(err))
}

// ResolvedCommand is what one typed command stood for in a run, and the cluster that it met.
type ResolvedCommand struct {
	Commands []grammar.Command
	Cluster  *grammar.Cluster
	Roster   []string
	Leader   string // empty if there is none, or if that is unknown
}

// ActAt returns the act of commands that begin at a moment.
func ActAt(at replay.View, commands []grammar.Command) ResolvedCommand {
	cluster, _ := at.Timeline().Options()
	return ResolvedCommand{commands, cluster, at.Roster(), at.NewestLeader()}
}

// Compare returns the Misfit.What of an act in a run with other options, or "" if it fits. Call it for all acts in order, because
// it learns which nodes the faults have hit.
func (c NodeMapping) Compare(was, is ResolvedCommand) string {
	remarks := []string{otherLeader(was, is)}
	switch grammar.ClassOf(was.Commands[0].String()) {
	case grammar.FaultClass:
		c.learn(was.Targets(), is.Targets())
	case grammar.RepairClass: // it follows its fault, whichever node leads by now
		remarks[0] = c.otherRepair(was.Targets(), is.Targets())
	}
	for _, cmd := range is.Commands {
		remarks = append(remarks, uncutNodes(cmd, was.Roster, is.Roster), overriddenOption(cmd, *was.Cluster, *is.Cluster))
	}
	remarks = slices.DeleteFunc(remarks, func(remark string) bool { return remark == "" })
	return strings.Join(slices.Compact(remarks), ". It also ")
}

// Targets returns the nodes that the commands act on, in the order in which they name them. Of a partition, that is the smaller side.
func (a ResolvedCommand) Targets() (nodes []string) {
	for _, c := range a.Commands {
		named := nodeWord.FindAllString(c.String(), -1)
		switch c := grammar.Plain(c).(type) {
		case grammar.Write: // a key can look like a node
			named = []string{c.Node}
		case grammar.Read:
			named = []string{c.Node}
		case grammar.Cut:
			named = smallerSide(c.Left, c.Right)
		case grammar.Heal:
			named = smallerSide(c.Left, c.Right)
		}
		for _, word := range named {
			if grammar.Acts(c) && slices.Contains(a.Roster, word) && !slices.Contains(nodes, word) {
				nodes = append(nodes, word)
			}
		}
	}
	return nodes
}

// smallerSide returns both sides of a single link, because it matters at either end whether that node leads.
func smallerSide(left, right []string) []string {
	switch {
	case len(left) == 1 && len(right) <= 1:
		return slices.Concat(left, right)
	case len(right) < len(left):
		return right
	}
	return left
}

// isAnother reports whether a name like append#52 has lost its meaning. Such numbers count all operations of a run.
func isAnother(r cond.Ref, old, now replay.View) bool {
	was, is := old.Find(r), now.Find(r)
	return r.Form == cond.ByID && was.Known() && (!is.Known() || is.Node() != was.Node() || is.Label() != was.Label())
}

// otherLeader says that the leader has another part among the targets of an act, or returns "".
func otherLeader(was, is ResolvedCommand) string {
	leader := is.Leader
	then, here := slices.Index(was.Targets(), was.Leader), slices.Index(is.Targets(), leader)
	_, isRule := grammar.Plain(was.Commands[0]).(grammar.Fault)
	hasDirection := isRule && len(was.Commands) == 1
	switch {
	case then >= 0 && here < 0:
		return fmt.Sprintf("was about the leader, but here %s leads", cmp.Or(leader, "no node"))
	case then < 0 && here >= 0:
		return fmt.Sprintf("was not about the leader, but here %s leads", leader)
	case hasDirection && then != here:
		return fmt.Sprintf("hits the other direction, because here %s leads", leader)
	}
	return ""
}

// uncutNodes says that a cut lacks nodes that only the new run has, or returns "".
func uncutNodes(c grammar.Command, old, now []string) string {
	cut, ok := grammar.Plain(c).(grammar.Cut)
	_, hasRoles := c.(grammar.Deferred) // its nodes are not known yet
	known := slices.Concat(old, cut.Left, cut.Right)
	added := slices.DeleteFunc(slices.Clone(now), func(node string) bool { return slices.Contains(known, node) })
	if !ok || hasRoles || len(added) == 0 {
		return ""
	}
	return "leaves " + human.JoinAnd(added) + " connected to both sides"
}

// overriddenOption says that a command replaces one of the options in which the runs differ, or returns "".
func overriddenOption(c grammar.Command, was, is grammar.Cluster) string {
	reload, _ := grammar.Plain(c).(grammar.Reload)
	for _, o := range grammar.Options() {
		if value, ok := reload.Values[o.Name]; ok && o.Value(was) != o.Value(is) && value != o.Value(is) {
			return "replaces " + o.Name + "=" + o.Value(is)
		}
	}
	return ""
}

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
