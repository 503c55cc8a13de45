package replay

import (
	"fmt"
	"io"
	"iter"
	"math"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

// Log returns the entries in a node's log by index. Entries that were truncated, overwritten,
// compacted, replaced or failed are not in it.
func (v View) Log(node string) []*Machine {
	return v.AppendLog(nil, node, 0, math.MaxUint64)
}

// LogBetween returns the entries of Log from one index to another, both included.
func (v View) LogBetween(node string, from, to uint64) []*Machine {
	return v.AppendLog(nil, node, from, to)
}

// in reports whether the entry was in its log after n events.
func (m *Machine) in(n uint32) bool { return m.born < n && m.key.gone.Load() >= n }

// eachCopy yields an entry as all nodes have had it so far, in all their lives. The newest comes first.
func (v View) eachCopy(entry *Machine) iter.Seq[MachineView] {
	return func(yield func(MachineView) bool) {
		for c := v.t.entries.find(entry.key.Position); c != nil; c = c.key.older {
			if c.born < v.n && c.same(entry) && !yield(MachineView{c, v.n}) {
				return
			}
		}
	}
}

// AfterRestart says what happened to a log entry after its node restarted and found it on the
// disk: "truncated after the restart". Otherwise it is empty.
func (m MachineView) AfterRestart() string {
	if m.model() != catalog.Entry || m.key == nil || !m.Abandoned() {
		return ""
	}
	if _, isForgotten := m.forgottenAt(); isForgotten { // a later copy is a new one
		return ""
	}
	if m.truncatedLater().Known() {
		return "truncated after the restart"
	}
	for c := range m.view().eachCopy(m.Machine) {
		if c.born > m.born && c.life.node == m.life.node && c.life != m.life {
			return strings.ToLower(c.StateName()) + " after the restart"
		}
	}
	return ""
}

// top returns the newest entry at the index that was in the log after n events, or nil.
func (c *logCell) top(n uint32) *Machine {
	m := c.m.key.top.Load()
	for m != nil && !m.in(n) {
		m = m.key.below
	}
	return m
}

// last returns the last entry in the log, or nil.
func (l lifeView) last() *Machine { return stepAt(&l.lifeOnDisk().log.lasts, l.n) }

// first returns the first index in the log, or 0.
func (l lifeView) first() uint64 { return stepAt(&l.lifeOnDisk().log.firsts, l.n) }

// entryAt returns the entry in the log at an index, or nil.
func (l lifeView) entryAt(index uint64) *Machine {
	if c := l.cell(index); c != nil {
		return c.top(l.n)
	}
	return nil
}

// inUse is slot, but returns nil for an entry that a snapshot has replaced.
func (l lifeView) inUse(index uint64) *Machine {
	if m := l.entryAt(index); m != nil && (MachineView{m, l.n}).role() != roleReplaced {
		return m
	}
	return nil
}

// everAt yields all entries that the log has had at an index, newest first.
func (l lifeView) everAt(index uint64) iter.Seq[*Machine] {
	return func(yield func(*Machine) bool) {
		c := l.cell(index)
		if c == nil {
			return
		}
		for m := c.m.key.top.Load(); m != nil; m = m.key.below {
			if m.born < l.n && !yield(m) {
				return
			}
		}
	}
}

// cell returns all that the log has had at an index, or nil.
func (l lifeView) cell(index uint64) *logCell {
	all := l.lifeOnDisk().log.allCells()
	i := cellAt(all, index)
	if i == len(all) || all[i].index != index {
		return nil
	}
	return &all[i]
}

// logCursor walks over the entries in a log by index.
type logCursor struct {
	cells []logCell
	n     uint32
	m     *Machine // the current entry; nil before the first and after the last one
}

// entries returns a cursor before the first entry.
func (l lifeView) entries() logCursor {
	last := l.last()
	if last == nil {
		return logCursor{}
	}
	cells := l.lifeOnDisk().log.allCells()
	from := cellAt(cells, l.first())
	to := cellAt(cells, last.key.Index) + 1
	return logCursor{cells: cells[from:to], n: l.n}
}

// next moves to the next entry. It reports false if there is none.
func (c *logCursor) next() bool {
	for len(c.cells) > 0 {
		c.m = c.cells[0].top(c.n)
		c.cells = c.cells[1:]
		if c.m != nil {
			return true
		}
	}
	c.m = nil
	return false
}

// skipTo moves to the first entry at or after an index. It never moves back.
func (c *logCursor) skipTo(index uint64) {
	c.cells = c.cells[cellAt(c.cells, index):]
	c.next()
}

// at returns the index and term of the current entry. After the last entry, the index is the
// highest possible one.
func (c *logCursor) at() (index, term uint64) {
	if c.m == nil {
		return math.MaxUint64, 0
	}
	return c.m.key.Index, c.m.key.Term
}

// LogViews are four views of the same log: what raft has in memory, what the store holds, what the
// FSM has applied, and what the leader knows.
type LogViews struct {
	Node NodeState
	// RaftLast and RaftLastTerm are the last entry as raft has it in memory. They are 0 if the node
	// is down or has no entries.
	RaftLast, RaftLastTerm uint64
	// Store is the content of the store.
	Store LogSpan
	// Leader is the newest leader, and Derived what it knows of this node's log. Both are empty if
	// there is no leader or if this node leads.
	Leader  string
	Derived PeerProgress
	// Differences are the contradictions between the views.
	Differences []ViewDifference
}

// ViewDifference is a contradiction between two views of a log.
type ViewDifference struct {
	Which WhichView // the view to mark
	Text  string    // a sentence
}

// WhichView is one of the four views.
type WhichView uint8

// The views.
const (
	RaftView    WhichView = iota // what raft has in memory
	StoreView                    // what the store holds
	FSMView                      // what the FSM has applied
	DerivedView                  // what the leader knows
)

// Differs reports whether a view contradicts another one.
func (l *LogViews) Differs(which WhichView) bool {
	return slices.ContainsFunc(l.Differences, func(d ViewDifference) bool { return d.Which == which })
}

// LogViews returns the four views of each node's log, sorted by node.
func (v View) LogViews() []LogViews {
	all := make([]LogViews, 0, len(v.Nodes()))
	leader := v.NewestLeader()
	for _, name := range v.Nodes() {
		l := LogViews{Node: v.Node(name), Store: v.LogSpan(name)}
		l.RaftLastTerm, l.RaftLast = v.RaftEnd(name)
		if leader != "" && name != leader {
			l.Leader, l.Derived = leader, v.Progress(leader, name)
		}
		all = append(all, l)
	}
	for i := range all {
		v.compare(&all[i], all[:i])
	}
	return all
}

// compare finds the contradictions between the views of a log, and between its FSM and those of
// earlier nodes.
func (v View) compare(l *LogViews, before []LogViews) {
	if v.t.Records().InferredState { // a difference would only show that a line is missing
		return
	}
	n := &l.Node
	differ := func(which WhichView, format string, args ...any) {
		l.Differences = append(l.Differences, ViewDifference{which, fmt.Sprintf(format, args...)})
	}
	store := fmt.Sprintf("ends with entry %d of term %d", n.Last, n.LastTerm)
	if n.Last == 0 {
		store = "is empty"
	}
	if n.RaftLast != 0 {
		differ(RaftView, "%s's raft takes entry %d of term %d for the last of its log, but its store %s", n.Name, n.RaftLast, n.RaftLastTerm, store)
	}
	if n.Applied > max(n.Last, l.Store.Compacted) {
		differ(FSMView, "%s's FSM has applied entry %d, but its store %s", n.Name, n.Applied, store)
	}
	if l.Store.hasHole() {
		differ(StoreView, "%s's snapshot ends with entry %d, but its log begins with entry %d: the entries in between are missing", n.Name, l.Store.Covered(), l.Store.First)
	}
	if e := v.conflictAtSnapshotEnd(n.Name); e != nil {
		differ(StoreView, "%s's store still holds entry %d of term %d, though its snapshot ends there with one of term %d: it goes by the entry, and refuses what the leader sends to follow the snapshot",
			n.Name, e.key.Index, e.key.Term, n.SnapTerm)
	}
	for i := range before {
		if other := &before[i].Node; n.Applied != 0 && n.Applied == other.Applied && n.Hash != "" && other.Hash != "" && n.Hash != other.Hash {
			differ(FSMView, "%s's FSM and %s's differ after entry %d", n.Name, other.Name, n.Applied)
		}
	}
	v.compareMatch(l, store, differ)
}

// conflictAtSnapshotEnd returns the entry in a node's store at the index where its snapshot ends, if the snapshot
// ends with another one and the node has not got past it.
func (v View) conflictAtSnapshotEnd(node string) *Machine {
	l := v.life(node)
	if !l.up() {
		return nil
	}
	end := l.snapshot()
	if e := l.entryAt(end.Index); e != nil && e.key.Term != end.Term && l.commit() <= end.Index {
		return e
	}
	return nil
}

// compareMatch compares what the leader knows with what the node's store holds.
func (v View) compareMatch(l *LogViews, store string, differ func(WhichView, string, ...any)) {
	if v.t.Joined() && !l.Node.Up { // its store may have more than its recording shows
		return
	}
	if members, _ := v.Members(l.Leader); members != nil && members.Of(l.Node.Name) == Outside { // the leader no longer counts it
		return
	}
	match, name := l.Derived.Match, l.Node.Name
	if next := l.Derived.Next; l.Leader != "" && l.Node.Up && next > 0 && next <= l.Store.Compacted && next < l.Store.First && v.life(l.Leader).entryAt(next) != nil {
		differ(DerivedView, "%s sends %s entries from index %d on, but %s's log begins at %d, and it has nothing to compare them with: it refuses them until %s has compacted its own log and sends a snapshot",
			l.Leader, name, next, name, l.Store.First, l.Leader)
	}
	if match <= l.Store.Compacted {
		return
	}
	if match > l.Node.Last {
		differ(DerivedView, "%s believes that entry %d is stored on %s, but %s's store %s", l.Leader, match, name, name, store)
		return
	}
	if match <= v.life(name).covered() {
		return
	}
	switch d, same := v.t.sameEntries(v.life(l.Leader), v.life(name)); {
	case same || d.index > match:
	case d.entries[0] != nil:
		differ(DerivedView, "%s believes that entry %d of term %d (%s) is stored on %s, which has another one of that term there (%s)",
			l.Leader, d.index, d.terms[0], human.Clip(d.entries[0].label, aboutMax), name, human.Clip(d.entries[1].label, aboutMax))
	case d.terms[0] != 0 && d.terms[1] != 0:
		differ(DerivedView, "%s believes that entry %d of term %d is stored on %s, which has one of term %d there", l.Leader, d.index, d.terms[0], name, d.terms[1])
	}
}

// differs marks a contradiction in the table.
const differs = " !"

// ViewsText prints the four views of each node's log as a table, and explains the contradictions
// below. It returns w's error.
func (v View) ViewsText(w io.Writer) error {
	var t human.Table
	leader := v.NewestLeader()
	knows := "the leader knows (derived)"
	if leader != "" {
		knows = leader + " knows (derived)"
	}
	t.Add("node", "raft believes", "the store holds", "the FSM applied", knows)
	var wrong []string
	for _, l := range v.LogViews() {
		cells := []string{l.Node.Name, l.raftCell(), v.storeCell(&l), l.fsmCell(), l.derivedCell(leader)}
		for which := RaftView; which <= DerivedView; which++ {
			if l.Differs(which) {
				cells[1+which] += differs
			}
		}
		t.Add(cells...)
		for _, d := range l.Differences {
			wrong = append(wrong, d.Text)
		}
	}
	if len(wrong) == 0 {
		wrong = []string{"the four views agree"}
	}
	for _, text := range wrong {
		t.AddLine(text)
	}
	return t.Print(w)
}

func (l *LogViews) raftCell() string {
	switch {
	case !l.Node.Up:
		return "-"
	case l.RaftLast == 0:
		return "no entries"
	}
	return "last " + catalog.Position{Term: l.RaftLastTerm, Index: l.RaftLast}.String()
}

func (v View) storeCell(l *LogViews) string {
	var parts []string
	if covered := l.Store.Covered(); covered > 0 {
		parts = append(parts, fmt.Sprintf("snapshot to %d", covered))
	}
	if spans := v.life(l.Node.Name).spans(l.Store.Stored); len(spans) > 0 {
		parts = append(parts, strings.Join(spans, " and "), "last "+v.lastStored(l.Node.Name).String())
	} else if l.Store.Stored > 0 { // a forged log has no machines until it is read
		parts = append(parts, "last "+v.lastStored(l.Node.Name).String())
	} else {
		parts = append(parts, "no entries")
	}
	if l.Store.Last > l.Store.Stored {
		parts = append(parts, fmt.Sprintf("from %d on being written", max(l.Store.Stored+1, l.Store.First)))
	}
	return strings.Join(parts, ", ")
}

// spans returns the ranges of indexes in a node's log, such as "1..4". An installed snapshot can
// leave a gap between them.
func (l lifeView) spans(to uint64) (spans []string) {
	var all []catalog.Range
	for _, part := range l.logTerms() {
		if n := len(all); n > 0 && all[n-1].Last+1 == part.First {
			all[n-1].Last = min(part.Last, to)
		} else if part.First <= to && part.Last > 0 {
			all = append(all, catalog.Range{First: max(1, part.First), Last: min(part.Last, to)})
		}
	}
	for _, r := range all {
		spans = append(spans, fmt.Sprintf("%d..%d", r.First, r.Last))
	}
	return spans
}

func (l *LogViews) fsmCell() string {
	switch {
	case l.Node.Applied == 0:
		return "nothing"
	case l.Node.Hash == "":
		return fmt.Sprint(l.Node.Applied)
	}
	return fmt.Sprintf("%d, %s", l.Node.Applied, l.Node.Hash)
}

func (l *LogViews) derivedCell(leader string) string {
	switch {
	case leader == "":
		return "-"
	case l.Leader == "":
		return "it is the leader"
	case l.Derived.Match == 0:
		return fmt.Sprintf("next %d, match not known", l.Derived.Next)
	}
	return fmt.Sprintf("next %d, match %d", l.Derived.Next, l.Derived.Match)
}
