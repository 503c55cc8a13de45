package facts

import (
	"slices"
	"sort"

	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Fate is what became of a write that failed for its client. The most surprising one is first.
type Fate uint8

// The fates.
const (
	AppliedAnyway   Fate = iota
	CommittedAnyway      // but not applied yet
	Undecided
	NotRecorded
	Lost // see replay.Outcome.IsGone
	NeverStored
	fates
)

// Decided reports whether a fate is final. Only a node that starts on other files can change it then.
func (f Fate) Decided() bool { return f == AppliedAnyway || f >= Lost }

// FailedWrite is the last attempt of a write that failed.
type FailedWrite struct {
	*replay.Machine
	Event int // at which it ended
}

// FailedWrites has the writes of each Fate, in the order in which they ended. It never changes.
type FailedWrites [fates][]FailedWrite

// Len returns the number of writes.
func (f *FailedWrites) Len() (n int) {
	for _, writes := range f {
		n += len(writes)
	}
	return n
}

// Fates returns the number of fates that occur.
func (f *FailedWrites) Fates() (n int) {
	for _, writes := range f {
		n += min(len(writes), 1)
	}
	return n
}

// FailureTracker finds the failed writes of a growing run, and reads each write once. The zero value is ready.
type FailureTracker struct {
	t        *replay.Timeline
	from, to int           // the events that it has read
	refused  []FailedWrite // they never had an entry. An outage makes thousands of these.
	proposed []proposal    // the others
}

// proposal is a failed write whose fate depends on the moment.
type proposal struct {
	FailedWrite
	fate          Fate
	events, lives int // of the run when the fate was derived
}

// Since returns the writes that failed from an event on, with their fates in a view. In a long run, it only has those that
// failed in the view's timeline.
func (k *FailureTracker) Since(v replay.View, event int) (all FailedWrites) {
	event = min(max(event, keyframe.First(v.Timeline())), max(event, v.Events()))
	if k.t != v.Timeline() || event < k.from || event > k.to {
		*k = FailureTracker{t: v.Timeline(), from: event, to: event}
	}
	k.read(v)
	lives := len(v.ByKind(catalog.Node))
	for i := range k.proposed {
		if p := &k.proposed[i]; event <= p.Event && p.Event < v.Events() {
			p.update(v, lives)
			all[p.fate] = append(all[p.fate], p.FailedWrite)
		}
	}
	all[NeverStored] = mergeByEvent(k.refused[endedBefore(k.refused, event):endedBefore(k.refused, v.Events())], all[NeverStored])
	return all
}

func (k *FailureTracker) read(v replay.View) {
	for event, exec := range FinishedWrites(v, k.to) {
		m, w := v.Of(exec), FailedWrite{exec, event}
		if !m.Failed() || m.Interrupted() || IsRetried(m) {
			continue
		}
		if o := v.Outcome(exec); o.Entry == nil && o.Fate == replay.FateNeverStored && !v.RetryOf(exec).Known() {
			k.refused = append(k.refused, w)
		} else {
			k.proposed = append(k.proposed, proposal{FailedWrite: w, fate: Undecided})
		}
	}
	k.to = max(k.to, v.Events())
}

// update derives the fate for a view.
func (p *proposal) update(v replay.View, lives int) {
	if p.events == v.Events() || p.fate.Decided() && p.events < v.Events() && p.lives == lives {
		return
	}
	p.fate, p.events, p.lives = FateOf(v, p.Machine), v.Events(), lives
}

// FateOf returns the fate of a failed write, given its last attempt.
func FateOf(v replay.View, last *replay.Machine) Fate {
	fate := NeverStored
	for m := v.Of(last); m.Known(); m = v.RetryOf(m.Machine) {
		fate = min(fate, fateOf(v.Outcome(m.Machine)))
	}
	return fate
}

func fateOf(o replay.Outcome) Fate {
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
