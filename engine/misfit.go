package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/internal/window"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// Misfit is a command that does not do in a Variation what it did in the old run.
type Misfit struct {
	Command grammar.Command
	At      sm.Time // in the new run
	What    string  // follows the command in a sentence: "is refused: ..."
}

// String returns the misfit as a sentence that is safe to print.
func (m Misfit) String() string {
	return human.Sentence(human.Clean(fmt.Sprintf("At %s, %q %s", human.Rounded(m.At, 3), human.Clip(m.Command.String(), 60), m.What)))
}

// fit says what is different about a line of the old run if it runs at the moment now of a new one, or returns "". runs is false
// if it must be left out. It fails like parts.Load.
func fit(ctx context.Context, line Line, old, now replay.View) (what string, runs bool, err error) {
	c := grammar.Plain(line.Command)
	if _, isNote := c.(grammar.Note); isNote {
		return "", true, nil
	}
	_, err = grammar.Parser{Nodes: now.Roster(), Recorded: true}.Line(1, c.String())
	if wrong, ok := errors.AsType[*grammar.Error](err); ok {
		return "is left out: " + wrong.Message(), false, nil
	}
	nodes, machines := nodesIn(c, now.Roster()), window.NamedBy(c)
	if len(nodes)+len(machines) == 0 {
		return overriddenOption(c, old, now), true, nil
	}
	if old, err = parts.Load(ctx, old, line.Start.Events, line.Start.Events+1); err != nil {
		return "", false, err
	}
	old = old.Timeline().At(line.Start.Events)
	if i := slices.IndexFunc(machines, func(r cond.Ref) bool { return isAnother(r, old, now) }); i >= 0 {
		return fmt.Sprintf("is left out, because %s is not the same operation here, or does not exist", machines[i]), false, nil
	}
	remarks := []string{otherLeader(c, nodes, old, now), uncutNodes(c, old, now), overriddenOption(c, old, now)}
	return strings.Join(slices.DeleteFunc(remarks, func(r string) bool { return r == "" }), ". It also "), true, nil
}

// nodesIn returns the nodes that a command acts on.
func nodesIn(c grammar.Command, all []string) []string {
	text := c.String()
	switch c := c.(type) {
	case grammar.Write: // a key can look like a node
		text = c.Node
	case grammar.Read:
		text = c.Node
	}
	if !grammar.Acts(c) {
		return nil
	}
	words := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(" >|:,=", r) })
	return slices.DeleteFunc(slices.Clone(all), func(node string) bool { return !slices.Contains(words, node) })
}

// isAnother reports whether a name like append#52 has lost its meaning. Such numbers count all operations of a run.
func isAnother(r cond.Ref, old, now replay.View) bool {
	was, is := old.Find(r), now.Find(r)
	return r.Form == cond.ByID && was.Known() && (!is.Known() || is.Node() != was.Node() || is.Label() != was.Label())
}

// otherLeader says that a command hits the leader in only one of the runs, or returns "".
func otherLeader(c grammar.Command, nodes []string, old, now replay.View) string {
	was, is := old.Leader(), now.Leader()
	if cut, ok := c.(grammar.Cut); ok {
		nodes = slices.MinFunc([][]string{cut.Left, cut.Right}, func(a, b []string) int { return len(a) - len(b) })
	}
	switch class := grammar.ClassOf(c.String()); {
	case was == is || class == grammar.RepairClass: // its fault has had the remark
	case slices.Contains(nodes, was) && !slices.Contains(nodes, is):
		return fmt.Sprintf("was about the leader, but here %s leads", cmp.Or(is, "no node"))
	case slices.Contains(nodes, is) && !slices.Contains(nodes, was):
		return fmt.Sprintf("was not about the leader, but here %s leads", is)
	}
	return ""
}

// uncutNodes says that a cut lacks nodes that only the new run has, or returns "".
func uncutNodes(c grammar.Command, old, now replay.View) string {
	added := slices.DeleteFunc(slices.Clone(now.Roster()), func(node string) bool { return slices.Contains(old.Roster(), node) })
	if _, ok := c.(grammar.Cut); !ok || len(added) == 0 {
		return ""
	}
	return "leaves " + human.JoinAnd(added) + " connected to both sides"
}

// overriddenOption says that a command replaces one of the options in which the runs differ, or returns "".
func overriddenOption(c grammar.Command, old, now replay.View) string {
	reload, _ := c.(grammar.Reload)
	was, _ := recorded.Cluster(old.Timeline())
	is, _ := recorded.Cluster(now.Timeline())
	for _, o := range grammar.Options() {
		if value, ok := reload.Values[o.Name]; ok && o.Value(*was) != o.Value(*is) && value != o.Value(*is) {
			return "replaces " + o.Name + "=" + o.Value(*is)
		}
	}
	return ""
}
