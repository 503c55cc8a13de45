package truncation

import (
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file follows a truncation that loses an acknowledged write. Each stage of its plan has a note, and is an Injection. The
// entry is committed all along, so here only a rival entry decides its fate.

// forgets reports whether the truncation loses an acknowledged write.
func (in Injection) forgets() bool { return in.Way != "" }

// withForgetting returns the injection for a note of such a plan. The receiver has the note's goal and the plan's newest cut.
func (in Injection) withForgetting(plan catalog.Plan) Injection {
	f := plan.Forgetting
	for way, name := range faultNames {
		if name == f.Fault {
			in.Way = way
		}
	}
	in.Forgetters = strings.Split(f.Nodes, ",")
	in.Crashed = nil
	if named, ok := grammar.Lenient("truncate " + f.Write).(grammar.Truncate); ok {
		in.write = named.Machine
	}

	if in.awaitsOK = plan.Depends; in.awaitsOK { // its cut only keeps the entry from some nodes
		in.Goal = Goal{f.Leader, catalog.Position{Term: f.Term}}
		in.CutOff, in.others = without(in.others, in.Forgetters), slices.Concat(in.CutOff, in.Forgetters)
	}
	return in
}

func without(nodes, but []string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return slices.Contains(but, node) })
}

// bypassed returns the nodes that never get the entry.
func (in Injection) bypassed() []string { return without(in.others, in.Forgetters) }

// at returns the truncation as far as a later moment shows it: with its entry, or as the next stage of its plan.
func (in Injection) at(v replay.View) Injection {
	if !in.awaitsOK {
		return in
	}

	call := v.Find(in.write)
	isOutdated := func(now sm.Time) bool { return call.Known() && !call.Open() && now > call.Since() }
	next := Tracker{run: v.Timeline(), cut: grammar.Cut{Left: in.bypassed(), Right: slices.Concat(in.CutOff, in.Forgetters)}}
	commands := v.Commands()
	first, _ := slices.BinarySearch(commands, uint32(in.Event+1))
	for _, event := range commands[first:] {
		if isOutdated(next.run.Event(int(event)).At) {
			break
		}

		next.read(int(event))
		if len(next.all) > 0 {
			return next.all[0].at(v)
		}
		if isUndone := len(next.cut.Left) == 0; isUndone {
			in.givenUp = true
			return in
		}
	}

	// The next stage follows in the instant of the ok, unless a branch has left it out.
	in.givenUp = isOutdated(v.Now()) || facts.IsIn(call, catalog.Failed)
	if entry := v.Outcome(call.Machine).Entry; entry != nil {
		_, in.Index, _ = entry.Position()
	}
	return in
}

// stageBeforeFaults returns the stage of a truncation that awaitsOK.
func (in Injection) stageBeforeFaults(v replay.View) Stage {
	switch {
	case in.givenUp:
		return Ended
	case facts.IsIn(v.Find(in.write), catalog.Done):
		return Forgetting
	}
	return Acknowledging
}

// fateAfterOK is fate for such a truncation.
func (in Injection) fateAfterOK(v replay.View) string {
	switch {
	case in.givenUp:
		return ""
	case in.awaitsOK:
		return replay.FateUndecided
	}

	entry := in.entry(v)
	fate := v.Fate(entry.Machine)
	isTruncated := len(in.removals(v)) > 0
	isLost := isTruncated || isGone(fate) || v.CommittedInstead(entry.Machine) != nil
	switch {
	case isLost && len(in.holders(v)) > 0:
		return replay.FateLost
	case isTruncated:
		return replay.FateTruncated
	case isGone(fate):
		return fate
	case isLost:
		return replay.FateReplaced
	case fate == "" || in.hasSurvived(v):
		return fate
	}
	return replay.FateUndecided
}

// hasSurvived reports whether a node beyond the cut has committed the entry after the faults.
func (in Injection) hasSurvived(v replay.View) bool {
	return slices.ContainsFunc(in.others, func(node string) bool { return in.isOn(v, node) && v.Node(node).Commit >= in.Index })
}

