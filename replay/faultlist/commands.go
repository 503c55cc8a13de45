package faultlist

import (
	"cmp"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// This file knows the language: which fault a command begins, and which ones it ends. A new fault that lasts needs a case in both.

// begin returns the fault that a command begins, if there is one.
func begin(by Command) (o Origin, ok bool) {
	interferes := by.Class == grammar.FaultClass || by.Class == grammar.AdminClass || by.Class == grammar.EditClass
	if !interferes || by.Typed == nil {
		return o, false
	}

	o = Origin{Kind: Once, Command: by.Typed, Event: by.Event, From: by.At}
	//raftscope:covers faultCommand
	//raftscope:except Truncate Timeout: they do not last
	switch c := by.Typed.(type) {
	case grammar.Cut:
		o.lastsOn(Cut, grammar.Heal(c), linksOf(c)...)
	case grammar.Bandwidth:
		c.Rate = by.Options.Bandwidth
		o.lastsOn(Bandwidth, c, linksOf(c.Links())...)
	case grammar.Freeze:
		o.lastsOn(Freeze, grammar.Thaw{Node: c.Node}, Target{Node: c.Node})
	case grammar.Crash, grammar.Stop:
		o.lastsOn(Down, grammar.Restart{Node: grammar.NodeOf(c)}, Target{Node: grammar.NodeOf(c)})
	case grammar.CorruptRaft:
		o.lastsOn(Variable, grammar.Restart{Node: c.Node}, Target{Node: c.Node})
	case grammar.Disk:
		if c.State == grammar.DiskNoSync {
			o.lastsOn(NoSync, grammar.SyncAgain(c.Node, by.Nodes), Target{Node: c.Node})
		} else {
			o.lastsOn(BadDisk, grammar.Disk{Node: c.Node, State: grammar.DiskHeal}, Target{Node: c.Node})
		}
	case grammar.Timeouts:
		if c.Factor == 1 {
			return o, false
		}
		o.lastsOn(Timeouts, grammar.Timeouts{Node: c.Node, Factor: 1}, by.nodesCalled(c.Node)...)
	case grammar.Fault:
		if c.Machine.Form == 0 {
			o.aimsAt(Rule, c.Ops, 0)
		} else {
			o.aimsAt(Single, by.Ops, by.Op)
		}
	}
	return o, true
}

func (o *Origin) lastsOn(kind Kind, end grammar.Command, scope ...Target) {
	o.Kind = kind
	o.End = end
	o.Scope = scope
}

func (o *Origin) aimsAt(kind Kind, ops grammar.OpSelector, op sm.ID) {
	o.lastsOn(kind, nil, Target{cmp.Or(ops.Node, ops.From), ops.To})
	o.Ops = ops
	o.Op = op
}

// endBy ends the faults that a command ends or replaces.
func (h *History) endBy(by Command) {
	//raftscope:covers repairCommand
	//raftscope:except Release: package injected ends a hold with its operation
	switch c := by.Typed.(type) {
	case grammar.Heal:
		links := linksOf(grammar.Cut(c))
		if len(c.Left) == 0 {
			links = h.targets(Cut, by.Event)
		}
		h.end(by, Cut, Healed, nil, links...)
	case grammar.Bandwidth:
		h.end(by, Bandwidth, Ended, nil, linksOf(c.Links())...)
	case grammar.Thaw:
		h.end(by, Freeze, Thawed, nil, Target{Node: c.Node})
	case grammar.Restart:
		h.end(by, Down, Restarted, nil, Target{Node: c.Node})
	case grammar.Start:
		nodes := nodesOf(c.Nodes)
		if len(nodes) == 0 {
			nodes = h.targets(Down, by.Event)
		}
		h.end(by, Down, Restarted, nil, nodes...)
	case grammar.CorruptRaft:
		isReplaced := func(f *Fault) bool {
			old := f.Command.(grammar.CorruptRaft)
			return c.Variable == old.Variable && c.Peer == old.Peer
		}
		h.end(by, Variable, Ended, isReplaced, Target{Node: c.Node})
	case grammar.Disk:
		isHealed := func(f *Fault) bool {
			old := f.Command.(grammar.Disk)
			return c.Only == "" || c.Only == old.State && c.Index == old.Index
		}
		if c.State == grammar.DiskHeal {
			h.end(by, BadDisk, Healed, isHealed, Target{Node: c.Node})
			h.end(by, NoSync, Healed, isHealed, Target{Node: c.Node})
		}
	case grammar.Timeouts:
		h.end(by, Timeouts, Ended, nil, by.nodesCalled(c.Node)...)
	case grammar.Clear:
		h.end(by, Rule, Cleared, func(f *Fault) bool { return f.IsClearedBy(c) }, everywhere)
	}
}

// IsClearedBy reports whether a command names the rule.
func (o *Origin) IsClearedBy(c grammar.Clear) bool { return c.All || c.Rule == o.Rule }

func linksOf(c grammar.Cut) (all []Target) {
	for from, to := range c.EachLink {
		if len(all) == scopeMax {
			break
		}
		all = append(all, Target{from, to})
	}
	return all
}

func nodesOf(names []string) (all []Target) {
	for _, name := range names {
		all = append(all, Target{Node: name})
	}
	return all
}

// nodesCalled returns the nodes that a word of the command stands for.
func (c Command) nodesCalled(word string) []Target {
	if word == cond.AllNodes {
		return nodesOf(c.Nodes)
	}
	return []Target{{Node: word}}
}
