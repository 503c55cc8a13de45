package injected

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// This file knows the language: which fault a command begins, and which ones it ends. A new fault that lasts needs a case in both.

// begin returns the fault that a command begins, or nil. The view ends before the command.
func begin(before replay.View, c recorded.Command) *history {
	if c.Class != grammar.FaultClass && c.Class != grammar.AdminClass && c.Class != grammar.EditClass {
		return nil
	}

	run := before.Timeline()
	h := &history{spent: never}
	h.Fault = Fault{Kind: Once, Command: c.Done(), Event: before.Events(), From: run.Event(before.Events()).At, To: facts.Forever}
	switch c := c.Done().(type) {
	case grammar.Cut:
		h.lastsOn(Cut, grammar.Heal(c), linksOf(c)...)
	case grammar.Bandwidth:
		c.Rate = facts.OptionsOf(before).Bandwidth
		h.lastsOn(Bandwidth, c, linksOf(c.Links())...)
	case grammar.Freeze:
		h.lastsOn(Freeze, grammar.Thaw{Node: c.Node}, Target{Node: c.Node})
	case grammar.Crash, grammar.Stop:
		h.lastsOn(Down, grammar.Restart{Node: grammar.NodeOf(c)}, Target{Node: grammar.NodeOf(c)})
	case grammar.CorruptRaft:
		h.lastsOn(Variable, grammar.Restart{Node: c.Node}, Target{Node: c.Node})
	case grammar.Disk:
		h.beginOnDisk(before, c)
	case grammar.Timeouts:
		if c.Factor == 1 {
			return nil
		}
		h.lastsOn(Timeouts, grammar.Timeouts{Node: c.Node, Factor: 1}, nodesOf(before, c.Node)...)
	case grammar.Fault:
		h.beginOnOperations(before, c)
	}
	return h
}

func (h *history) beginOnDisk(before replay.View, c grammar.Disk) {
	kind := BadDisk
	heal := grammar.Disk{Node: c.Node, State: grammar.DiskHeal}
	if c.State == grammar.DiskNoSync {
		kind = NoSync
		heal = grammar.SyncAgain(c.Node, before.Roster())
	}
	h.lastsOn(kind, heal, Target{Node: c.Node})
}

func (h *history) beginOnOperations(before replay.View, c grammar.Fault) {
	kind := Rule
	if c.Machine.Form != 0 {
		op := before.Find(c.Machine)
		if !op.Known() { // a long run has forgotten it, so it has ended
			return
		}
		kind = Single
		h.addHit(op.ID())
		h.spent = h.Event
	}

	h.Ops = facts.OpsOf(before, c)
	h.lastsOn(kind, nil, Target{cmp.Or(h.Ops.Node, h.Ops.From), h.Ops.To})
}

// endedBy returns the state in which a command leaves a fault for one of its targets.
func (h *history) endedBy(c grammar.Command, target Target) State {
	ends := func(kind Kind, isMeant bool, state State) State {
		if h.Kind == kind && isMeant {
			return state
		}
		return Active
	}

	switch c := c.(type) {
	case grammar.Heal:
		return ends(Cut, len(c.Left) == 0 || grammar.Cut(c).Covers(target.Node, target.Peer), Healed)
	case grammar.Bandwidth:
		return ends(Bandwidth, c.Links().Covers(target.Node, target.Peer), Ended)
	case grammar.Thaw:
		return ends(Freeze, c.Node == target.Node, Thawed)
	case grammar.Restart:
		return ends(Down, c.Node == target.Node, Restarted)
	case grammar.Start:
		return ends(Down, len(c.Nodes) == 0 || slices.Contains(c.Nodes, target.Node), Restarted)
	case grammar.CorruptRaft:
		old, _ := h.Command.(grammar.CorruptRaft)
		return ends(Variable, c.Node == old.Node && c.Variable == old.Variable && c.Peer == old.Peer, Ended)
	case grammar.Disk:
		old, _ := h.Command.(grammar.Disk)
		isThisOne := c.Only == old.State && c.Index == old.Index
		heals := c.Node == old.Node && c.State == grammar.DiskHeal && (c.Only == "" || isThisOne)
		return cmp.Or(ends(BadDisk, heals, Healed), ends(NoSync, heals, Healed))
	case grammar.Timeouts:
		return ends(Timeouts, names(c.Node, target.Node), Ended)
	case grammar.Clear:
		return ends(Rule, c.All || c.Rule == h.Rule, Cleared)
	}
	return Active
}

func linksOf(c grammar.Cut) (all []Target) {
	for from, to := range c.EachLink {
		all = append(all, Target{from, to})
	}
	return all
}

func nodesOf(v replay.View, word string) (all []Target) {
	for _, node := range v.Roster() {
		if names(word, node) {
			all = append(all, Target{Node: node})
		}
	}
	return all
}

// names reports whether a command's word for nodes includes a node.
func names(word, node string) bool { return word == node || word == cond.AllNodes }
