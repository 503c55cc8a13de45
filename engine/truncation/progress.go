package truncation

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Stage is what a truncation waits for.
type Stage uint8

// The stages, in their usual order. The zero Progress has none.
const (
	Cutting       Stage = iota + 1
	Acknowledging       // the client's ok. Only the loss of an acknowledged write has this stage and the next
	Forgetting
	Electing   // a leader of a later term
	Committing // an entry of that leader, which decides the fate
	Healing
	Removing
	Replacing // the new entries, on a node that has crashed right after its removal
	Ended
)

// Healer is who has ended the cut of a truncation.
type Healer uint8

// The healers.
const (
	NotHealed Healer = iota
	ByCondition
	ByDeadline
	ByUser
)

// Progress is how far a truncation has come at one moment. It refers to no timeline.
type Progress struct {
	Injection
	Stage  Stage
	Fate   string // of the goal's entry; empty if the loaded events do not say
	Healer Healer

	Call    sm.ID         // the write or the change of members that has made the entry, or 0
	Label   string        // of that call
	Entries catalog.Range // that the goal's node is to remove, or has removed
	Holders []string      // the members that still have the entry
	Loaded  bool          // clients in the background write

	Unreplaced []string // the members that have crashed right after their removal, and have stored nothing since
	HeldOn     string   // the node whose held truncation keeps the entry in its log, if nothing else is left to do

	Hindrance *Hindrance // nil unless it is stuck

	// These are set once it has ended.
	End     int // the position of the deciding event
	EndAt   sm.Time
	Removal Removal
	Loss    LostRequests
}

// InProgress reports whether the truncation still waits for something.
func (p Progress) InProgress() bool { return p.Stage != 0 && p.Stage != Ended }

// Awaits reports whether the next stage depends on a node. An empty name stands for the whole cluster.
func (p Progress) Awaits(node string) bool {
	if p.awaitsOK {
		return !slices.Contains(p.bypassed(), node)
	}
	if p.Fate == replay.FateUndecided {
		return !slices.Contains(p.CutOff, node)
	}
	return node == "" || slices.Contains(p.Holders, node) || slices.Contains(p.Unreplaced, node)
}

// isFinal reports whether nothing can follow. A lost entry is still removed or replaced when its node restarts.
func (p Progress) isFinal() bool {
	return p.Stage == Ended && len(p.Unreplaced) == 0 && (p.Fate != replay.FateLost || len(p.Holders) == 0)
}

// BlocksAnother reports whether no other truncation can be injected until this one has ended.
func (p Progress) BlocksAnother() bool {
	return p.InProgress() && p.Stage != Replacing && !p.needsNewPlan()
}

// needsNewPlan reports whether the truncation's own faults no longer lead to its goal.
func (p Progress) needsNewPlan() bool {
	if p.Fate == replay.FateUndecided {
		return p.Healer != NotHealed
	}
	return p.Hindrance != nil
}

// Progress reads from the events how far the truncation has come at a later moment.
func (in Injection) Progress(v replay.View) Progress {
	in = in.at(v)
	p := Progress{Injection: in, Healer: in.healer(v), Loaded: v.RunningClients() > 0}
	p.Fate = in.fate(v)
	if p.Fate == "" {
		return p
	}

	if call := in.call(v); call.Known() {
		p.Call = call.ID()

		// A long run soon forgets such a write, and the result should not depend on that.
		isRoutine := facts.IsCommitted(p.Fate) && v.Client(call.Machine) > 0
		if !isRoutine {
			p.Label = strings.Clone(call.Label())
		}
	}
	p.Holders = in.holders(v)
	p.Unreplaced = in.unreplaced(v)
	p.Stage = p.stage(v)
	switch p.Stage {
	case Ended:
		p.conclude(v)
	case Replacing:
		p.Entries.First, p.Entries.Last, _ = in.removalOn(v, p.workers(v)[0]).Range()
	default:
		p.Entries = in.atStake(v)
	}
	if held := p.Held(v); facts.IsKind(held, catalog.Truncate) && p.Stage == Removing {
		p.HeldOn = held.Node()
	}
	p.Hindrance = p.hindrance(v)
	return p
}

// outline returns the part of the progress that is cheap to read.
func (in Injection) outline(v replay.View) Progress {
	p := Progress{Injection: in, Fate: in.fate(v), Holders: in.holders(v), Unreplaced: in.unreplaced(v), Healer: in.healer(v)}
	p.Stage = p.stage(v)
	return p
}

// call returns the request of the goal's entry, or the zero view.
func (in Injection) call(v replay.View) replay.MachineView {
	if entry := in.entry(v); entry.Known() {
		return facts.Requester(v, entry.Machine)
	}
	return v.Find(in.write)
}

// entry returns a copy of the goal's entry, or the zero view.
func (g Goal) entry(v replay.View) replay.MachineView { return v.Entry("", g.Term, g.Index) }

