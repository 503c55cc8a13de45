package dialog

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/resolve"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

const (
	activeMax = 9  // how many faults have a digit to end them
	ruleMax   = 60 // characters of a rule
)

// withActive adds the faults that are in force, with a digit to end each.
func (b *builder) withActive(p Page) Page {
	var all []Item
	add := func(label string, c grammar.Command, effect string) {
		all = append(all, item(strconv.Itoa(len(all)+1), label, c, effect))
	}
	var clear []string
	if cuts := b.cuts(); len(cuts) > 0 {
		clear = append(clear, grammar.Heal{}.String())
		for _, c := range cuts {
			add(c.label, c.heal, "Messages pass again.")
		}
	}
	for _, n := range b.Roster() {
		if is := b.state(n); is.Up {
			if is.Frozen {
				add(b.name(n)+" frozen", grammar.Thaw{Node: n}, b.name(n)+" continues.")
			}
			if is.Full || is.Lost {
				c := grammar.Disk{Node: n, State: grammar.DiskHeal}
				add(b.diskFault(n), c, "The disk of "+b.name(n)+" works again.")
			}
		}
	}
	marked := false
	for _, h := range b.Held() {
		if resolve.FrozenOnly(h.By) {
			continue
		}
		m := b.Of(h.Machine)
		add(b.releaseLabel(m), grammar.Release{Machine: m.Ref()}, b.released(m))
		if b.outlivesSender(m) && len(all) <= activeMax && !marked {
			p.First, marked = all[len(all)-1].Key, true // it was held to be delivered late
		}
	}
	for _, r := range b.rules {
		add(grid.Clean(human.Clip(r.Text, ruleMax)), grammar.Clear{Rule: r.N}, "The fault rule ends, and what it holds continues.")
	}
	for _, f := range resolve.Faults(b.View, b.rules) {
		if c, ok := f.End.(grammar.Bandwidth); ok {
			add("thin links from "+b.names(c.Left), c, "They get the cluster's bandwidth again.")
		}
		if node := grammar.NodeOf(f.End); node == "" || b.up(node) {
			clear = append(clear, f.End.String())
		}
	}
	if len(all) == 0 {
		return p
	}
	all = all[:min(len(all), activeMax)]
	end := Item{Key: "0", Label: "end all these", Command: strings.Join(clear, " ; "), Effect: "Nodes that are not running stay as they are."}
	end.Action = pane.Command{Line: end.Command, Picked: true}
	p.Columns = append(p.Columns, Column{Name: "active", Row: true, Items: append(all, end)})
	return p
}

// way returns between which nodes a request or its answer is on its way. ok is false for other operations.
func (b *builder) way(m replay.MachineView) (from, to string, ok bool) {
	from, to, ok = m.Ends()
	if operationOf(b.View, m) == answer {
		from, to = to, from
	}
	return from, to, ok && catalog.IsMessage(m.Kind().Model())
}

// outlivesSender reports whether a message could arrive now, although its sender is not running.
func (b *builder) outlivesSender(m replay.MachineView) bool {
	from, to, ok := b.way(m)
	return ok && !b.state(from).Up && b.state(to).Up && !b.IsCut(from, to)
}

// releaseLabel returns the label of the choice that releases an operation.
func (b *builder) releaseLabel(m replay.MachineView) string {
	from, to, ok := b.way(m)
	if !ok {
		return "release " + m.Name() + " on " + b.name(m.Node())
	}
	label := "release " + m.Name() + " from " + b.name(from) + " to " + b.name(to)
	if b.IsCut(from, to) {
		label += ": heal first"
	}
	return label
}

// released says what happens to an operation when it is released.
func (b *builder) released(m replay.MachineView) string {
	switch from, to, ok := b.way(m); {
	case ok && b.IsCut(from, to) && facts.OptionsOf(b.View).Retransmits():
		return "Its link is cut, so TCP retransmits it until its deadline. To let it arrive at once, heal first."
	case ok && b.IsCut(from, to):
		return "It is dropped, because its link is cut. To let it arrive, heal first."
	case ok && b.state(to).Up:
		return "It continues to " + b.name(to) + " when the clock runs."
	}
	return "It continues."
}

func (b *builder) diskFault(node string) string {
	full, unreadable := b.BadDisk(node)
	if full {
		return b.name(node) + " disk full"
	}
	return b.name(node) + " cannot read " + grid.Clean(unreadable)
}

// cut is a group of cut links, and the command that heals them.
type cut struct {
	label string
	heal  grammar.Heal
}

func (b *builder) cutOffLabel(node string) string { return b.name(node) + " cut off" }

// cuts returns all cut links in as few groups as possible: first the nodes that are cut off
// from everyone, then groups of nodes, then single directions.
func (b *builder) cuts() (all []cut) {
	nodes := b.Roster()
	seen := map[[2]string]bool{}
	add := func(label string, left, right []string, oneWay bool) {
		all = append(all, cut{label, grammar.Heal{Left: left, Right: right, OneWay: oneWay}})
		for _, l := range left {
			for _, r := range right {
				seen[[2]string{l, r}] = true
				if !oneWay {
					seen[[2]string{r, l}] = true
				}
			}
		}
	}
	for _, n := range nodes {
		if b.isolated(n) {
			add(b.cutOffLabel(n), []string{n}, b.others(n), false)
		}
	}
	for _, oneWay := range [...]bool{false, true} {
		from := func(n string) []string { // the nodes that n is cut off from
			return slices.DeleteFunc(slices.Clone(nodes), func(to string) bool {
				return seen[[2]string{n, to}] || !b.IsCut(n, to) || !oneWay && !b.IsCut(to, n)
			})
		}
		for _, n := range nodes {
			right := from(n)
			if len(right) == 0 {
				continue
			}
			left := slices.DeleteFunc(slices.Clone(nodes), func(o string) bool { return !slices.Equal(from(o), right) })
			switch {
			case oneWay:
				add(b.names(left)+" cannot reach "+b.names(right), left, right, true)
			case len(left) > len(right):
				add(b.names(right)+" cut off from "+b.names(left), right, left, false)
			default:
				add(b.names(left)+" cut off from "+b.names(right), left, right, false)
			}
		}
	}
	return all
}
