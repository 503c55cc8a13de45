package engine

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/replay/cond"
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

// withoutAdvice returns the first sentence of an error. The rest says what to type at a moment that has passed.
func withoutAdvice(err error) error {
	first, _, _ := strings.Cut(err.Error(), ". ")
	return errors.New(first)
}

// difference says how the commands that ran for a request, from the moment now on, differ from the old ones. It returns "" if they fit.
func (v *Variation) difference(r request, ran []grammar.Command, now replay.View, failed error) string {
	if failed != nil {
		return failed.Error()
	}
	was, is := targets(r.commands, r.old), targets(ran, now)
	remarks := []string{otherLeader(r, was, is, now)}
	if r.class() == grammar.RepairClass { // it follows its fault, whichever node leads by now
		remarks = []string{v.nodes.otherRepair(was, is)}
	}
	before, _ := recorded.Cluster(r.old.Timeline())
	after, _ := recorded.Cluster(now.Timeline())
	for _, c := range ran {
		remarks = append(remarks, uncutNodes(c, r.old.Roster(), now.Roster()), overriddenOption(c, *before, *after))
	}
	remarks = slices.DeleteFunc(remarks, func(remark string) bool { return remark == "" })
	return strings.Join(slices.Compact(remarks), ". It also ")
}

// targets returns the nodes that commands act on, in the order in which they name them. Of a partition, that is the smaller side.
func targets(commands []grammar.Command, at replay.View) (nodes []string) {
	for _, c := range commands {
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
			if grammar.Acts(c) && slices.Contains(at.Roster(), word) && !slices.Contains(nodes, word) {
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

// otherLeader says that the leader has another part among the targets of a request, or returns "".
func otherLeader(r request, was, is []string, now replay.View) string {
	leader := now.NewestLeader()
	then, here := slices.Index(was, r.old.NewestLeader()), slices.Index(is, leader)
	_, isRule := grammar.Plain(r.commands[0]).(grammar.Fault)
	hasDirection := isRule && len(r.commands) == 1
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

// MisfitOf returns the Misfit.What of a scenario's command on another cluster, as far as that is known without a run, or "".
func MisfitOf(c grammar.Command, was, is grammar.Cluster) string {
	return cmp.Or(uncutNodes(c, was.NodeNames(), is.NodeNames()), overriddenOption(c, was, is))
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