// Fate returns what has become of the goal's entry. It is empty if the view has no such entry.
func (g Goal) Fate(v replay.View) string { return v.Fate(g.entry(v).Machine) }

// fate is Goal.Fate, also for an entry that is not made yet, or that a long run has forgotten.
func (in Injection) fate(v replay.View) string {
	if in.forgets() {
		return in.fateAfterOK(v)
	}

	canMakeIt := func(node string) bool {
		n := v.Node(node)
		return n.Up && n.Role == catalog.Leader && n.Term == in.Term && n.Last < in.Index
	}

	switch fate := in.Fate(v); {
	case fate != "":
		return fate
	case len(in.removals(v)) > 0:
		return replay.FateTruncated
	case slices.ContainsFunc(v.Roster(), canMakeIt):
		return replay.FateUndecided
	case in.Event >= v.Timeline().FirstEvent():
		return replay.FateNeverStored
	}
	return ""
}

func (p *Progress) stage(v replay.View) Stage {
	if p.awaitsOK {
		return p.stageBeforeFaults(v)
	}

	leader := p.newLeader(v)
	removers := working(v, p.Holders)
	isRemoving := p.Fate == replay.FateLost && len(removers) > 0
	isCut := func(node string) bool { return v.IsCut(leader, node) || v.IsCut(node, leader) }

	switch {
	case p.Fate == replay.FateUndecided && leader == "":
		return Electing
	case p.Fate == replay.FateUndecided:
		return Committing
	case !isRemoving && len(working(v, p.Unreplaced)) > 0:
		return Replacing
	case !isRemoving:
		return Ended
	case slices.ContainsFunc(removers, isCut):
		return Healing
	}
	return Removing
}

// newLeader returns the leader, if it lacks the entry and has a later term.
func (in Injection) newLeader(v replay.View) string {
	leader := v.NewestLeader()
	if leader == "" || v.Node(leader).Term <= in.Term || in.isOn(v, leader) {
		return ""
	}
	return leader
}

// isOn reports whether a node has the entry on its disk, or is writing it.
func (in Injection) isOn(v replay.View, node string) bool {
	own := v.Entry(node, in.Term, in.Index)
	if in.forgets() {
		return in.keepsCommitted(v, own)
	}

	isWriting := facts.IsIn(own, catalog.Created) && own.Open()
	return isWriting || facts.IsIn(own, catalog.Stored)
}

// holders leaves out a node that has left the cluster, because no leader will send it entries.
func (in Injection) holders(v replay.View) (nodes []string) {
	members := v.Configuration()
	for _, node := range v.Roster() {
		if members.Of(node) != replay.Outside && in.isOn(v, node) {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// working returns those of some nodes that are running, and not frozen.
func working(v replay.View, nodes []string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return !v.Node(node).Up || v.Node(node).Frozen })
}

// healer returns who has ended the cut, or a part of it.
func (in Injection) healer(v replay.View) Healer {
	if in.awaitsOK {
		return NotHealed
	}

	t := v.Timeline()
	all := v.CutCommands()
	first, _ := slices.BinarySearch(all, uint32(in.Event))
	if hasOnlyItsCut := len(all)-first <= 1 && !t.WallClock(); hasOnlyItsCut {
		return NotHealed
	}

	wasCut := in.isCut(t.At(in.Event)) && t.WallClock() // there, the cut comes before the note
	for _, event := range all[first:] {
		isCut := in.isCut(t.At(int(event) + 1))
		switch text := t.Event(int(event)).Text; {
		case isCut || !wasCut:
			wasCut = isCut
		case strings.HasSuffix(text, grammar.ConditionMark):
			return ByCondition
		case grammar.IsExpiry(text):
			return ByDeadline
		case !in.isCut(v): // else the cut is back
			return ByUser
		}
	}
	return NotHealed
}

// isCut reports whether all links of the truncation's cut are cut. A node that was added later has none of them.
func (in Injection) isCut(v replay.View) bool {
	for _, node := range in.CutOff {
		for _, other := range in.others {
			if !v.IsCut(node, other) || !v.IsCut(other, node) {
				return false
			}
		}
	}
	return true
}

// atStake returns the entries of the goal's node that the new leader lacks, or before that all nodes beyond the cut.
func (in Injection) atStake(v replay.View) catalog.Range {
	if in.awaitsOK { // the other nodes may still catch up with older entries
		return catalog.Range{First: in.Index, Last: in.Index}
	}

	rivals := in.others
	if leader := in.newLeader(v); leader != "" {
		rivals = []string{leader}
	}

	var first uint64
	for _, rival := range rivals {
		split, differ := v.Divergence(in.Node, rival)
		if !differ {
			split.Index = in.Index
		}
		first = max(first, split.Index)
	}

	stake := catalog.Range{First: min(cmp.Or(first, in.Index), in.Index), Last: in.Index}
	if in.isOn(v, in.Node) {
		stake.Last = max(stake.Last, v.Node(in.Node).Last)
	}
	return stake
}
