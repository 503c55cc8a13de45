package facts

import (
	"cmp"
	"context"
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/election"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// MayUnsettle reports whether something has happened that can change the fate of a settled call: a user has written a node's
// files or restored a backup, a node has lost its cache, or raft has broken a safety rule.
func MayUnsettle(v replay.View) bool {
	if len(v.PowerCuts()) > 0 {
		return true
	}

	edits := func(at uint32) bool { return grammar.ClassOf(v.Timeline().Event(int(at)).Text) == grammar.EditClass }
	isSafety := func(broken rules.Violation) bool { return !rules.IsLiveness(broken.Rule) }
	return v.Newest(catalog.UserRestore, "").Known() || slices.ContainsFunc(v.Commands(), edits) || slices.ContainsFunc(v.BrokenRules(), isSafety)
}

// EachFinal reads a run from a position up to a view, and calls do with the calls that pick returns for each part, in that
// order. Each comes with a view that tells what has become of it in the end. EachFinal fails like window.Scan.
func EachFinal(ctx context.Context, end replay.View, from int, pick func(window.Part) []*replay.Machine, do func(replay.View, *replay.Machine)) error {
	return window.ScanBetween(ctx, end, from, end.Events(), func(p window.Part) error {
		calls := pick(p)
		later, err := decidedLater(ctx, p, end, calls)
		if err != nil {
			return err
		}
		err = window.VisitMachines(ctx, end, later, func(v replay.View, m *replay.Machine) {
			for ; calls[0].ID() != m.ID(); calls = calls[1:] {
				do(p.View, calls[0])
			}
			calls = calls[1:]
			do(v, m)
		})
		if err != nil {
			return err
		}
		for _, m := range calls {
			do(p.View, m)
		}
		return nil
	})
}

// decidedLater returns those of some calls about which a part does not have the last word.
func decidedLater(ctx context.Context, p window.Part, end replay.View, calls []*replay.Machine) (later []cond.Ref, err error) {
	if p.Last {
		return nil, nil
	}
	undone := false
	if MayUnsettle(end) {
		err = window.VisitMachines(ctx, end, appliedEnds(p.View, calls), func(v replay.View, m *replay.Machine) {
			undone = undone || v.Outcome(m).Fate != replay.FateApplied || IsTakenBack(v, v, m)
		})
	}
	for _, m := range calls {
		if undone || !IsSettled(p.View, m) {
			later = append(later, m.Ref())
		}
	}
	return later, err
}

// appliedEnds returns the attempts of some calls with the oldest and the newest applied entry of each term. A log loses its entries
// from the end, so if these two are still applied later, so are those between them. After a recovery, two terms can have logs of their own.
func appliedEnds(v replay.View, calls []*replay.Machine) (ends []cond.Ref) {
	type applied struct{ attempt, entry *replay.Machine }
	byTerm := map[uint64][]applied{}
	for _, call := range calls {
		for m := v.Of(call); m.Known(); m = v.RetryOf(m.Machine) {
			if o := v.Outcome(m.Machine); o.Fate == replay.FateApplied && o.Entry != nil {
				term, _, _ := o.Entry.Position()
				byTerm[term] = append(byTerm[term], applied{m.Machine, o.Entry})
			}
		}
	}

	byAge := func(a, b applied) int { return cmp.Compare(a.entry.ID(), b.entry.ID()) }
	for _, all := range byTerm {
		ends = append(ends, slices.MinFunc(all, byAge).attempt.Ref(), slices.MaxFunc(all, byAge).attempt.Ref())
	}
	return ends
}

// Successor is the leader of a later term that has decided the fate of an entry, or that leads while the fate is open.
type Successor struct {
	Node  string
	Term  uint64
	Event int // at which it won

	HadEntry  bool   // when it won
	RivalTerm uint64 // of the other entry that it has at that index, or 0
}

// ViewAtDecision returns the first moment at which the fate of an entry was decided. It is v if that is still open, or if no event shows it.
// An entry whose rival was already committed is decided at its birth.
func ViewAtDecision(v replay.View, entry *replay.Machine) replay.View {
	o := replay.Outcome{Entry: entry, Fate: v.Fate(entry)}
	hasLostItsCommit := IsCommitted(o.Fate) && isOverruled(v, entry)
	isRivaled := (o.IsGone() || hasLostItsCommit) && v.CommittedInstead(entry) != nil

	event, ok := v.Decided(o)
	switch {
	case isRivaled && isBornLost(v, entry):
		event = entry.BornEvent()
	case isRivaled: // its removal can come many terms later
		event = firstRival(v, entry, entry.BornEvent())
	case hasLostItsCommit, !ok:
		return v
	}

	if event < entry.BornEvent() {
		return v
	}
	return v.Timeline().At(min(v.Timeline().EndOfInstant(event), v.Events()))
}

// isBornLost reports whether a rival was committed before an entry's birth. With a changed term, a leader's own entries look like rivals.
func isBornLost(v replay.View, entry *replay.Machine) bool {
	before := v.Timeline().At(entry.BornEvent())
	return !IsTampered(before) && before.CommittedInstead(entry) != nil
}

// firstRival returns the event that has first committed a rival of an entry. The search begins at a position, and the view must have a rival.
//
// Say that entry 14 of term 2 is cut off. The commit of entry 3 in term 3 rules it out, although later leaders commit rivals too.
func firstRival(v replay.View, entry *replay.Machine, from int) int {
	return FirstView(v, from, func(then replay.View) bool { return then.CommittedInstead(entry) != nil }).Events() - 1
}

// isOverruled reports whether a later leader lacks an entry. If that was committed, one of raft's rules is broken, and the commit has
// decided nothing.
func isOverruled(v replay.View, entry *replay.Machine) bool {
	s, ok := SuccessorOf(v, entry)
	return ok && !s.HadEntry && (s.RivalTerm != 0 || LastStored(v, s.Node) < IndexOf(entry))
}

// SuccessorOf returns the successor for an entry, at its [ViewAtDecision]. ok is false if nobody leads in a later term.
func SuccessorOf(decided replay.View, entry *replay.Machine) (s Successor, ok bool) {
	if !IsCommitted(decided.Fate(entry)) && isBornLost(decided, entry) { // the winner may be gone by the birth
		before := decided.Timeline().At(entry.BornEvent())
		decided = AfterInstant(before, firstRival(before, entry, 0))
	}

	term, index, _ := entry.Position()
	leader := decided.Node(decided.NewestLeader())
	if leader.Name == "" || leader.Term <= term {
		return s, false
	}
	life := decided.Newest(catalog.Node, leader.Name)
	if !life.Known() {
		return s, false
	}

	s = Successor{Node: leader.Name, Term: leader.Term}
	s.Event, _, ok = life.Entered(catalog.NodeLeader)

	// A leader only appends to its log, so an entry of an earlier term was there when it won.
	has, _ := TermAt(decided, leader.Name, index)
	s.HadEntry = has == term
	if !s.HadEntry && decided.LogSpan(leader.Name).Stored >= index {
		s.RivalTerm = has
	}
	return s, ok
}

// EntryProspect is what can become of an entry whose fate is undecided. The disks settle that before any node commits.
type EntryProspect uint8

// The prospects.
const (
	MayTakeEffect    EntryProspect = iota // neither of the others is proven
	WillTakeEffect                        // it is safe
	CannotTakeEffect                      // a conflicting entry is safe. Its fate turns to lost once that one is committed
)

// ProspectOf returns the prospect of an undecided entry, which may be any node's copy. entry is nil if a write has none yet.
func ProspectOf(v replay.View, entry *replay.Machine) EntryProspect {
	if entry == nil {
		return MayTakeEffect
	}
	if restore := v.Newest(catalog.UserRestore, ""); IsOpen(restore) && restore.BornEvent() > entry.BornEvent() {
		return MayTakeEffect // a backup replaces the entry, however many nodes have it
	}
	if SafetyOf(v, entry).Risk == Safe {
		return WillTakeEffect
	}
	if _, ok := v.SafeRival(entry); ok {
		return CannotTakeEffect
	}
	return MayTakeEffect
}

// ProspectOfCall returns the best prospect among the undecided attempts of a call. It must have some.
func ProspectOfCall(v replay.View, call ClientCall) EntryProspect {
	best := CannotTakeEffect
	for _, attempt := range call.Attempts {
		o := v.Outcome(attempt.Machine)
		if o.Fate != replay.FateUndecided {
			continue
		}

		switch ProspectOf(v, o.Entry) {
		case WillTakeEffect:
			return WillTakeEffect
		case MayTakeEffect:
			best = MayTakeEffect
		}
	}
	return best
}

// IsBeyondRescue reports whether a write can no longer take effect, even if it is committed. IsTakenBack holds a little earlier:
//
//	n1 commits entry 2/3, n2 forgets it, and n1 is cut off
//	n3 wins without the entry      taken back. But if n3 crashes now, n2 votes for n1, and the entry stays
//	n2 and n3 store entry 3/3      lost: both refuse n1's log
func IsBeyondRescue(v replay.View, write *replay.Machine) bool {
	o := v.Outcome(write)
	if o.IsGone() || o.Entry == nil || !v.HasLostStorage() {
		return o.IsGone()
	}

	// The old leader may not have noticed yet that its successor has committed another entry.
	isReplaced := v.CommittedInstead(o.Entry) != nil || IsTakenBack(v, v, write)
	return isReplaced && !canHolderWin(v, o.Entry)
}

// canHolderWin reports whether a node with an entry can win the next election.
func canHolderWin(v replay.View, entry *replay.Machine) bool {
	all := v.Electorate(entry)
	return slices.ContainsFunc(all.Winners(), func(w election.Winner) bool { return all.Node(w.Name).Disk.Has })
}
