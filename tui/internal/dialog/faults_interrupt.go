package dialog

import (
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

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
