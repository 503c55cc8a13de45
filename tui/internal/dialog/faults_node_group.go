package dialog

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/tui/internal/pane"
)

// nodeGroup is the nodes that a fault is for: one, several or all.
type nodeGroup struct {
	nodes []string
	isAll bool
	name  string // on the screen: "n1 and n2", "all nodes"
}

// group returns a group of at least one node.
func (b *menuBuilder) group(nodes ...string) nodeGroup {
	if len(nodes) > 1 && len(nodes) == len(b.Roster()) {
		return b.allNodes()
	}
	return nodeGroup{nodes: nodes, name: b.names(nodes)}
}

func (b *menuBuilder) allNodes() nodeGroup {
	return nodeGroup{nodes: b.Roster(), isAll: true, name: "all nodes"}
}

func (g nodeGroup) isOne() bool { return len(g.nodes) == 1 && !g.isAll }

// first returns the node of a group of one.
func (g nodeGroup) first() string { return g.nodes[0] }

func (g nodeGroup) has(is func(node string) bool) bool { return slices.ContainsFunc(g.nodes, is) }

// list returns the nodes as a short form of the language takes them in place of one node.
func (g nodeGroup) list() string { return strings.Join(g.nodes, " ") }

// word is list, or the word all.
func (g nodeGroup) word() string {
	if g.isAll {
		return cond.AllNodes
	}
	return g.list()
}

// textFor returns the text for one node or that for several, with the group's name in place of NODE.
func (g nodeGroup) textFor(one, several string) string {
	if g.isOne() {
		return strings.ReplaceAll(one, "NODE", g.name)
	}

	text := strings.ReplaceAll(several, "NODE", g.name)
	if g.isAll && strings.HasPrefix(several, "NODE") {
		return human.Capital(text)
	}
	return text
}

// onEach returns a fault that hits each node of a group by itself, and skips those on which it is impossible. Only the refusals
// that build returns for single nodes count.
func (b *menuBuilder) onEach(g nodeGroup, build func(nodeGroup) MenuItem) MenuItem {
	if g.isOne() {
		return b.onOne(g.first(), build)
	}

	var hit, skipped []string
	var each []grammar.Command
	why := ""
	for _, node := range g.nodes {
		single := b.onOne(node, build)
		if single.Refused != "" {
			skipped = append(skipped, node)
			why = cmp.Or(why, single.Refused)
			continue
		}
		hit = append(hit, node)
		each = append(each, single.does)
	}

	it := build(g)
	if len(hit) == 0 {
		it.Refused = "This works on none of these nodes. " + why
		return it
	}
	if len(skipped) > 0 {
		label := it.Label
		it = build(b.group(hit...))
		it.Label = label
		it.Effect += " This skips " + b.names(skipped) + "."
	}

	it.Refused = ""
	if !b.standsFor(it.Command, each) {
		return withLine(it, resolve.Line(each))
	}
	return it
}

func (b *menuBuilder) onOne(node string, build func(nodeGroup) MenuItem) MenuItem {
	it := build(b.group(node))
	if it.Refused != "" {
		return it
	}
	return checkState(it, b.state(node))
}

// standsFor reports whether a line is a standard command, or a short form of some commands. The menu prefers such a line, because one
// undo takes it back. There is none if the nodes need different options, or if one has the name of a keyword.
func (b *menuBuilder) standsFor(line string, each []grammar.Command) bool {
	parsed, err := grammar.Parser{Nodes: b.Roster()}.Line(1, line)
	if err != nil {
		return false
	}

	meaning := b.standardLine(parsed)
	return meaning == line || meaning == b.standardLine(each)
}

// standardLine returns what some commands would run now. It leaves out those that cannot.
func (b *menuBuilder) standardLine(commands []grammar.Command) string {
	var all []grammar.Command
	for _, c := range commands {
		standard, _ := resolve.Command(b.View, c)
		all = append(all, standard...)
	}
	return resolve.Line(all)
}

// withLine returns an item with another command.
func withLine(it MenuItem, line string) MenuItem {
	it.Command = line
	if _, edits := it.Action.(pane.OpenPrompt); edits {
		it.Action = pane.OpenPrompt{Text: line}
	} else {
		it.Action = pane.RunCommand{Line: line, Picked: true}
	}
	return it
}

// onlyForOne returns an item of a group's first node. If the group has more, the item only says why it needs a single node.
func onlyForOne(g nodeGroup, it MenuItem, why string) MenuItem {
	if g.isOne() {
		return it
	}
	return impossible(it, why+" Choose one node.")
}

// impossible returns an item that keeps its place in a menu, but has no command.
func impossible(it MenuItem, why string) MenuItem {
	return MenuItem{Key: it.Key, Label: it.Label, Refused: why}
}
