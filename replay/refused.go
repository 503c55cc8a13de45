package replay

import (
	"slices"

	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A command is recorded before it runs, and no event says that the cluster refused it. This file derives that. A refused
// command has no events, and no virtual time passes until the next command. So any event before that one proves that it ran.

// takeCommand handles the command at a position.
func (t *Timeline) takeCommand(e *sm.Event, at uint32) {
	push(&t.commands, at)
	t.unproven = nil
	before, c := View{t: t, n: at}, t.ParseCommand(e.Text)
	switch line := before.clusterLine(); {
	case t.carrying && t.CommandAt(int(at)).Refused: // the keyframe has said so
		return
	case t.carrying || line == nil || e.Seq != uint64(at)+1 || c.Class.Passive(): // without all events, the state is not known
	case before.refuses(c.Typed), !line.Wall && before.showsAtOnce(c.Typed):
		t.setRefused(int(at), true)
		if !line.Wall { // the wall clock brings events anyway
			t.unproven = &valueStep[sm.Event]{at, *e}
		}
		return
	}
	t.noteCommand(e, at)
}

// proveCommand withdraws the refusal of the newest command, if the event after it shows that it ran or may have run.
func (t *Timeline) proveCommand(next *sm.Event) {
	if c := t.unproven; next.Type != sm.Command || next.Seq != c.value.Seq+1 {
		t.unproven = nil
		t.setRefused(int(c.event), false)
		t.noteCommand(&c.value, c.event)
	}
}

// showsAtOnce reports whether a command always has an event before the next command, unless it is refused.
func (v View) showsAtOnce(c grammar.Command) bool {
	//raftscope:covers faultCommand
	//raftscope:except Cut Bandwidth Freeze Stop Crash Truncate: a missing event is not taken as a refusal of these
	switch c := c.(type) {
	case grammar.Write, grammar.Read, grammar.Start, grammar.Restart, grammar.Forge, grammar.Recover, grammar.Change, grammar.Transfer, grammar.Restore:
		return true
	case grammar.Timeout, grammar.CorruptRaft:
		return true
	case grammar.Fault:
		return c.Machine.Form != 0
	case grammar.Timeouts:
		return v.runsRaft(c.Node)
	case grammar.Disk:
		return v.runsRaft(c.Node)
	}
	return false
}

func (v View) runsRaft(node string) bool {
	n := v.Node(node)
	return n.Up && n.Role != catalog.Alone
}

// refuses reports whether the state of the cluster rules a command out. Only the writer may call it, for the newest event.
func (v View) refuses(c grammar.Command) bool {
	rules := v.Injected().StandingRules()
	switch c := c.(type) {
	case grammar.Fault:
		return c.Machine.Form == 0 && len(rules) == faultlist.RulesMax || c.Machine.Form != 0 && !v.Find(c.Machine).Known()
	case grammar.Clear:
		return !slices.ContainsFunc(rules, func(r *faultlist.Fault) bool { return r.IsClearedBy(c) })
	case grammar.Release:
		if c.All {
			return len(v.t.held.set(v.n)) == 0
		}
		m := v.Find(c.Machine)
		return !m.Known() || !m.IsHeld()
	case grammar.Heal:
		return len(c.Left) > 0 && !slices.ContainsFunc(v.Injected().CutLinks(), func(l faultlist.Target) bool { return grammar.Cut(c).Covers(l.Node, l.Peer) })
	}
	name := grammar.NodeOf(c)
	if name == "" || name == grammar.LeaderNode {
		return false
	}
	is, disk := v.Node(name), v.Injected().Disk(name)
	alone := is.Up && is.Role == catalog.Alone
	n := grammar.NodeStatus{Up: is.Up && !alone, Queue: alone, Stopping: is.Up && is.Stopping, Frozen: is.Up && is.Frozen, Full: disk.Full, Lost: len(disk.Unreadable) > 0}
	n.NoSync = v.Cache(name).NoSync
	if n.Refuses(c) == nil {
		return false
	}
	// No event says that an abrupt stop has begun, or that a queue is closing.
	n.Stopping = n.Stopping || alone || n.Up && v.isToldToStop(name)
	return n.Refuses(c) != nil
}
