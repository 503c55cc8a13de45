package voters

import (
	"slices"
	"strconv"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// Remedy ends a fault that keeps a voter from answering.
type Remedy struct {
	Label    string // "release n1's disk"
	Node     string // the voter
	Commands []grammar.Command
}

// Remedies returns what ends the faults behind the reasons of a table, each once. It leaves out those that have ended by v.
func (t Table) Remedies(v replay.View) (all []Remedy) {
	add := func(node string, reason facts.VoteReason) {
		r := remedyFor(v, node, reason)
		isNew := !slices.ContainsFunc(all, func(other Remedy) bool { return other.Label == r.Label })
		if len(r.Commands) > 0 && isNew {
			all = append(all, r)
		}
	}
	for _, row := range t.Rows {
		add(row.Node, row.Reason)
	}
	s, _ := facts.StalemateOf(v)
	for _, reason := range s.Out { // a voter can have answered before its fault
		add(reason.Node, reason)
	}
	return all
}

func remedyFor(v replay.View, voter string, r facts.VoteReason) Remedy {
	remedy := func(label string, commands ...grammar.Command) Remedy { return Remedy{label, voter, commands} }
	isFull, _ := facts.BadDisk(v, voter)
	lacksRoomToVote := isFull && !facts.FailsOnlyGrowth(v, voter)

	switch n := v.Node(r.Node); {
	case r.Cause == facts.VoterDown && n.Life == 0:
		return remedy("start "+r.Node, grammar.Start{Nodes: []string{r.Node}})
	case r.Cause == facts.VoterDown && !n.Up && !panicsAgain(v, r.Node):
		return remedy("restart "+r.Node, grammar.Restart{Node: r.Node})
	case r.Cause == facts.NodeFrozen && n.Frozen:
		return remedy("thaw "+r.Node, grammar.Thaw{Node: r.Node})
	case r.Cause == facts.LinkCut && v.IsCut(r.Node, r.Peer):
		return remedy("heal all partitions", grammar.Heal{})
	case r.Cause == facts.MainBlocked && r.Fault.Held(), r.Cause == facts.StoringVote && r.Fault.Held():
		return remedy("release "+voter+"'s disk", releases(v.Of(r.Op.Machine))...)
	case r.Cause == facts.MessageFault && r.Fault.By.Cause == catalog.HoldByRule && facts.RuleActsUntil(v, r.Op) == facts.Forever:
		return remedy("end "+ruleName(v, r.Fault.By.Rule), grammar.Clear{Rule: r.Fault.By.Rule})
	case r.Cause == facts.MessageFault && r.Fault.Held():
		return remedy("release the message of "+voter, releases(v.Of(r.Op.Machine))...)
	case r.Cause == facts.StoreFailed && lacksRoomToVote, r.Cause == facts.Refusal && lacksRoomToVote:
		return remedy("make room on "+voter+"'s disk", grammar.Disk{Node: voter, State: grammar.DiskHeal})
	}
	return Remedy{}
}

// panicsAgain reports whether raft has panicked over a node's log at its last start, and no command has changed its disk since.
func panicsAgain(v replay.View, node string) bool {
	life := v.Newest(catalog.Node, node)
	if !life.Known() || catalog.ParseCrash(life.Text(catalog.AttrReason)).Cause != catalog.PanicAtStart {
		return false
	}

	mayRepair := func(position uint32) bool {
		switch c := v.Timeline().CommandAt(int(position)).Done().(type) {
		case grammar.Forge:
			return slices.Contains(c.Nodes, node)
		case grammar.Disk:
			return c.Node == node
		case grammar.Clear: // a rule may have kept it from loading its snapshot
			return true
		}
		return false
	}
	earlier := len(facts.ViewBefore(v, life).Commands())
	return !slices.ContainsFunc(v.Commands()[earlier:], mayRepair)
}

// releases returns the commands that let a held operation continue. They also end its rules, which would hold the next one.
func releases(op replay.MachineView) (all []grammar.Command) {
	if !op.IsHeld() {
		return nil
	}
	holds := catalog.ParseHolds(op.Text(catalog.AttrHeldBy))
	if _, byHand := holds.Find(catalog.HoldByHand); byHand {
		all = append(all, grammar.Release{Machine: op.Ref()})
	}
	for _, h := range holds {
		if h.Cause == catalog.HoldByRule {
			all = append(all, grammar.Clear{Rule: h.Rule})
		}
	}
	return all
}

func ruleName(v replay.View, number int) string {
	if facts.InLesson(v) {
		return "this fault"
	}
	return "fault rule " + strconv.Itoa(number)
}
