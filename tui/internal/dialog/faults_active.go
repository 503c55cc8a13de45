package dialog

import (
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

const (
	activeMax = 9  // how many faults have a digit to end them
	ruleMax   = 60 // characters of a rule
)

// withActive adds the faults that are in force, with a digit to end each. A node that is down has its own choice.
//
//raftscope:covers listedFault
//raftscope:except Cut Single: the cuts and the held operations are added one by one
//raftscope:except Once: it does not last
func (b *menuBuilder) withActive(p MenuPage) MenuPage {
	active := slices.DeleteFunc(injected.Active(b.View), func(f injected.Fault) bool {
		return f.Kind == faultlist.Down || f.Kind == faultlist.BadDisk && !b.up(f.Node()) || facts.SetsStage(b.View, &f.Origin)
	})

	var all []MenuItem
	add := func(label string, c grammar.Command, effect string) {
		next := item(strconv.Itoa(len(all)+1), label, c, effect)
		if !slices.ContainsFunc(all, func(other MenuItem) bool { return other.Command == next.Command }) {
			all = append(all, next)
		}
	}
	addKinds := func(kinds ...faultlist.Kind) {
		for _, f := range active.Of(kinds...) {
			if label, effect := b.activeWords(f); label != "" {
				add(label, b.endOf(f), effect)
			}
		}
	}

	for _, c := range b.cuts(active) {
		add(c.label, c.heal, "Messages pass again.")
	}
	addKinds(faultlist.Freeze, faultlist.NoSync, faultlist.BadDisk)
	marked := false
	for _, f := range active {
		for _, m := range f.Held {
			add(b.releaseLabel(m), grammar.Release{Machine: m.Ref()}, b.released(m))
			if b.outlivesSender(m) && len(all) <= activeMax && !marked {
				p.First = all[len(all)-1].Key // it was held to be delivered late
				marked = true
			}
		}
	}
	addKinds(faultlist.Rule, faultlist.Bandwidth, faultlist.Timeouts, faultlist.Variable)
	if len(all) == 0 {
		return p
	}

	all = all[:min(len(all), activeMax)]
	p.Columns = append(p.Columns, MenuColumn{Name: "active", Row: true, Items: append(all, b.endAll(active))})
	return p
}

// endOf returns the command that ends a fault. A disk's syncs and its other faults have separate choices.
func (b *menuBuilder) endOf(f injected.Fault) grammar.Command {
	c, _ := f.Command.(grammar.Disk)
	if f.Kind != faultlist.BadDisk || !b.View.Cache(c.Node).NoSync {
		return f.End
	}
	return grammar.Disk{Node: c.Node, State: grammar.DiskHeal, Only: c.State, Index: c.Index}
}

// activeWords returns the label of the choice that ends a fault, and its effect. A rule that is spent has none.
func (b *menuBuilder) activeWords(f injected.Fault) (label, effect string) {
	node := b.name(f.Node())
	//raftscope:covers lastingFault
	//raftscope:except Fault: it is the default
	//raftscope:except Cut Crash Stop: they have choices of their own
	switch c := f.Command.(type) {
	case grammar.Freeze:
		return node + " frozen", node + " continues."
	case grammar.Disk:
		if c.State == grammar.DiskNoSync {
			return node + " does not sync", "The disk of " + node + " flushes its cache, and syncs again."
		}
		if c.State == grammar.DiskUnreadable && b.View.Cache(c.Node).NoSync { // see endOf
			return node + " cannot read " + strconv.FormatUint(c.Index, 10), node + " can read that entry again."
		}
		return b.diskFault(c.Node), "The disk of " + node + " works again."
	case grammar.Bandwidth:
		return "thin links from " + b.names(c.Left), "They get the cluster's bandwidth again."
	case grammar.Timeouts:
		return b.name(c.Node) + " timeouts " + catalog.Factor(c.Factor).String(), "The timeouts are those of the cluster again."
	case grammar.CorruptRaft:
		return node + " " + c.Variable.ShortName() + " changed", node + " restarts, and raft sets its variables anew."
	}
	if _, canFire := f.End.(grammar.Clear); canFire {
		label, _ = injected.List{f}.Label(b.View.Roster())
		if f.IsArmed {
			label = f.ArmedLabel(b.View.Roster())
		}
		label = grid.Clean(b.alias.In(human.Clip(label, ruleMax)))
		if f.MayBeSpent {
			label += injected.SpentDoubt
		}
		return label, "The fault rule ends, and what it holds continues."
	}
	return "", ""
}

// endAll returns the choice that ends all faults of a list.
func (b *menuBuilder) endAll(active injected.List) MenuItem {
	remedies := active.Remedies(b.View)
	if len(active.Of(faultlist.Cut)) > 0 {
		remedies = slices.Insert(remedies, 0, injected.Remedy{End: grammar.Heal{}})
	}

	_, line := injected.Summary(remedies)
	end := MenuItem{Key: "0", Label: "end all these", Command: line, Effect: "Nodes that are not running stay as they are."}
	end.Action = pane.RunCommand{Line: line, Picked: true}
	return end
}

// endpoints returns between which nodes a request or its answer is on its way. ok is false for other operations.
func (b *menuBuilder) endpoints(m replay.MachineView) (from, to string, ok bool) {
	from, to, ok = m.Ends()
	if operationOf(b.View, m) == answer {
		from, to = to, from
	}
	return from, to, ok && catalog.IsMessage(m.Kind().Model())
}

// outlivesSender reports whether a message could arrive now, although its sender is not running.
func (b *menuBuilder) outlivesSender(m replay.MachineView) bool {
	from, to, ok := b.endpoints(m)
	return ok && !b.state(from).Up && b.state(to).Up && !b.IsCut(from, to)
}

// releaseLabel returns the label of the choice that releases an operation.
func (b *menuBuilder) releaseLabel(m replay.MachineView) string {
	ops := grammar.OpSelector{Kind: m.Kind().Model().Name(), Answers: operationOf(b.View, m) == answer}
	if operationOf(b.View, m) == apply {
		ops.Kind = grammar.FSM
	}
	what := injected.NounOf(ops)

	from, to, ok := b.endpoints(m)
	if !ok {
		return "release " + what + " on " + b.name(m.Node())
	}
	label := "release " + what + " from " + b.name(from) + " to " + b.name(to)
	if b.IsCut(from, to) {
		label += ": heal first"
	}
	return label
}

// released says what happens to an operation when it is released.
func (b *menuBuilder) released(m replay.MachineView) string {
	switch from, to, ok := b.endpoints(m); {
	case ok && b.IsCut(from, to) && facts.OptionsOf(b.View).Retransmits():
		return "Its link is cut, so TCP retransmits it until its deadline. To let it arrive at once, heal first."
	case ok && b.IsCut(from, to):
		return "It is dropped, because its link is cut. To let it arrive, heal first."
	case ok && b.state(to).Up:
		return "It continues to " + b.name(to) + " when the clock runs."
	}
	return "It continues."
}

func (b *menuBuilder) diskFault(node string) string {
	full, unreadable := b.BadDisk(node)
	if full {
		return b.name(node) + " disk full"
	}
	return b.name(node) + " cannot read " + grid.Clean(unreadable)
}

// linkCut is a group of cut links, and the command that heals them.
type linkCut struct {
	label string
	heal  grammar.Heal
}

func (b *menuBuilder) cutOffLabel(node string) string { return b.name(node) + " cut off" }

// cuts returns all cut links in as few groups as possible: first the nodes that are cut off
// from everyone, then groups of nodes, then single directions.
func (b *menuBuilder) cuts(active injected.List) (all []linkCut) {
	nodes := b.Roster()
	seen := map[[2]string]bool{}
	add := func(label string, left, right []string, oneWay bool) {
		all = append(all, linkCut{label, grammar.Heal{Left: left, Right: right, OneWay: oneWay}})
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
				return seen[[2]string{n, to}] || !active.Cuts(n, to) || !oneWay && !active.Cuts(to, n)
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
