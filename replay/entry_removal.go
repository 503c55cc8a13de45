package replay

import (
	"cmp"
	"iter"
	"slices"
	"sort"

	"raftscope/replay/grammar"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A copy of an entry can leave a disk without an event of its own:
//
//	write n1 set x 1      n1's copy of entry 2/3 is APPLIED, and that stays its last state
//	crash n1
//	forge n1 terms=1,2    the copy leaves the disk here
//	start n1              n1 gets entry 3/3
//	snapshot n1           the snapshot covers index 3, but it has 3/3
//
// So neither a copy's state nor the index of a snapshot proves that a node has an entry. This file finds when it has left.

// diskRewrite is a note that a user or a power cut has replaced a node's log or its snapshots. A keyframe carries all notes, so a
// long run knows every rewrite.
type diskRewrite struct {
	event    uint32
	way      DepartureWay
	command  uint32 // its position
	life     uint32 // the number of the node's last life, in which the entries of the new log are born
	snapshot uint64 // the last index in the newest snapshot afterwards
}

// noteRewrite keeps the note e, after which the node's newest snapshot ends at an index.
func (t *Timeline) noteRewrite(e *sm.Event, event uint32, snapshot uint64) {
	if n := t.node(e.Node); n != nil {
		command, _ := lastItem(&t.commands)
		way := LeftByForge
		if _, ok := t.powerCutAt(event); ok {
			way = LeftByPowerCut
		}
		push(&n.rewrites, diskRewrite{event: event, way: way, command: command, life: e.Life, snapshot: snapshot})
	}
}

// Rewrites returns how often a user has replaced the log or the snapshots of a node that had run.
func (v View) Rewrites() (count int) {
	for _, n := range v.t.roster.Load().nodes {
		all := items(&n.rewrites)
		count += sort.Search(len(all), func(i int) bool { return all[i].event >= v.n })
	}
	return count
}

// erasure returns the first rewrite that has taken an entry from a node. holder is how the node got it: a copy, or the install
// or restore of a snapshot.
func (v View) erasure(entry, holder *Machine) (_ diskRewrite, ok bool) {
	n := holder.life.node
	all := items(&n.rewrites)
	for i, r := range all {
		if r.event < holder.born || r.event >= v.n {
			continue
		}

		if cut, ok := v.t.powerCutAt(r.event); ok && entry.key.Index < cut.Cache.From { // a window need not have its new machine
			continue
		}

		after := v
		if i+1 < len(all) {
			after.n = min(v.n, all[i+1].event)
		}
		if !v.keepsInSnapshot(r, n, entry) && !after.keepsInLog(r, n, entry) {
			return r, true
		}
	}
	return diskRewrite{}, false
}

func (v View) isErased(entry, holder *Machine) bool {
	_, ok := v.erasure(entry, holder)
	return ok
}

// keepsInSnapshot reports whether a rewrite has left the node its own snapshot, and that covers an entry. An invented or
// copied snapshot only has the same indexes.
func (v View) keepsInSnapshot(r diskRewrite, n *node, entry *Machine) bool {
	if r.snapshot < entry.key.Index {
		return false
	}
	if r.way == LeftByPowerCut {
		return !View{t: v.t, n: r.event + 1}.snapshotHasRival(n, entry)
	}
	c, _ := v.t.CommandAt(int(r.command)).Typed.(grammar.Forge)
	return c.NoLog
}

// keepsInLog reports whether an entry is in the log that a rewrite has left on a node.
func (v View) keepsInLog(r diskRewrite, n *node, entry *Machine) bool {
	for c := range v.eachCopy(entry) {
		if c.life.node == n && c.life.number == r.life && c.born > r.event {
			return true
		}
	}
	return false
}

// Departure returns when and how the node of an entry's copy has lost that entry. It follows the copy through restarts. If the node
// has got the entry again, that newer copy has a departure of its own.
func (v View) Departure(entry *Machine) Departure {
	m := v.own(entry)
	if !m.Known() || !m.isRaftEntry() {
		return Departure{}
	}
	return v.departure(m)
}

// departure returns how the node of a copy has first lost the entry after that copy's birth.
func (v View) departure(own MachineView) (first Departure) {
	n, index := own.life.node, own.key.Index
	consider := func(d Departure) {
		if first.Way == NotLeft || d.Event < first.Event {
			first = d
		}
	}

	wasStored := false
	for c := range v.eachCopy(own.Machine) {
		if c.life.node != n || c.born < own.born {
			continue
		}
		wasStored = wasStored || c.history().stored || c.reachedDisk()
		switch c.role() {
		case roleTruncated:
			consider(c.departs(LeftByTruncation))
		case roleOverwritten:
			consider(c.departs(LeftByOverwrite))
		}
		if op := c.truncatedLater(); op.Known() {
			consider(Departure{Way: LeftByTruncation, Event: int(op.lastMove()), Machine: c.ID()})
		}
	}
	if !wasStored {
		return Departure{}
	}

	if r, ok := v.erasure(own.Machine, own.Machine); ok {
		consider(Departure{Way: r.way, Event: int(r.event), Command: int(r.command)})
	}
	if backup := v.undoneOn(n, index, own.born); backup != nil {
		consider(v.Of(backup).departs(LeftByBackup))
	}
	for _, restore := range append(v.firstInstalled(own), v.installsCovering(n, index)...) {
		if restore.born > own.born && v.isSentWithout(restore, own.Machine) {
			consider(restore.departs(LeftBySnapshot))
		}
	}
	return first
}

// firstInstalled returns the oldest snapshots from leaders that have covered the index of a copy on its node. In a loop of installs,
// the newest ones come long after the entry has left.
func (v View) firstInstalled(own MachineView) (all []MachineView) {
	restores := v.ByKindOn(catalog.Restore, own.Node())
	later := restores[len(bornBefore(restores, own.born)):]
	for _, m := range later[:min(len(later), installsBack)] {
		if r := v.Of(m); r.hasInstalled(own.key.Index) {
			all = append(all, r)
		}
		if len(all) == installsMax {
			break
		}
	}
	return all
}

// departs returns a departure at the machine's last move.
func (m MachineView) departs(way DepartureWay) Departure {
	return Departure{Way: way, Event: int(m.lastMove()), Machine: m.ID()}
}

// isSentWithout reports whether a leader's snapshot is known to lack an entry.
func (v View) isSentWithout(restore MachineView, entry *Machine) bool {
	if v.t.Joined() { // the leader's copy need not be recorded
		return v.CommittedInstead(entry) != nil
	}
	return !v.isSentWith(restore, entry, installsMax)
}

// isSentWith reports whether the leader that sent a snapshot had an entry. It follows at most some installs.
func (v View) isSentWith(restore MachineView, entry *Machine, installs int) bool {
	from := v.t.node(catalog.ParseLabel(restore.label).Text)
	if from == nil || installs == 0 {
		return false
	}

	var room [8]nodeCopies
	then := View{t: v.t, n: restore.born}
	had := copiesOn(then.copiesOf(entry, room[:0]), from)

	// A copy that is only stored is in no snapshot of the leader's own. But the leader may have got a snapshot itself.
	gotSnapshot := func(r MachineView) bool { return r.born > had.newest.born }
	mayHave := had == nil || had.committed || slices.ContainsFunc(then.installsCovering(from, entry.key.Index), gotSnapshot)
	return mayHave && then.stillHas(from, entry, had, installs-1)
}

// Departure says when and how a node has lost an entry that it had stored. It is zero while the node has the entry, in its log
// or in a snapshot. So a compaction is no departure, and neither is a recovery, which moves the whole log into a snapshot.
type Departure struct {
	Way   DepartureWay
	Event int // the position of the event that shows it

	// Machine is the copy that was truncated or overwritten, which is a newer one if the node has restarted. For a leader's
	// snapshot it is the restore, and for a backup the snapshot. It is 0 for LeftByForge and LeftByPowerCut.
	Machine sm.ID
	Command int // only for those two: the position of the command
}

// DepartureWay is how an entry has left a node's disk.
type DepartureWay uint8

// The ways.
const (
	NotLeft          DepartureWay = iota
	LeftByTruncation              // of raft, or of disk-queue
	LeftByOverwrite               // the store wrote another entry at its index
	LeftBySnapshot                // a leader sent a snapshot that covers its index, but lacks it
	LeftByBackup                  // a user restored an older backup on this node
	LeftByForge                   // a user replaced or deleted the node's files, as wipe does too
	LeftByPowerCut                // it was only in the cache of a disk that does not sync
)

// A real server that restarts only reports the last entry of its log. So no event says which other entries it truncates:
//
//	life 1   stores 2/125 to 2/140, and is killed
//	life 2   finds 2/140, and has "untracked 1..139"
//	life 2   truncates 125..140, which is only linked to 2/140
//
// Two logs with entries of the same term are equal up to the lower of these (section 5.3 of the Raft paper). So the entry that
// life 2 has found proves that it has inherited 2/125 to 2/139, whatever the recording lacks in between. If life 2 found an
// entry of a term that life 1 was not seen to have, it proves nothing. A gap in a recording begins a life too.

// inheritedLog is the part of an earlier life's log that a later life is proven to have started with.
type inheritedLog struct {
	from    lifeView
	witness *Machine // its entry with the term of the one that was found after it
	last    uint64   // the part ends here
}

// inheritedLogs yields what a life has inherited, the newest life and the highest indexes first.
func (l lifeView) inheritedLogs(yield func(inheritedLog) bool) {
	found := l.lastEntryAtStart()
	if found == nil {
		return
	}

	last := found.key.Index - 1
	for _, earlier := range slices.Backward(l.livesBefore()) {
		old := lifeView{earlier.value, l.n}
		witness := old.leftUpTo(found.key.Index)
		if witness == nil || witness.key.Term != found.key.Term {
			continue
		}

		last = min(last, witness.key.Index)
		if !yield(inheritedLog{old, witness, last}) {
			return
		}

		// That life may have inherited the rest itself.
		last = min(last, old.untracked().Last)
		found = old.lastEntryAtStart()
		if found == nil || last == 0 {
			return
		}
	}
}

// livesBefore returns the newest lives of the node before this one. A keyframe has no older ones.
func (l lifeView) livesBefore() []valueStep[*nodeLife] {
	all := items(&l.node.lives)
	for i, s := range slices.Backward(all) {
		if s.value == l.nodeLife {
			return tail(all[:i], keyframe.RareKept)
		}
	}
	return nil
}

// lastEntryAtStart returns the entry that a real server had at the end of its log when a life began, or nil.
func (l lifeView) lastEntryAtStart() *Machine {
	cells := l.log.allCells()
	untracked := items(&l.untrackeds)
	if len(untracked) == 0 {
		return nil
	}

	at := cellAt(cells, untracked[0].value.Last+1)
	if at == len(cells) {
		return nil
	}
	first := MachineView{cells[at].m, l.n}
	if first.born >= l.n || !first.t().Records().LogsAsFound || !first.isLoaded() {
		return nil
	}
	return first.Machine
}

// asWritten returns the older copy that says which write an entry comes from, if a real server has only found m on its disk.
// Otherwise it returns m.
func (m MachineView) asWritten() MachineView {
	if !m.isRaftEntry() || !m.t().Records().LogsAsFound || !m.isLoaded() {
		return m
	}

	for c := range m.view().eachCopy(m.Machine) {
		if c.Number(catalog.AttrExec) > 0 {
			return c
		}
	}
	return m
}

// entriesLeft yields the entries that a life has left in its log up to an index, the last one first. That includes a write that it had
// only begun.
func (l lifeView) entriesLeft(last uint64) iter.Seq[*Machine] {
	return func(yield func(*Machine) bool) {
		cells := l.log.allCells()
		for _, c := range slices.Backward(cells[:cellAt(cells, last+1)]) {
			if c.index <= l.snapshot().Index { // an installed snapshot can leave entries of another history below it
				return
			}
			newest := c.m.key.top.Load()
			if newest.born < l.n && !(MachineView{newest, l.n}).role().gone() && !yield(newest) {
				return
			}
		}
	}
}

// leftUpTo returns the first result of left, or nil.
func (l lifeView) leftUpTo(last uint64) *Machine {
	for m := range l.entriesLeft(last) {
		return m
	}
	return nil
}

// inherited yields the copies in earlier lives of some entries that a life has no machines for, the last one first.
func (l lifeView) inherited(r catalog.Range) iter.Seq[*Machine] {
	return func(yield func(*Machine) bool) {
		for part := range l.inheritedLogs {
			for m := range part.from.entriesLeft(min(part.last, r.Last)) {
				if m.key.Index < r.First || !yield(m) {
					return
				}
			}
		}
	}
}

// unlinked returns the indexes that a real server's truncation removes without a link to their entries. It may be zero.
func (m MachineView) unlinked() catalog.Range {
	first, last, ok := m.Range()
	if !ok || m.model() != catalog.Truncate || !m.t().Records().LogsAsFound {
		return catalog.Range{}
	}

	untracked := lifeView{m.life, m.born}.untracked()
	both := catalog.Range{First: max(first, untracked.First), Last: min(last, untracked.Last)}
	if both.Last < both.First {
		return catalog.Range{}
	}
	return both
}

// inheritedRemovals returns the derived links from a truncation to the entries of earlier lives, by index.
func (m MachineView) inheritedRemovals() (links []Link) {
	r := m.unlinked()
	if r.Last == 0 {
		return nil
	}

	for entry := range (lifeView{m.life, m.n}).inherited(r) {
		links = append(links, Link{Machine: entry, Role: catalog.Removes, At: m.Born(), Event: m.BornEvent()})
	}
	slices.Reverse(links)
	return links
}

// laterRemovals returns the attempts of later lives to truncate an inherited entry, the oldest first.
func (m MachineView) laterRemovals() (all []MachineView) {
	isOfEarlierLife := m.life != stepAt(&m.life.node.lives, m.n)
	if !isOfEarlierLife || !m.isRaftEntry() || !m.t().Records().LogsAsFound {
		return nil
	}

	v, index := m.view(), m.key.Index
	truncations := v.ByKindOn(catalog.Truncate, m.Node())
	for _, later := range truncations[len(bornBefore(truncations, m.born)):] {
		op := v.Of(later)
		if !op.unlinked().Has(index) {
			continue
		}
		for entry := range (lifeView{op.life, m.n}).inherited(catalog.Range{First: index, Last: index}) {
			if entry == m.Machine {
				all = append(all, op)
			}
		}
	}
	return all
}

// truncatedLater returns the truncation by which a later life has removed an inherited entry, or the zero view.
func (m MachineView) truncatedLater() MachineView {
	all := m.laterRemovals()
	if i := slices.IndexFunc(all, MachineView.tookEffect); i >= 0 {
		return all[i]
	}
	return MachineView{}
}

// Unlinked returns the indexes that a real server's truncation removes without a link to their entries, or zero.
func (t *Timeline) Unlinked(truncation *Machine) catalog.Range {
	m := t.View().own(truncation)
	if !m.Known() {
		return catalog.Range{}
	}
	return m.unlinked()
}

// RemovedEntries returns the entries that a truncation removes or has tried to, by index. truncation may be nil.
// The log cannot tell: a pipelined disk already has the new entries, and a restarted real server does not show the old ones.
// On such a server, they can be copies in its earlier lives, to which no event links the truncation.
func (v View) RemovedEntries(truncation *Machine) (entries []MachineView) {
	m := v.own(truncation)
	if !m.Known() {
		return nil
	}

	isOther := func(l Link) bool { return l.Role != catalog.Removes || l.Machine == nil || l.Machine.key == nil }
	links := slices.DeleteFunc(slices.Concat(m.inheritedRemovals(), m.Effects()), isOther)
	slices.SortStableFunc(links, func(a, b Link) int { return cmp.Compare(a.Machine.key.Index, b.Machine.key.Index) })
	for _, l := range links {
		entries = append(entries, v.own(l.Machine))
	}
	return entries
}

// Removals returns the truncations that remove a copy of an entry or have tried to, the oldest first.
func (v View) Removals(entry *Machine) (truncations []MachineView) {
	m := v.own(entry)
	if !m.Known() {
		return nil
	}

	for _, l := range m.Causes() {
		if l.Role == catalog.Removes && l.Machine != nil && l.Machine.model() == catalog.Truncate {
			truncations = append(truncations, v.own(l.Machine))
		}
	}
	for _, op := range m.laterRemovals() {
		truncations = append(truncations, v.Machine(op.ID()))
	}
	return truncations
}

// CopyLoss says when a copy of an entry has left its disk without raft's doing. The copy keeps its last state, so that does not show it.
type CopyLoss struct {
	At    sm.Time
	Cause CopyLossCause
}

// CopyLossCause is what has destroyed a copy. The values are nouns for people.
type CopyLossCause string

// The causes.
const (
	LostToPowerCut CopyLossCause = "power cut"
	LostToWipe     CopyLossCause = "wipe"
	LostToForge    CopyLossCause = "forged log"
)

// Phrase continues "lost ".
func (c CopyLossCause) Phrase() string {
	if c == LostToForge {
		return "to a " + string(c)
	}
	return "in a " + string(c)
}

// CopyLoss returns how a power cut or a user has destroyed a copy. ok is false for any other machine.
func (v View) CopyLoss(entry *Machine) (_ CopyLoss, ok bool) { return v.own(entry).copyLoss() }

func (m MachineView) copyLoss() (_ CopyLoss, ok bool) {
	if !m.Known() || !m.isRaftEntry() || len(items(&m.life.node.rewrites)) == 0 {
		return CopyLoss{}, false
	}
	if at, isForgotten := m.forgottenAt(); isForgotten {
		return CopyLoss{At: at, Cause: LostToPowerCut}, true
	}

	left := m.view().departure(m)
	if left.Way != LeftByForge {
		return CopyLoss{}, false
	}
	loss := CopyLoss{At: m.t().Event(left.Event).At, Cause: LostToForge}
	if forge, _ := m.t().CommandAt(left.Command).Typed.(grammar.Forge); forge.Empty || forge.NoLog {
		loss.Cause = LostToWipe
	}
	return loss, true
}
