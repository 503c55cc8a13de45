package injected

import (
	"math"
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// history is a fault with all that a Tracker has read about it, which can be more than a view has. Its numbers are positions of events.
type history struct {
	Fault // as it began

	ends  []int // for each of its Scope, the command that has ended it there
	final State // after the last of these

	hits  []sm.ID // sorted. Only a Single and a Rule with a count have them
	spent int     // from when it hits no other operation
}

// never is the position of an event that has not been read.
const never = math.MaxInt

func (h *history) lastsOn(kind Kind, end grammar.Command, scope ...Target) {
	h.Kind = kind
	h.End = end
	h.Scope = scope
	h.ends = slices.Repeat([]int{never}, len(scope))
}

func (h *history) addHit(op sm.ID) {
	if at, found := slices.BinarySearch(h.hits, op); !found {
		h.hits = slices.Insert(h.hits, at, op)
	}
}

// endBy notes what the command at a position ends.
func (h *history) endBy(c grammar.Command, event int) {
	for i, target := range h.Scope {
		if state := h.endedBy(c, target); state != Active && h.ends[i] == never {
			h.ends[i] = event
			h.final = state
		}
	}
}

// mayLast reports whether the fault has begun within a number of events, and no command has ended all of it.
func (h *history) mayLast(events int) bool {
	return h.Event < events && slices.ContainsFunc(h.ends, func(end int) bool { return end >= events })
}

// at returns the fault at a moment after its start.
func (h *history) at(v replay.View) Fault {
	f := h.Fault
	if len(h.ends) == 0 {
		f.endAt(f.From, Ended)
		return f
	}

	if !h.mayLast(v.Events()) {
		f.endAt(v.Timeline().Event(slices.Max(h.ends)).At, h.final)
	} else if slices.Min(h.ends) < v.Events() {
		f.State = PartlyEnded
		f.Scope = h.scopeAfter(v.Events())
	}

	switch h.Kind {
	case Single, Rule:
		h.followOperations(v, &f)
	case Freeze, Variable:
		f.endAt(h.endOfLife(v), Ended)
	case Down:
		if next := h.nextLife(v); next != nil { // adding a member can start it too
			f.endAt(next.Born(), Restarted)
		}
	case BadDisk:
		f.endAt(h.endOfDamage(v), Ended)
	}
	return f
}

// endAt ends a fault, unless it has ended by then. The time can be facts.Forever.
func (f *Fault) endAt(at sm.Time, state State) {
	if at < f.To {
		f.To = max(at, f.From)
		f.State = state
		f.End = nil
	}
}

func (h *history) scopeAfter(events int) (left []Target) {
	for i, end := range h.ends {
		if end >= events {
			left = append(left, h.Scope[i])
		}
	}
	return left
}

// followOperations sets what a fault holds. One that can hit nothing else ends with its effect on the last operation.
func (h *history) followOperations(v replay.View, f *Fault) {
	verb := h.Command.(grammar.Fault).Verb
	if verb == grammar.Hold || verb == grammar.Reorder {
		f.Held = h.held(v)
	}
	if h.spent >= v.Events() {
		return
	}

	f.End = nil
	if len(f.Held) > 0 {
		f.End = grammar.Release{All: true}
		return
	}

	end := f.From
	for _, id := range h.hits {
		end = max(end, endOfEffect(v, verb, v.Machine(id)))
	}
	if h.Kind == Rule {
		f.endAt(end, Spent)
	} else {
		f.endAt(end, Ended)
	}
}

// held returns the operations that the fault holds.
func (h *history) held(v replay.View) (all []replay.MachineView) {
	isOwn := func(by catalog.Hold) bool { return by.Cause != catalog.HoldFreeze && by.Rule == h.Rule }
	for _, op := range v.Held() {
		isSelected := h.Kind == Rule || op.Machine.ID() == h.hits[0]
		if isSelected && slices.ContainsFunc(catalog.ParseHolds(op.By), isOwn) {
			all = append(all, v.Of(op.Machine))
		}
	}
	return all
}

// endOfEffect returns when a fault stopped acting on an operation that it does not hold, or facts.Forever.
func endOfEffect(v replay.View, verb grammar.FaultVerb, op replay.MachineView) sm.Time {
	if !op.Known() {
		return 0
	}

	end := facts.EndOf(v, op.Machine)
	switch holds := op.Holds(); {
	case verb == grammar.Hold && len(holds) > 0:
		return min(end, holds[len(holds)-1].To, v.Now())
	case op.Fault().Over(): // the sender of a dropped message waits on
		return v.Timeline().Event(facts.SetAt(op, catalog.AttrFault)).At
	case facts.Is(op, catalog.Entry): // it stays in the log after its apply
		return min(end, facts.Entered(v, op.Machine, catalog.Applied))
	}
	return end
}

// lives returns those of the fault's node that began before the fault, and the others.
func (h *history) lives(v replay.View) (before, after []*replay.Machine) {
	all := v.ByKindOn(catalog.Node, h.Node())
	n := sort.Search(len(all), func(i int) bool { return all[i].BornEvent() > h.Event })
	return all[:n], all[n:]
}

// nextLife returns the first life after the fault in which raft runs, or nil.
func (h *history) nextLife(v replay.View) *replay.Machine {
	_, after := h.lives(v)
	for _, life := range after {
		if !v.Of(life).IsRecovery() && facts.Entered(v, life, catalog.Follower) != facts.Forever {
			return life
		}
	}
	return nil
}

// endOfLife returns when the process ended that the fault has hit, or facts.Forever. A leader's variables end with its leadership.
func (h *history) endOfLife(v replay.View) sm.Time {
	before, _ := h.lives(v)
	if len(before) == 0 { // a long run has forgotten it
		return h.From
	}

	if c, ok := h.Command.(grammar.CorruptRaft); ok && c.Variable.Spec().OfLeader {
		if down, ok := facts.StepDownAfter(v, c.Node, h.Event); ok {
			return down.At
		}
	}
	return facts.EndOf(v, before[len(before)-1])
}

// endOfDamage returns when an unreadable entry left its disk, or facts.Forever.
func (h *history) endOfDamage(v replay.View) sm.Time {
	c := h.Command.(grammar.Disk)
	isGone := func(then replay.View) bool {
		_, unreadable := facts.BadDisk(then, c.Node)
		return then.Node(c.Node).Up && unreadable == ""
	}
	if c.State != grammar.DiskUnreadable || !isGone(v) {
		return facts.Forever
	}
	return facts.First(v, min(v.Timeline().EndOfInstant(h.Event), v.Events()), isGone).Now()
}
