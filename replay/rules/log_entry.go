package rules

import (
	"fmt"
	"hash/fnv"
	"strings"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// entry is an entry in a node's log, or one that is being written.
type entry struct {
	node        *node
	index, term uint64
	label       string // type and contents
	born        uint64 // event at which it was created
	size        int64  // of its data, in bytes
	sum         uint64 // of its data; 0 unless a test has recorded it
	id          sm.ID
	life        uint32
	state       machineState
	loaded      bool
	added       bool // it is in the log, and was compared with other nodes
	config      bool // it is a configuration
	cut         bool // the recording has only a part of its contents
	applying    bool
	early       bool // it is applied again, to data that has later entries too
	recovered   bool // a recovery has loaded this copy, and commits it

	wrong *wrongApply // what the apply in progress does wrong
}

func (x *entry) machineKind() *sm.Kind { return catalog.Entry }

func (x *entry) position() catalog.Position { return catalog.Position{Term: x.term, Index: x.index} }

func (x *entry) String() string { return x.position().String() }

// same reports whether two nodes have the same entry. Real servers may describe the same command in different words.
func (x *entry) same(y *entry) bool {
	if x.index != y.index || x.term != y.term {
		return false
	}
	switch {
	case x.config && y.config:
		membersUnknown := x.node.server && (x.cut || y.cut)
		return membersUnknown || sameMembers(x.label, y.label)
	case x.node.server && !x.config && !y.config:
		return x.size == y.size && (x.sum == y.sum || x.sum == 0 || y.sum == 0)
	}
	return SameContents(x.label, y.label)
}

// bornEntry adds an entry that is about to be stored, or that a starting node found on disk.
func (w *Watcher) bornEntry(e *sm.Event, at machineState) {
	p, ok := catalog.ParsePosition(e.Key)
	n := w.nodeOf(e.Node)
	if !ok || p.Term == 0 || p.Index == 0 || e.Life != n.life || !n.up && !n.cache.relists {
		return
	}
	label := strings.Clone(e.Text) // the text of an event keeps those of its whole frame in memory
	x := &entry{node: n, index: p.Index, term: p.Term, label: label, born: e.Seq, id: e.Machine, life: e.Life, state: at}
	x.recovered = n.recovering
	_, x.cut = catalog.ParseClipped(e.Text)
	w.machines[e.Machine] = x
	if !n.up {
		n.addSurvivingEntry(x)
		return
	}
	if at == stateCreated {
		n.writing = x
		n.adoptForged()
	}
	if at == stateStored {
		x.loaded = n.loading
		w.newEntries = append(w.newEntries, x)
	}
}

// hashNumber returns a number that stands for the attribute hash, which can have any length.
func hashNumber(text string) uint64 {
	h := fnv.New64a()
	h.Write([]byte(text))
	return h.Sum64()
}

func (x *entry) attribute(w *Watcher, e *sm.Event) {
	switch e.Key {
	case catalog.AttrType:
		x.config = e.Text == catalog.TypeConfiguration
		if x.config && x.node.server && x.label == catalog.TypeConfiguration { // the recorder has left out the members
			x.cut = true
		}
	case catalog.AttrBytes:
		x.size = e.Num
	case catalog.AttrCommandHash:
		x.sum = hashNumber(e.Text)
	case catalog.AttrAgain:
		x.early = x.index < uint64(e.Num)
		if !w.app.runs { // an app must skip the entry by itself
			x.noteRepeatedApply()
		}
	case catalog.AttrFault:
		x.noteApplyFault(e.Text)
	case catalog.AttrHash:
		x.followData(w, e.Text)
		if x.added && !x.early {
			w.stateHash(x, e)
		}
	}
}

func (x *entry) entered(w *Watcher, e *sm.Event, to machineState) {
	n := x.node
	if x.life != n.life || !n.up {
		return
	}
	x.addEarly(w)
	was := x.state
	if to == stateCompacted {
		n.noteRecoveredEntry(x)
	}
	x.state = to
	switch to {
	case stateStored:
		x.addToLog(w)
	case stateCommitted:
		n.configCommitted(x)
		w.commit(x, e)
	case stateApplying:
		w.commit(x, e)
		w.checkOrder(x)
		n.applying++
		x.applying = true
	case stateApplied:
		w.commit(x, e)
		x.endApply()
		x.early = false
		if n.server {
			w.cannotDecide(StateMachineSafety, "real servers do not record what is in their FSMs")
		}
	case stateTruncated, stateOverwritten:
		x.removed(w, e)
	case stateReplaced: // by a snapshot; it is on disk until it is compacted
		w.snapshots = true
	case stateCompacted:
		w.snapshots = true
		if n.log.remove(x) {
			n.snapshotIndex = max(n.snapshotIndex, x.index)
		}
		w.dropEntryMachine(x)
	case stateFailed:
		w.dropEntryMachine(x)
		n.configFailed(w, x, e)
		if was != stateCreated {
			n.log.remove(x)
		} else if before := n.log.find(x.index - 1); before != nil && !n.alone {
			w.checkNext(before) // the entry that x was to replace stays
		}
	}
}

func (x *entry) endApply() {
	if x.applying {
		x.applying = false
		x.node.applying--
	}
}

// addEarly adds an entry that was found on disk to the log. Its next event came before those of
// other machines.
func (x *entry) addEarly(w *Watcher) {
	if x.added || x.state != stateStored {
		return
	}
	for i, y := range w.newEntries {
		if y == x {
			w.newEntries = append(w.newEntries[:i], w.newEntries[i+1:]...)
			break
		}
	}
	x.addToLog(w)
}

func (x *entry) ended(w *Watcher, e *sm.Event) {
	x.endApply()
	delete(w.machines, x.id) // if it was being written, the next start shows whether it reached the disk
}

// addToLog adds a stored entry to its node's log, and compares it with those of other nodes.
func (x *entry) addToLog(w *Watcher) {
	if x.added {
		return
	}
	x.added = true
	n := x.node
	if n.loading && !x.loaded { // raft is running
		n.doneLoading(w)
	}
	last := n.log.last()
	old, seq := n.log.find(x.index), w.seq
	if old != nil {
		w.dropEntryMachine(old) // the new entry arrived before the old one's removal
	} else if n.replaced != nil && n.replaced.index == x.index {
		old, seq = n.replaced, n.replacedBy
	}
	n.replaced = nil
	if !n.log.put(x) {
		n.known = false
		return
	}
	delete(w.machines, x.id)
	*addRow(&w.logged, uint64(x.id)) = entryLocation{n, x.index}
	if old != nil && !n.alone {
		x.replaces(w, old, seq)
	}
	n.maxIndex = max(n.maxIndex, x.index)
	if n.alone {
		return
	}
	if !x.loaded {
		w.storedAfterCuts(x)
	}
	w.checkGap(x, last)
	w.checkMatching(x)
	// The entries of one disk write arrive one by one, and the later ones replace what follows x now.
	if last := n.writing; last == nil || last.life != x.life || last.state != stateCreated || last.index <= x.index {
		w.checkNext(x)
	}
}

// checkNext is checkPrevious for the entry after x, if there is one.
func (w *Watcher) checkNext(x *entry) {
	if next := x.node.log.find(x.index + 1); next != nil {
		w.checkPrevious(next, x)
	}
}

// checkGap checks that no entries are missing between the last entry of a log and a new one.
func (w *Watcher) checkGap(x, last *entry) {
	n := x.node
	from := uint64(1)
	if last != nil {
		from = last.index + 1
	}
	from = max(from, n.snapshotIndex+1, n.untracked.Last+1)
	switch {
	case x.index <= from, n.gapReported, last != nil && x.index < last.index:
		return
	case last == nil && (x.loaded || !w.installs): // the log starts after a snapshot
		w.snapshots = true
		return
	case !n.complete, w.snapshots && !w.installs: // a snapshot may have the missing entries
		w.cannotDecide(DurableLog, "it is not known whether a snapshot covers a hole in a log")
		return
	case w.snapshots && x.loaded: // restored checks this when the node restores its snapshot
		return
	}
	n.gapReported = true
	f := w.newViolation(DurableLog, "the log of %s has a hole: entry %d is stored, and %s not, nor in a snapshot", n.name, x.index, entriesAre(from, x.index-1))
	if last != nil {
		f.entry(last)
	}
	f.because(catalog.LogHasGap).entry(x).report()
}

// entriesAre returns "entry 3 is" or "entries 3 to 5 are".
func entriesAre(from, to uint64) string {
	if from == to {
		return fmt.Sprintf("entry %d is", from)
	}
	return fmt.Sprintf("entries %d to %d are", from, to)
}

// removed handles an entry that was truncated or overwritten.
func (x *entry) removed(w *Watcher, e *sm.Event) {
	n := x.node
	w.dropEntryMachine(x)
	n.configRemoved(w, x, e)
	if !n.log.remove(x) {
		return
	}
	if n.alone {
		n.editFrom(w, x.index)
		return
	}
	if x.state == stateOverwritten { // the new entry follows
		n.replaced, n.replacedBy = x, e.Seq
		return
	}
	if n.leads != nil {
		w.newViolation(LeaderAppendOnly, "%s leads term %d and truncated entry %s from its own log", n.name, n.leads.term, x).
			event(n.leads.seq, n).event(e.Seq, n).machine(x.id, n.leads.machine).report()
	}
	w.lostCopy(x, e.Seq, "truncated it")
}

// replaces checks a new entry at the index of an old one. They may be equal.
func (x *entry) replaces(w *Watcher, old *entry, seq uint64) {
	n := x.node
	if old.same(x) {
		return
	}
	if n.leads != nil {
		w.newViolation(LeaderAppendOnly, "%s leads term %d and stored entry %s over entry %s of its own log", n.name, n.leads.term, x, old).
			event(n.leads.seq, n).event(seq, n).machine(old.id, x.id, n.leads.machine).report()
	}
	w.lostCopy(old, seq, "stored another over it")
}

// SameContents reports whether two log entries have the same contents, by the labels of their
// machines. A label has the type and the data of the entry. Long data is replaced by a hash.
func SameContents(label, other string) bool { return label == other }
