package replay

import (
	"slices"

	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// Fate returns what became of an entry, as one of the Fate constants. Unlike Outcome, it also works
// for entries that no client wrote. It is empty if the machine is no entry of this view.
func (v View) Fate(entry *Machine) string {
	if m := v.Of(entry); !m.Known() || m.model() != catalog.Entry || m.key == nil {
		return ""
	}
	return v.fate(entry)
}

// fate returns what became of an entry, considering its copies on all nodes and in all lives. A
// node that committed or applied it only counts while it still has it.
func (v View) fate(entry *Machine) string {
	var had entryHistory // of all copies
	alive := false
	for c := range v.eachCopy(entry) {
		had.add(c)
		had.stored = had.stored || c.reachedDisk()
		had.removed = had.removed || c.truncatedLater().Known()
		alive = alive || c.mayComeBack()
	}
	// After a rewrite of all copies, a term can be used again. Then a forgotten entry at this position is another one.
	if !had.committed && v.hasForgotten(entry) && !(had.stored && v.isErasedEverywhere(entry)) {
		return FateApplied
	}
	if v.t.Joined() {
		return v.fateOnServers(entry, had, alive)
	}
	if had.committed {
		if v.LostInRecovery(entry) != nil {
			return FateLost
		}
		// After a power cut, raft can truncate an entry that the same node has in its snapshot.
		mayOutliveLogs := had.removed && len(v.PowerCuts()) > 0
		if mayOutliveLogs || v.isContested(entry) {
			if now := v.fateInSnapshots(entry); now != "" {
				return now
			}
		}
		if now := v.survivingFate(entry); now != "" {
			return now
		}
	}
	switch {
	case alive:
		return v.pending(entry)
	case !had.stored:
		return FateNeverStored
	case had.removed:
		return FateTruncated
	case had.overwritten:
		return FateOverwritten
	case had.replaced:
		return FateReplaced
	case had.committed, v.isErasedEverywhere(entry): // a user rewrote the files
		return FateOverwritten
	}
	// It was stored when its node went down, and the node has not read its log yet.
	return v.pending(entry)
}

// isErasedEverywhere reports whether a user has rewritten the files of each node that has stored an entry.
func (v View) isErasedEverywhere(entry *Machine) bool {
	for c := range v.eachCopy(entry) {
		if (c.history().stored || c.reachedDisk()) && !v.isErased(entry, c.Machine) {
			return false
		}
	}
	return true
}

// pending returns the fate of an entry that may still be on a disk.
func (v View) pending(entry *Machine) string {
	if v.CommittedInstead(entry) != nil {
		return FateLost
	}
	return FateUndecided
}

// CommittedInstead returns a committed entry that conflicts with this one, at its index or a lower
// one. Every later leader has the committed entry (section 5.4.3 of the Raft paper), so this one
// can never be committed. It returns nil if there is none, or if a majority has lost it since then,
// such as when a user rewrote the files.
func (v View) CommittedInstead(entry *Machine) *Machine {
	if entry == nil || entry.key == nil {
		return nil
	}
	for _, n := range v.t.roster.Load().nodes {
		for _, life := range items(&n.lives) {
			l := lifeView{life.value, v.n}
			// Of the committed entries up to this one, the last has the highest term.
			last := min(entry.key.Index, max(l.highestCommit(), stepAt(&l.compacts, v.n)))
			for other := range l.everAt(last) {
				if other.excludes(entry) && (MachineView{other, v.n}).history().committed && v.staysCommitted(other) {
					return other
				}
			}
		}
	}
	return nil
}

// staysCommitted reports whether a committed entry is still in force. Only a simulation lets users take one back, or
// make raft commit one too early.
func (v View) staysCommitted(entry *Machine) bool {
	return v.t.Joined() || v.survivingFate(entry) != "" && !v.majorityLacks(entry) && !v.isCommittedTooEarly(entry)
}

// excludes reports whether no log can have both m and an entry at the same or a higher index. Terms
// never decrease in a log.
func (m *Machine) excludes(entry *Machine) bool {
	if m.key.Index == entry.key.Index {
		return !m.same(entry)
	}
	return m.key.Term > entry.key.Term
}

// majorityLacks reports whether the voters without a committed entry can elect a leader among
// themselves. It only counts voters that have started: the others may still be reading their log.
func (v View) majorityLacks(entry *Machine) bool {
	members := v.Cluster()
	if members == nil {
		return false
	}
	var room [8]nodeCopies
	all, lack := v.copiesOf(entry, room[:0]), 0
	for _, name := range members.Voters {
		if l := v.life(name); l.nodeLife != nil && l.hasStarted() && !v.stillHas(l.node, entry, copiesOn(all, l.node), installsMax) {
			lack++
		}
	}
	return lack >= election.Majority(len(members.Voters))
}

// entryHistory is what happened to an entry so far.
type entryHistory struct{ stored, committed, applied, removed, overwritten, replaced, failed bool }

func (m MachineView) history() (h entryHistory) {
	h.add(m)
	return h
}

// add adds what happened to one copy of the entry.
func (h *entryHistory) add(m MachineView) {
	replaced := false // this copy
	for _, event := range m.events() {
		w := m.row(event)
		if !w.entersState() {
			continue
		}
		switch m.group.kind.roles[w.state] {
		case roleStored:
			h.stored = true
		case roleCommitted, roleApplying:
			h.stored, h.committed = true, true
		case roleApplied:
			h.stored, h.committed, h.applied = true, true, true
		case roleCompacted: // only committed entries are compacted, and those that a snapshot replaced
			h.stored, h.committed = true, h.committed || !replaced
		case roleTruncated:
			h.removed = true
		case roleReplaced:
			h.stored, h.replaced, replaced = true, true, true
		case roleOverwritten:
			h.overwritten = true
		case roleFailed:
			h.failed = true
		}
	}
}

// mayComeBack reports whether the entry is in its node's log or on its way there, or on the disk
// of a node that is down.
func (m MachineView) mayComeBack() bool {
	if m.life != stepAt(&m.life.node.lives, m.n) || (lifeView{m.life, m.n}).unseen() {
		return false
	}
	switch m.role() {
	case roleStored:
		return true
	case roleCreated:
		// A crash during the write probably lost the entry. If not, the node finds it on
		// the disk when it restarts.
		return !m.Abandoned() || m.reachedDisk()
	}
	return false
}

// reachedDisk reports whether the entry was written and a fault crashed its node right after that.
// The entry is on the disk, although its machine never said so. Only older recordings have this case.
// On the wall clock, any write that has begun may complete after the crash.
func (m MachineView) reachedDisk() bool {
	if m.role() != roleCreated || !m.Abandoned() {
		return false
	}
	disk := m.effect(catalog.Append, "")
	return disk.Known() && (disk.DoneAnyway() || m.t().Records().WritesOutliveCrash && disk.State() == catalog.AppendWriting)
}

// nodeCopies is what a node did with its copies of an entry since it last removed one.
type nodeCopies struct {
	node    *node
	newest  MachineView
	removed bool // a copy was removed; older ones do not count
	gone    bool // that was the newest one
	entryHistory
}

// copiesOf returns what each node that ever had the entry did with it.
func (v View) copiesOf(entry *Machine, all []nodeCopies) []nodeCopies {
	for c := range v.eachCopy(entry) {
		h := copiesOn(all, c.life.node)
		if h == nil {
			all = append(all, nodeCopies{node: c.life.node, newest: c})
			h = &all[len(all)-1]
		}
		if r := c.role(); r == roleTruncated || r == roleOverwritten || r == roleFailed || v.isErased(entry, c.Machine) {
			h.removed = true
			h.gone = h.gone || c.Machine == h.newest.Machine
		}
		if !h.removed {
			h.add(c)
		}
	}
	return all
}

// survivingFate returns FateApplied or FateCommitted if some node did that and still has the entry.
// Otherwise it returns "".
func (v View) survivingFate(entry *Machine) (fate string) {
	var room [8]nodeCopies
	all := v.copiesOf(entry, room[:0])
	for i := range all {
		if h := &all[i]; h.committed && v.stillHas(h.node, entry, h, installsMax) {
			if h.applied {
				return FateApplied
			}
			fate = FateCommitted
		}
	}
	for _, r := range v.installsCovering(nil, entry.key.Index) { // a node may have got it in a snapshot
		n := r.life.node
		if v.life(n.name).inUse(entry.key.Index) == nil && v.stillHas(n, entry, copiesOn(all, n), installsMax) {
			return FateApplied
		}
	}
	return fate
}

// copiesOn returns the copies of a node, nil if it had none.
func copiesOn(all []nodeCopies, n *node) *nodeCopies {
	if i := slices.IndexFunc(all, func(c nodeCopies) bool { return c.node == n }); i >= 0 {
		return &all[i]
	}
	return nil
}

// installsMax limits how many installed snapshots are followed from leader to leader, and how many
// are looked at on the way.
const installsMax = 8

// stillHas reports whether a node still has a committed entry, in its log or in its snapshot. c is what
// the node did with its copies, nil if it had none.
func (v View) stillHas(n *node, entry *Machine, c *nodeCopies, installs int) bool {
	l, index := v.life(n.name), entry.key.Index
	if l.nodeLife == nil {
		return false
	}

	if v.isContested(entry) {
		if own := v.inSnapshot(n, index); own != nil {
			return own.same(entry)
		}
	}

	var inLog bool
	switch at := l.entryAt(index); {
	case at != nil && (MachineView{at, v.n}).role() != roleReplaced:
		inLog = at.same(entry)
	case at == nil && index > l.covered():
		inLog = c != nil && !c.gone && c.newest.life != l.nodeLife && !l.hasRead() // it will find the entry on its disk
	default:
		return v.hasInSnapshot(n, entry, c, installs)
	}

	// A node that starts reads its log first, and only then the snapshot that has replaced a part of it.
	if inLog && c.stayReplaced() && v.UndoneByBackup(entry) {
		return v.hasInSnapshot(n, entry, c, installs)
	}
	return inLog
}

// stayReplaced reports whether a snapshot has replaced a copy, and the node has not committed the newest one since. A restart
// reloads replaced entries, but that does not put them into the node's data.
func (c *nodeCopies) stayReplaced() bool {
	if c == nil || !c.replaced {
		return false
	}
	newest := c.newest.history()
	return newest.replaced || !newest.committed
}

// hasInSnapshot is has for a node with a snapshot in place of the entry. If that came from a leader after the node's own copies,
// it has the entry if the leader had it.
func (v View) hasInSnapshot(n *node, entry *Machine, c *nodeCopies, installs int) bool {
	index := entry.key.Index
	r := v.installsCovering(n, index)
	if undo := v.undoneOn(n, index, entry.born); undo != nil && (len(r) == 0 || r[0].born < undo.born) {
		return false
	}
	if len(r) > 0 && (c == nil || r[0].born > c.newest.born || c.stayReplaced()) {
		return !v.isErased(entry, r[0].Machine) && v.isSentWith(r[0], entry, installs)
	}
	return c != nil && c.stored
}

// hasRead reports whether the node has read its log since it started: it found an entry or a
// snapshot, or a user wrote the files.
func (l lifeView) hasRead() bool {
	if lastStep(&l.log.lasts, l.n) >= 0 || l.covered() > 0 {
		return true
	}
	m := l.machine()
	if !m.Known() {
		return false
	}
	_, forged := m.Attr(catalog.AttrForgedEntries)
	return forged
}

// installsCovering returns the newest snapshots from leaders that cover an index, newest first. They are
// those of one node, or of all if n is nil.
func (v View) installsCovering(n *node, index uint64) (all []MachineView) {
	for r := range v.Recent(catalog.Restore, "", installsBack) {
		if len(all) == installsMax {
			break
		}
		if (n == nil || r.life.node == n) && r.hasInstalled(index) {
			all = append(all, r)
		}
	}
	return all
}

// hasInstalled reports whether a restore has given its node a leader's snapshot that covers an index.
func (m MachineView) hasInstalled(index uint64) bool {
	covers := m.key != nil && m.key.Index >= index
	return covers && catalog.ParseLabel(m.label).Form == catalog.LabelSentBy && m.StateName() == catalog.Done
}

// installsBack is how many of the newest restores installed looks at.
const installsBack = 1023

// Decided returns the position of the event that decided what became of a write: its entry was committed, or
// another one in its place, or its node has removed it. ok is false if there is no such event.
func (v View) Decided(o Outcome) (event int, ok bool) {
	switch o.Fate {
	case FateApplied, FateCommitted:
		return v.firstCommit(o.Entry)
	case FateLost:
		return v.firstCommit(v.CommittedInstead(o.Entry))
	}

	own := v.newestCopy(o.Entry)
	if !own.Known() {
		return 0, false
	}
	if op := own.truncatedLater(); op.Known() {
		return int(op.lastMove()), true
	}
	if own.Removed() {
		event, _, ok = own.Entered(own.State())
	}
	return event, ok
}

// newestCopy returns an entry as its node has it now. A restart makes a new machine for it.
func (v View) newestCopy(entry *Machine) MachineView {
	if entry == nil || entry.key == nil {
		return MachineView{}
	}
	return v.copyOn(entry.Node(), entry)
}

// firstCommit returns the event at which the first node committed an entry.
func (v View) firstCommit(entry *Machine) (event int, ok bool) {
	if entry == nil || entry.key == nil {
		return 0, false
	}
	for m := range v.eachCopy(entry) {
		committed, _ := m.Kind().State(catalog.Committed)
		if at, _, is := m.Entered(committed); is && (!ok || at < event) {
			event, ok = at, true
		}
	}
	return event, ok
}
