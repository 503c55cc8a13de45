package injected

import (
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// matchCounter counts the matches of a rule.
type matchCounter func(replay.View, *faultlist.Fault) facts.RuleMatches

// at returns a fault at a moment after its start.
func at(v replay.View, listed *faultlist.Fault, matchesOf matchCounter) Fault {
	status := v.Injected().Status(listed)
	f := Fault{Origin: listed.Origin, To: facts.Forever, State: status.State}
	f.Scope = status.Scope
	f.endAt(status.To, status.State)

	//raftscope:covers listedFault
	//raftscope:except Cut NoSync Bandwidth Timeouts Once: nothing but a command ends them
	switch f.Kind {
	case faultlist.Single, faultlist.Rule:
		f.followOperations(v, listed, matchesOf)
	case faultlist.Freeze, faultlist.Variable:
		f.endAt(f.endOfLife(v), faultlist.Ended)
	case faultlist.Down:
		if next := f.nextLife(v); next != nil { // adding a member can start it too
			f.endAt(next.Born(), faultlist.Restarted)
		}
	case faultlist.BadDisk:
		f.endAt(f.endOfDamage(v), faultlist.Ended)
	}
	return f
}

// endAt ends a fault, unless it has ended by then. The time can be facts.Forever.
func (f *Fault) endAt(at sm.Time, state faultlist.State) {
	if at < f.To {
		f.To = max(at, f.From)
		f.State = state
		f.End = nil
	}
}

// followOperations sets what a fault holds. One that can hit nothing else ends with its effect on the last operation.
func (f *Fault) followOperations(v replay.View, listed *faultlist.Fault, matchesOf matchCounter) {
	c := f.Command.(grammar.Fault)
	if c.Verb == grammar.Hold || c.Verb == grammar.Reorder {
		f.Held = f.held(v)
	}
	f.IsArmed = f.isArmed(v, listed)
	if f.Kind == faultlist.Rule && c.Count == 0 {
		return
	}

	matches := matchesOf(v, listed)
	if !matches.IsSpent {
		f.MayBeSpent = matches.MayBeSpent && f.Lasts() && len(f.Held) == 0
		return
	}

	f.End = nil
	if len(f.Held) > 0 {
		f.End = grammar.Release{All: true}
		return
	}

	end := max(v.LastEffect(listed), matches.LastUnseen)
	if f.Kind == faultlist.Rule {
		f.endAt(end, faultlist.Spent)
	} else {
		f.endAt(end, faultlist.Ended)
	}
}

// held returns the operations that the fault holds.
func (f *Fault) held(v replay.View) (all []replay.MachineView) {
	isOwn := func(by catalog.Hold) bool { return by.Cause != catalog.HoldFreeze && by.Rule == f.Rule }
	for _, op := range v.Held() {
		isSelected := f.Kind == faultlist.Rule || op.Machine.ID() == f.Op
		if isSelected && slices.ContainsFunc(catalog.ParseHolds(op.By), isOwn) {
			all = append(all, v.Of(op.Machine))
		}
	}
	return all
}

// lives returns those of the fault's node that began before the fault, and the others.
func (f *Fault) lives(v replay.View) (before, after []*replay.Machine) {
	all := v.ByKindOn(catalog.Node, f.Node())
	n := sort.Search(len(all), func(i int) bool { return all[i].BornEvent() > f.Event })
	return all[:n], all[n:]
}

// nextLife returns the first life after the fault in which raft runs, or nil.
func (f *Fault) nextLife(v replay.View) *replay.Machine {
	_, after := f.lives(v)
	for _, life := range after {
		if !v.Of(life).IsRecovery() && facts.FirstEntered(v, life, catalog.Follower) != facts.Forever {
			return life
		}
	}
	return nil
}

// endOfLife returns when the process ended that the fault has hit, or facts.Forever. A leader's variables end with its leadership.
func (f *Fault) endOfLife(v replay.View) sm.Time {
	before, _ := f.lives(v)
	if len(before) == 0 { // a long run has forgotten it
		return f.From
	}

	if c, ok := f.Command.(grammar.CorruptRaft); ok && c.Variable.Spec().OfLeader {
		if down, ok := facts.StepDownAfter(v, c.Node, f.Event); ok {
			return down.At
		}
	}
	return facts.EndOf(v, before[len(before)-1])
}

// endOfDamage returns when an unreadable entry left its disk, or facts.Forever.
func (f *Fault) endOfDamage(v replay.View) sm.Time {
	c := f.Command.(grammar.Disk)
	isGone := func(then replay.View) bool {
		_, unreadable := facts.BadDisk(then, c.Node)
		return then.Node(c.Node).Up && unreadable == ""
	}
	if c.State != grammar.DiskUnreadable || !isGone(v) {
		return facts.Forever
	}
	return facts.FirstView(v, min(v.Timeline().EndOfInstant(f.Event), v.Events()), isGone).Now()
}
