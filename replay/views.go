package replay

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm/catalog"
)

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
