package stops

import (
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Under load, steps stay on one write, as a debugger's steps stay on one goroutine. Say that its entry is 603:
//
//	n1 stores entries 598–602     skipped: the write only waits
//	n1 starts writing 603–607     a stop: its tree changes
//	n2 applies entry 590          skipped
//	n1 fails to reach n3 again    skipped, although it is in the tree: see facts.IsRepeat
//	n2 begins to catch up         a stop if the write needs n2: see awaited.go
//	cut n1                        a stop: a command acts
//	500 ms after the request      a stop, so that a step ends although the write is stuck
//	n1 steps down                 a stop: a role changes
//	n2 commits another entry 603  a stop: its fate changes
//	n1 removes entry 603          the last one. The write is settled, so all steps are back

// patience is the time between two stops of a write that is stuck. It counts from the request, so both directions agree.
const patience = sm.Time(500 * time.Millisecond)

// Followed returns the first attempt of the write on which the next step stays, or the zero view.
func (f *Finder) Followed(v replay.View) replay.MachineView {
	if f.tree.run != v.Timeline() { // it would keep a part of a long run in memory
		f.tree = WriteTree{}
	}
	if f.Subject == 0 {
		return replay.MachineView{}
	}
	if _, truncates := f.Truncations.OnCourse(v); truncates { // it has stops of its own
		return replay.MachineView{}
	}
	return followable(v, f.Subject)
}

func followable(v replay.View, subject sm.ID) replay.MachineView {
	write := v.Machine(subject)
	if !facts.IsKind(write, catalog.Exec) {
		return replay.MachineView{}
	}

	first := v.Of(facts.FirstAttempt(v, write.Machine))
	if !isUnderLoad(v, first) || facts.IsSettled(v, first.Machine) {
		return replay.MachineView{}
	}
	return first
}

// isUnderLoad reports whether writes that the user has not typed surround a write. Typed ones are meant to interleave.
func isUnderLoad(v replay.View, write replay.MachineView) bool {
	if v.Records().UnseenClients { // no command says that real servers have load
		return len(facts.BornSince(v.ByKind(catalog.Exec), write.Born()-patience)) > 1
	}
	return v.RunningClients() > 0 || facts.ViewBefore(v, write).RunningClients() > 0
}

// skipsForWrite reports whether steps follow a write, and what happens between two moments is no stop for it.
func (f *Finder) skipsForWrite(before, after replay.View) bool {
	write := followable(before, f.Subject)
	if !write.Known() {
		return false
	}

	isOverdue := (before.Now()-write.Born())/patience != (after.Now()-write.Born())/patience
	return !isOverdue && !f.Concerns(before, after)
}

// Concerns reports whether something happens to the subject between two moments, or to the whole cluster.
func (f *Finder) Concerns(before, after replay.View) bool {
	if len(f.awaited(before, after)) > 0 {
		return true
	}
	if f.tree.passes(f.Subject, before, after) {
		return false
	}

	tree := f.TreeAt(after)
	for i := before.Events(); i < after.Events(); i++ {
		if e := after.Timeline().Event(i); tree.changesBy(after, &e) || changesCluster(after, i, &e) {
			return true
		}
	}
	return tree.hasNewFate(before, after)
}

// Focus returns what the sentence about the subject needs for the events between two moments.
func (f *Finder) Focus(before, after replay.View) narrate.WriteFocus {
	awaited := f.awaited(before, after)
	tree := f.TreeAt(after)
	omits := func(m replay.MachineView) bool {
		return tree.isOthers(m) && !(m.Known() && slices.Contains(awaited, m.ID()))
	}
	return narrate.WriteFocus{Entries: tree.entries, Omits: omits}
}

// showsRetry reports whether the subject's client reaches a leader with a retry between two moments, or gets its last answer after
// one. The refusals in between decide nothing.
func (f *Finder) showsRetry(before, after replay.View) bool {
	write := after.Machine(f.Subject)
	if !facts.IsKind(write, catalog.Exec) {
		return false
	}

	last := facts.LastAttempt(after, write.Machine)
	if !after.RetryOf(last.Machine).Known() {
		return false
	}
	reachesLeader := last.BornEvent() >= before.Events() && after.Node(last.Node()).Role == catalog.Leader
	endsCall := !last.Open() && !facts.IsRetried(last) && facts.LastMove(last) >= before.Events()
	return reachesLeader || endsCall
}

// changesCluster reports whether an event ends a fault, breaks an invariant or changes the role of a node.
func changesCluster(v replay.View, position int, e *sm.Event) bool {
	isNewRole := facts.IsMove(e.Type) && facts.IsKind(v.Machine(e.Machine), catalog.Node)
	return isNewRole || e.Type == sm.Command || len(v.Timeline().BrokenAt(position)) > 0
}

// Earlier returns the positions of the events that have concerned the subject up to a moment, the newest first. It is much
// cheaper than going back step by step, but it leaves out the changes of its fate.
func (f *Finder) Earlier(v replay.View) (positions []int) {
	t := v.Timeline()
	tree := f.TreeAt(v)
	began := tree.began()
	add := func(events []uint32, counts func(position int, e *sm.Event) bool) {
		first, _ := slices.BinarySearch(events, uint32(began))
		for _, position := range events[first:] {
			if e := t.Event(int(position)); counts(int(position), &e) {
				positions = append(positions, int(position))
			}
		}
	}

	for id := range tree.members {
		add(v.Machine(id).Events(), func(_ int, e *sm.Event) bool { return tree.changesBy(v, e) })
	}
	ofCluster := func(position int, e *sm.Event) bool { return changesCluster(v, position, e) }
	for _, node := range v.Nodes() {
		if life := v.Newest(catalog.Node, node); life.Known() {
			add(life.Events(), ofCluster)
		}
	}
	add(v.Faults(), ofCluster)
	add(v.CutCommands(), ofCluster)
	positions = append(positions, f.earlierAwaited(v, tree)...)

	slices.Sort(positions)
	slices.Reverse(positions)
	return slices.Compact(positions)
}
