package cluster

import (
	"slices"

	"raftscope/replay/grammar"
)

// faultEffect is what a fault or a client does to one part of the cluster, like one direction of a link.
type faultEffect struct {
	part  string          // equal for effects on the same part
	undo  grammar.Command // restores the part's state from before; nil if the fault changes nothing
	lasts func() bool     // false once it has ended in another way
}

// undoneBy returns an effect on the part that a command repairs. If that is faulty already, there is nothing to undo.
func undoneBy(undo grammar.Command, already bool, lasts func() bool) faultEffect {
	e := faultEffect{undo.String(), undo, lasts}
	if already {
		e.undo = nil
	}
	return e
}

// effectsOf returns the effects that a command is about to have. Each verb that takes for= needs a case.
func (w *World) effectsOf(cmd grammar.Command) (all []faultEffect) {
	add := func(undo grammar.Command, lasts func() bool) { all = append(all, undoneBy(undo, lasts(), lasts)) }
	//raftscope:covers lastingFault
	switch c := cmd.(type) {
	case grammar.Cut:
		for _, l := range linksOf(c) {
			add(l.heal(), func() bool { return w.net.IsCut(l.from, l.to) })
		}
	case grammar.Bandwidth:
		for _, l := range linksOf(c.Links()) {
			undo := grammar.Bandwidth{Left: []string{l.from}, Right: []string{l.to}, OneWay: true, Rate: w.net.Rate(l.from, l.to)}
			all = append(all, faultEffect{"rate " + l.from + " " + l.to, undo, func() bool { return true }})
		}
	case grammar.Fault:
		rule := w.faults.Made() + 1
		add(grammar.Clear{Rule: rule}, func() bool {
			return slices.ContainsFunc(w.Rules(), func(r grammar.RuleState) bool { return r.N == rule })
		})
	case grammar.Freeze:
		add(grammar.Thaw{Node: c.Node}, func() bool { return w.faults.Frozen(c.Node) })
	case grammar.Disk:
		add(grammar.Disk{Node: c.Node, State: grammar.DiskHeal, Only: c.State, Index: c.Index}, func() bool { return w.hasDiskFault(c) })
	case grammar.Crash, grammar.Stop:
		if n := w.nodes[grammar.NodeOf(c)]; n != nil {
			ended := n.life
			isDown := n.up() == nil || ended.stopping.Load()
			all = append(all, undoneBy(grammar.Restart{Node: n.name}, isDown, func() bool { return n.life == ended }))
		}
	case grammar.Client:
		i := len(w.background)
		add(grammar.ClientStop{N: i + 1}, func() bool { return i < len(w.background) && w.background[i].runs() })
	}
	return all
}

type linkDirection struct{ from, to string }

func linksOf(c grammar.Cut) (all []linkDirection) {
	for _, a := range c.Left {
		for _, b := range c.Right {
			if all = append(all, linkDirection{a, b}); !c.OneWay {
				all = append(all, linkDirection{b, a})
			}
		}
	}
	return all
}

func (l linkDirection) heal() grammar.Heal {
	return grammar.Heal{Left: []string{l.from}, Right: []string{l.to}, OneWay: true}
}

// shortenUndo words the commands that end a fault as a user would. Recordings have the result, so it must not change.
func (w *World) shortenUndo(fault grammar.Command, undo []grammar.Command) []grammar.Command {
	switch c := fault.(type) {
	case grammar.Cut:
		if len(undo) == len(linksOf(c)) {
			return []grammar.Command{grammar.Heal(c)}
		}
		for i := 0; i+1 < len(undo); i++ { // the two directions of a link are next to each other
			if heal := undo[i].(grammar.Heal); undo[i+1].String() == (linkDirection{heal.Right[0], heal.Left[0]}).heal().String() {
				heal.OneWay = false
				undo = slices.Replace(undo, i, i+2, grammar.Command(heal))
			}
		}
	case grammar.Disk:
		remaining := len(w.faults.Unreadable(c.Node)) + int(asNumber(w.faults.Full(c.Node))+asNumber(w.skipsSyncs(c.Node))) - len(undo)
		for _, e := range w.expiries {
			if other, ok := e.undo.(grammar.Disk); ok && other.Node == c.Node && w.isDue(e) {
				remaining--
			}
		}
		if remaining == 0 {
			return []grammar.Command{grammar.Disk{Node: c.Node, State: grammar.DiskHeal}}
		}
	}
	return undo
}