// keepsCommitted is isOn for such a truncation. A node that has compacted the entry keeps it until it gets another snapshot.
func (in Injection) keepsCommitted(v replay.View, own replay.MachineView) bool {
	if !own.Known() {
		return false
	}
	if isForgotten := !in.awaitsOK && own.BornEvent() < in.Event && slices.Contains(in.Forgetters, own.Node()); isForgotten {
		return false
	}

	switch own.StateName() {
	case catalog.Created:
		return own.Open()
	case catalog.Compacted:
		return !in.hasDoneSince(v, catalog.Install, own.Node())
	case catalog.Truncated, catalog.Replaced, catalog.Overwritten, catalog.Failed:
		return false
	}
	return true
}

// hasDoneSince reports whether an operation of a node has succeeded after the injection.
func (in Injection) hasDoneSince(v replay.View, kind *sm.Kind, node string) bool {
	for op := range v.Recent(kind, node, keyframe.RareKept) {
		if facts.IsIn(op, catalog.Done) && facts.LastMove(op) > in.Event {
			return true
		}
	}
	return false
}

// awaitedAfterOK returns what decides the fate of such a truncation.
func (p Progress) awaitedAfterOK() (next cond.Cond) {
	if p.awaitsOK {
		if p.Stage == Forgetting { // on a branch without the next stage
			return nil
		}
		return hasEnded(p.write)
	}

	next = cond.CommitTerm{Op: cond.Greater, N: p.Term}
	for _, node := range p.bypassed() {
		next = either(next, cond.Index{What: cond.Commit, Node: node, Op: cond.GreaterEqual, N: p.Index})
	}
	return next
}

// forgetMilestones is the situation of such a truncation. It leaves out all messages and most nodes, so its steps are few.
type forgetMilestones struct {
	stage  Stage
	fate   string
	healer Healer

	onLeader     bool  // the entry is stored there
	onForgetters bool  // on all of them
	deposed      bool  // the old leader has stepped down, or that no longer matters
	campaigns    bool  // a node beyond the cut
	vote         sm.ID // the newest that a forgetter has granted
	leader       string
	running      int // nodes
}

func (in Injection) milestones(v replay.View) forgetMilestones {
	lacks := func(node string) bool {
		return !in.isOn(v, node) || facts.IsIn(v.Entry(node, in.Term, in.Index), catalog.Created)
	}

	p := in.outline(v)
	m := forgetMilestones{
		stage: p.Stage, fate: p.Fate, healer: p.Healer,
		onLeader:     !lacks(in.Node),
		onForgetters: !slices.ContainsFunc(in.Forgetters, lacks),
		campaigns:    in.hasCampaign(v),
		leader:       in.newLeader(v),
		running:      len(working(v, v.Roster())),
	}
	m.deposed = m.campaigns || in.oldLeader(v) == ""
	if m.leader == "" { // a late vote decides nothing
		for _, node := range in.Forgetters {
			m.vote = max(m.vote, newestVote(v, node))
		}
	}
	return m
}

// newestVote returns the newest vote that a node has granted, or 0. A pre-vote does not count.
func newestVote(v replay.View, node string) sm.ID {
	for vote := range v.Recent(catalog.Vote, node, keyframe.RareKept) {
		if facts.IsIn(vote, catalog.Done) && facts.IsKind(facts.CauseAs(v, vote, catalog.ArrivesAs), catalog.VoteRPC) {
			return vote.ID()
		}
	}
	return 0
}

// hasCampaign reports whether a node beyond the cut has begun an election since the faults.
func (in Injection) hasCampaign(v replay.View) bool {
	e := in.campaign(v)
	return !in.awaitsOK && e.Known() && e.BornEvent() > in.Event
}

// isOwnRemoval reports whether an operation removes the entry from the goal's node.
func (in Injection) isOwnRemoval(v replay.View, op replay.MachineView) bool {
	return facts.IsKind(op, catalog.Truncate) && op.Node() == in.Node && in.isOn(v, in.Node)
}
