package facts

import (
	"cmp"
	"context"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// WriteFate is what became of a write that failed for its client. The most surprising one is first.
type WriteFate uint8

// The fates.
const (
	AppliedAnyway   WriteFate = iota
	CommittedAnyway           // but not applied yet
	Undecided
	NotRecorded
	Lost // see replay.Outcome.IsGone
	NeverStored
	fates
)

// Decided reports whether a fate is final. See MayUnsettle for what can change it then.
func (f WriteFate) Decided() bool { return f == AppliedAnyway || f >= Lost }

// FailedWrite is the last attempt of a write that failed.
type FailedWrite struct {
	*replay.Machine
	Event int // at which it ended
}

// FailedWrites has the writes of each [WriteFate], in the order in which they ended. It never changes.
type FailedWrites [fates][]FailedWrite

// Fates returns the number of fates that occur.
func (f *FailedWrites) Fates() (n int) {
	for _, writes := range f {
		n += min(len(writes), 1)
	}
	return n
}

// HasFailed reports whether an attempt has ended its call without success: with an error, or because it is never answered.
func HasFailed(v replay.View, attempt *replay.Machine) bool {
	status := v.Status(attempt)
	return status == replay.CallFailed || status == replay.CallNever
}

// FateTracker follows failed writes through the parts of a run, each with a value of the caller. The zero value is ready.
// After Settle, a copy continues on its own.
type FateTracker[T any] struct {
	undecided window.Backlog[trackedWrite[T]]
	applied   []trackedWrite[T] // a wipe can still lose them. It also has lost ones, if a node that a recovery has left out may bring them back
}

type trackedWrite[T any] struct {
	value T
	write cond.Ref
	fate  WriteFate
}

// Add adds the last attempt of a write.
func (f *FateTracker[T]) Add(last *replay.Machine, value T) {
	f.undecided.Add(last, trackedWrite[T]{value, last.Ref(), Undecided})
}

// Settle hands each write to take once: when its fate can no longer change, or after the last part. It fails like window.VisitMachines.
func (f *FateTracker[T]) Settle(ctx context.Context, p window.Part, take func(T, WriteFate)) error {
	if p.Last {
		if err := f.takeApplied(ctx, p.View, take); err != nil {
			return err
		}
	}

	isUnsettled := MayUnsettle(p.View)
	f.undecided.Settle(p, func(m replay.MachineView, w *trackedWrite[T]) bool {
		w.fate = FateOf(p.View, m.Machine)
		return w.fate.Decided()
	}, func(w trackedWrite[T]) {
		mayReturn := w.fate == Lost && isUnsettled
		if mayChange := w.fate == AppliedAnyway || mayReturn; mayChange && !p.Last {
			f.applied = append(f.applied, w)
		} else {
			take(w.value, w.fate)
		}
	})
	f.applied = slices.Clip(f.applied)
	return nil
}

// takeApplied hands over the writes that earlier parts saw applied. It loads them again if they may be lost by now.
func (f *FateTracker[T]) takeApplied(ctx context.Context, end replay.View, take func(T, WriteFate)) (err error) {
	var writes []cond.Ref
	final := map[cond.Ref]WriteFate{}
	for _, w := range f.applied {
		writes, final[w.write] = append(writes, w.write), w.fate
	}
	if len(writes) > 0 && MayUnsettle(end) {
		err = window.VisitMachines(ctx, end, writes, func(v replay.View, m *replay.Machine) { final[m.Ref()] = FateOf(v, m) })
	}
	for _, w := range f.applied {
		take(w.value, final[w.write])
	}
	return err
}

// FailureTracker finds the failed writes of a growing run, and reads each write once. The zero value is ready.
type FailureTracker struct {
	t        *replay.Timeline
	from, to int             // the events that it has read
	refused  []FailedWrite   // they never had an entry. An outage makes thousands of these.
	proposed []proposedWrite // the others
}

// proposedWrite is a failed write whose fate depends on the moment.
type proposedWrite struct {
	FailedWrite
	fate           WriteFate
	events, upsets int // of the run when the fate was derived
}

// Since returns the writes that failed from an event on, with their fates in a view. In a long run, it only has those that
// failed in the view's timeline.
func (k *FailureTracker) Since(v replay.View, event int) (all FailedWrites) {
	event = min(max(event, v.Timeline().FirstEvent()), max(event, v.Events()))
	if k.t != v.Timeline() || event < k.from || event > k.to {
		*k = FailureTracker{t: v.Timeline(), from: event, to: event}
	}
	k.read(v)
	upsets := countUpsets(v)
	for i := range k.proposed {
		if p := &k.proposed[i]; event <= p.Event && p.Event < v.Events() {
			p.update(v, upsets)
			all[p.fate] = append(all[p.fate], p.FailedWrite)
		}
	}
	all[NeverStored] = mergeByEvent(k.refused[endedBefore(k.refused, event):endedBefore(k.refused, v.Events())], all[NeverStored])
	return all
}

func (k *FailureTracker) read(v replay.View) {
	for event, exec := range FinishedWrites(v, k.to) {
		w := FailedWrite{exec, event}
		if !HasFailed(v, exec) {
			continue
		}
		if o := v.Outcome(exec); o.Entry == nil && o.Fate == replay.FateNeverStored && !v.RetryOf(exec).Known() {
			k.refused = append(k.refused, w)
		} else {
			k.proposed = append(k.proposed, proposedWrite{FailedWrite: w, fate: Undecided})
		}
	}
	k.to = max(k.to, v.Events())
}

// countUpsets counts what can change a decided fate: starts, rewritten files, truncations and restored snapshots.
func countUpsets(v replay.View) int {
	removals := v.Count(catalog.Truncate, catalog.Done) + v.Count(catalog.Restore, catalog.Done)
	return len(v.ByKind(catalog.Node)) + v.Rewrites() + removals
}

// update derives the fate for a view.
func (p *proposedWrite) update(v replay.View, upsets int) {
	if p.events == v.Events() || p.fate.Decided() && p.events < v.Events() && p.upsets == upsets {
		return
	}
	p.fate = FateOf(v, p.Machine)
	p.events = v.Events()
	p.upsets = upsets
}

// FateOf returns the fate of a failed write, given its last attempt.
func FateOf(v replay.View, last *replay.Machine) WriteFate {
	fate := NeverStored
	for m := v.Of(last); m.Known(); m = v.RetryOf(m.Machine) {
		fate = min(fate, fateOf(v.Outcome(m.Machine)))
	}
	return fate
}

func fateOf(o replay.Outcome) WriteFate {
	switch {
	case o.Fate == replay.FateApplied:
		return AppliedAnyway
	case o.Fate == replay.FateCommitted:
		return CommittedAnyway
	case o.Fate == replay.FateUndecided:
		return Undecided
	case o.Fate == replay.FateNeverStored:
		return NeverStored
	case o.IsGone():
		return Lost
	}
	return NotRecorded
}

func endedBefore(all []FailedWrite, event int) int {
	return sort.Search(len(all), func(i int) bool { return all[i].Event >= event })
}

func mergeByEvent(many, few []FailedWrite) []FailedWrite {
	if len(few) == 0 {
		return slices.Clip(many)
	}
	all := make([]FailedWrite, 0, len(many)+len(few))
	for _, w := range few {
		n := endedBefore(many, w.Event)
		all, many = append(append(all, many[:n]...), w), many[n:]
	}
	return append(all, many...)
}

// FailedIn returns the last attempts of the writes that have failed in a part, in the order in which they ended.
func FailedIn(p window.Part) (all []*replay.Machine) {
	for _, exec := range FinishedWrites(p.View, p.From) {
		if HasFailed(p.View, exec) {
			all = append(all, exec)
		}
	}
	return all
}

// IsTakenBack reports whether a write that was told ok is lost. Its entry is gone, or the only leader has a later term and lacks it.
// Without a leader, a node must have committed a later entry in its place.
// A node that is down or cut off can still have it then, but will have to remove it. v has the write, and end is the end of its run.
func IsTakenBack(v, end replay.View, write *replay.Machine) bool {
	o := v.Outcome(write)
	if o.IsGone() || o.Entry == nil {
		return o.IsGone()
	}

	term, index, isPlaced := o.Entry.Position()
	if isPlaced && end.NewestLeader() == "" { // as after a test, which stops all nodes
		return slices.ContainsFunc(end.Nodes(), func(node string) bool {
			other, _ := TermAt(end, node, index)
			return other > term && end.Node(node).Commit >= index
		})
	}

	leader := end.Node(end.NewestLeader())
	alsoLeads := func(node string) bool { return node != leader.Name && end.Node(node).Role == catalog.Leader }
	mayRepeat := hasForgottenTerms(end)
	isLater := leader.Term > term
	if !isLater && mayRepeat && leader.Name != "" { // then terms do not order the leaders, but time does
		isLater = end.Newest(catalog.Node, leader.Name).Since() > o.Entry.Born()
	}
	if !isPlaced || !isLater || end.Missing() > 0 || slices.ContainsFunc(end.Nodes(), alsoLeads) {
		return false
	}

	// If the term had two leaders, the leader's entry can be another one. Raft never notices that, so nobody removes this one.
	other, _ := TermAt(end, leader.Name, index)
	other = cmp.Or(other, end.ForgottenTerm(leader.Name, index))
	return other != 0 && other != term || index > max(leader.Last, leader.Snapshot)
}
