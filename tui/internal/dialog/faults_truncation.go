package dialog

import (
	"strconv"
	"strings"

	"raftscope/engine/truncation"
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// TruncationOptions is what the menu of truncations needs besides the scene.
type TruncationOptions struct {
	Running bool // time passes while the user chooses

	// If the write at the cursor has no plan, and no time passes: the result of truncation.LastChance.
	Chance   truncation.LossChance
	NoChance error

	Sent SentWrite // of the write at the cursor, if that is acknowledged, and no time passes
}

// TruncationMenu returns the menu that asks what to truncate: the write or the entry at the cursor, or new entries on a node.
func TruncationMenu(s *pane.Scene, offer TruncationOptions) *Menu {
	b := &menuBuilder{View: s.View, alias: s.Alias}

	// In real time, a write only stays at risk if it is stuck.
	stake, hasStake := LossTargetAt(s)
	isLive := s.Traffic != nil
	if hasStake && offer.Running {
		hasStake = !isLive && stake.Entry != nil && !stake.IsSafe(s.View)
	}

	var items []MenuItem
	if s.Node == "" && (!hasStake || isLive) { // the cursor of the live view is on any write
		items = append(items, b.newEntries(""))
	}
	if hasStake {
		it := b.loss(stake, offer)
		it.times = b.newEntries(s.Node).times
		items = append(items, it)
	}
	items = append(items, b.acknowledgedWrite(offer.Sent)...)

	marked := 0
	if s.Node != "" {
		marked = len(items)
		items = append(items, b.newEntriesNear(s.Node)...)
	}
	items = append(items, b.nodeChoice(), b.wayChoice(), b.interruptOnAny(s.Node))

	alignRemarks(items)
	menu := NewMenu(MenuPage{Title: "truncate what?", Columns: []MenuColumn{{Items: items}}})
	menu.at = marked
	menu.ForOneMoment = !offer.Running
	return menu
}

// CanLoseNewEntries reports whether the menu has a plan for that, on any node.
func CanLoseNewEntries(v replay.View) bool {
	_, err := truncation.PlanFor(truncation.ClusterAt(v), grammar.Truncate{Entries: 1, NoWait: true})
	return err == nil
}

// newEntriesNear offers new entries on a node. If only other nodes can lose any, that choice comes first.
func (b *menuBuilder) newEntriesNear(name string) []MenuItem {
	own := b.newEntries(name)
	if own.Refused == "" {
		return []MenuItem{own}
	}
	if other := b.newEntries(""); other.Refused == "" {
		return []MenuItem{other, own}
	}
	return []MenuItem{own}
}

// nodeChoice opens a menu that has new entries on each node.
func (b *menuBuilder) nodeChoice() MenuItem {
	var items []MenuItem
	for _, name := range b.Roster() {
		items = append(items, b.newEntries(name))
	}
	alignRemarks(items)

	return MenuItem{
		Label:  "new entries on…",
		Effect: "Choose the node that loses them.",
		Menu:   NewMenu(MenuPage{Title: "truncate on which node?", Columns: []MenuColumn{{Items: items}}}),
		times:  func(n int) MenuItem { return b.truncation("", n) },
	}
}

func (b *menuBuilder) planFor(goal grammar.Truncate) (truncation.Plan, error) {
	if b.cluster == nil {
		b.cluster = new(truncation.ClusterAt(b.View))
	}
	return truncation.PlanFor(*b.cluster, goal)
}

// planned returns an item with the planner's answer to a truncation. own is the request that it is about, or the zero view.
func (b *menuBuilder) planned(action pane.InjectTruncation, own replay.MachineView) (MenuItem, truncation.Plan) {
	it := MenuItem{Command: action.Goal.String(), Action: action}
	plan, err := b.planFor(action.Goal)
	if err != nil {
		it.Refused = "Not possible: " + b.sentences(err.Error())
		return it, truncation.Plan{}
	}
	it.Effect = b.sentences(plan.Explain(b.View, own))
	return it, plan
}

func (b *menuBuilder) sentences(text string) string {
	return b.alias.In(human.Sentence(grid.Clean(text)))
}

// alignRemarks moves the remarks of some items into a column after their labels.
func alignRemarks(items []MenuItem) {
	width := 0
	for _, it := range items {
		width = max(width, grid.Width(it.Label))
	}

	for i, it := range items {
		items[i].Label += strings.Repeat(" ", width-grid.Width(it.Label)+footGap) + it.remark
	}
}

// newEntries offers to make a node lose one new entry, or as many as a digit says. Without a name, the cluster chooses the node.
func (b *menuBuilder) newEntries(name string) MenuItem {
	it := b.truncation(name, 1)
	it.Key = ""
	it.Label = "new entries on " + b.name(name)
	it.times = func(n int) MenuItem { return b.truncation(name, n) }

	switch leader, _ := b.leader(); name {
	case "":
		it.Label = "new entries"
		it.remark = "on the node with the shortest plan"
	case leader:
		it.Label += " " + string(theme.Leader)
	}
	return it
}

// truncate offers to make a node truncate its log.
func (b *menuBuilder) truncate(name string) MenuItem {
	it := b.truncation(name, 1)
	it.Key, it.Label, it.Command = "X", "truncate its log…", grammar.Truncate{Node: name, NoWait: true}.String()
	it.Action, it.Menu = nil, NewMenu(b.truncations(name))
	return it
}

func (b *menuBuilder) truncations(name string) MenuPage {
	p := MenuPage{Title: "truncate the log of " + b.name(name), About: "how many entries?"}
	p.Columns = make([]MenuColumn, 3)
	for i := range 9 {
		c := &p.Columns[i/3]
		c.Items = append(c.Items, b.truncation(name, i+1))
	}
	return p
}

// truncation offers to make a node lose n entries.
func (b *menuBuilder) truncation(name string, n int) MenuItem {
	it, plan := b.planned(pane.InjectTruncation{Goal: grammar.Truncate{Node: name, Entries: n, NoWait: true}}, replay.MachineView{})
	it.Key = strconv.Itoa(n)
	it.Label = human.Plural(n, "entry")
	if plan.MustLead() {
		it.remark = "becomes the leader first"
	}
	return it
}

// A truncation is only in flight for a few milliseconds. These choices add a rule for the next one, before it begins.

const interruptEffect = "Hold or fail the next truncation, or crash its node. Then press X."

// interrupt opens the faults of the next truncation on some nodes.
func (b *menuBuilder) interrupt(g nodeGroup) MenuItem {
	return MenuItem{Key: "%", Label: "interrupt a truncation…", Effect: interruptEffect, Menu: NewMenu(b.interruptions(g))}
}

// interruptOnAny is interrupt with a row to choose the nodes. At first, that is the named node, or else the leader.
func (b *menuBuilder) interruptOnAny(name string) MenuItem {
	return MenuItem{Label: "interrupt it…", Effect: interruptEffect, Menu: b.withNodeBoxes(b.orLeader(name), b.interruptions)}
}

func (b *menuBuilder) interruptions(g nodeGroup) MenuPage {
	choice := func(key, label string, f grammar.Fault, effect string) MenuItem {
		return b.onEach(g, func(g nodeGroup) MenuItem {
			return item(key, label, onceRule(catalog.Truncate.Name(), g, f), g.textFor(effect, effect))
		})
	}

	return MenuPage{Title: "the next truncation on " + g.name, Columns: []MenuColumn{{Items: []MenuItem{
		choice("H", "hold it", grammar.Fault{Verb: grammar.Hold},
			"The old entries stay on NODE until you release it. The new ones wait."),
		choice("f", "fail it", grammar.Fault{Verb: grammar.Fail, With: "EIO"},
			"DeleteRange returns an I/O error, and the old entries stay on NODE."),
		choice("<", "crash before it", grammar.Fault{Verb: grammar.CrashAt},
			"The crash comes before DeleteRange takes effect, so the old entries stay on NODE."),
		choice("a", "crash after it", grammar.Fault{Verb: grammar.CrashAt, After: true},
			"The crash comes after DeleteRange, and before the new entries are stored on NODE."),
	}}}}
}
