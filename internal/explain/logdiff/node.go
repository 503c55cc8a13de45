package logdiff

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// NodeLog is a node with its log.
type NodeLog struct {
	Name      string
	Short     string // its name for readers with little room
	State     replay.NodeState
	Role      string   // what it is, in a word: "leader", "nonvoter", "crashed"
	Fault     string   // what the user did to it: "cut off"; empty: nothing
	Faults    []string // all of that, also while it is down; Fault is the first one
	Span      replay.LogSpan
	Member    string            // replay.Voter, Nonvoter or Outside
	Committed uint64            // the last entry that is committed as far as the node knows
	Differs   uint64            // the first entry that the best log has in another term; 0: none
	Diverges  uint64            // an earlier entry that differs too, unnoticed by raft; 0: none is known
	WrongFrom uint64            // the entry since which its app's state differs; 0: it does not
	LeftOut   bool              // a recovery has left it out, and it is no member. Its log has a history of its own.
	Truncated catalog.Range     // what the node removed a moment ago; the zero value: nothing
	Hole      catalog.Range     // the first entries that it lacks between its snapshot and its last entry; the zero value: none
	Cached    catalog.Range     // the stored entries that a power cut would take; the zero value: none
	Recalled  *replay.Machine   // the truncation that removed it, if Logs.Recall has named one
	Forged    catalog.ForgedLog // what its disk has before the first start

	apart   bool // see Logs.isApart
	view    replay.View
	here    []*replay.Machine // loaded entries, by index
	removed []*replay.Machine // loaded entries that are in Truncated
}

// IsUsual reports whether a node's role is one that needs no word if there is little room: a sign
// shows the leader.
func (n *NodeLog) IsUsual() bool {
	return n.Role == catalog.Leader || n.Role == catalog.Follower || n.Role == catalog.Candidate
}

// StateDiffers returns "differs since 7" if the state of the node's app does, or "".
func (n *NodeLog) StateDiffers() string {
	if n.WrongFrom == 0 {
		return ""
	}
	return "differs since " + strconv.FormatUint(n.WrongFrom, 10)
}

// counts reports whether the node is a member whose log is known.
func (n *NodeLog) counts() bool { return n.Member != replay.Outside && !n.State.Unseen && !n.apart }

// Snapshot stands for entries that only a snapshot has.
const Snapshot = "snapshot"

// Untracked stands for old entries of a long log, which the events say nothing about.
const Untracked = "older"

// Before says how the entries up to an index compare with the best log, in a word and in a shorter one:
// "1–45" if it has them all, "differs", "up to 45" if its disk has no more, "writing" if the rest is on the way there, or Snapshot.
// A node that was left out has its "own log". It returns "" for an empty log.
func (n *NodeLog) Before(to uint64) (text, short string) {
	last, stored := n.Last(), n.stored()
	switch {
	case last == 0:
		return "", ""
	case n.Differs > 0 && n.Differs <= to, n.Diverges > 0 && n.Diverges <= to, n.WrongFrom > 0 && n.WrongFrom <= to:
		return "differs", "!"
	case n.Hole.First > 0 && n.Hole.First <= to:
		return "has a hole", "hole"
	case stored == 0 && to > 0, stored < to && last >= to && !facts.InLesson(n.view): // a lesson is about what the disk has
		return "writing", "~"
	case stored < to:
		return "up to " + strconv.FormatUint(stored, 10), "to " + strconv.FormatUint(stored, 10)
	case n.Span.Covered() >= to && !n.keeps(to):
		return Snapshot, "all"
	case n.LeftOut, n.apart:
		return "own log", "own"
	}
	return catalog.Range{First: 1, Last: to}.Text(), "same"
}

// keeps reports whether the log itself has an entry. Raft keeps TrailingLogs entries although a snapshot covers them.
func (n *NodeLog) keeps(index uint64) bool {
	return n.Span.Untracked.Has(index) || n.TermAt(index) > 0
}

// Last returns the last entry of the log or of the snapshot, 0 if there is none.
func (n *NodeLog) Last() uint64 {
	return min(max(n.Span.Last, n.Span.Covered(), n.Span.Untracked.Last), indexMax)
}

// stored is Last without the entries that are being written.
func (n *NodeLog) stored() uint64 {
	return min(max(n.Span.Stored, n.Span.Covered(), n.Span.Untracked.Last), n.Last())
}

// TermAt returns the term of an entry, or 0 if the log does not have it.
func (n *NodeLog) TermAt(index uint64) (term uint64) {
	if term = max(n.Forged.At(index), n.Forgotten(index)); term == 0 {
		term, _ = facts.TermAt(n.view, n.Name, index)
	}
	return term
}

// lastTerm returns the term of Last, or 0 if that is not known.
func (n *NodeLog) lastTerm() uint64 {
	if n.Last() == n.Span.Snapshot {
		return n.Span.SnapTerm
	}
	return n.TermAt(n.Last())
}

// holeAtFront returns the entries before the log that no snapshot covers. That takes a fault such as a deleted snapshot.
func (n *NodeLog) holeAtFront() catalog.Range {
	gap := catalog.Range{First: n.Span.Snapshot + 1, Last: max(1, cmp.Or(n.Span.Untracked.First, n.Span.First)) - 1}
	if gap.Last < gap.First || n.keeps(gap.First) {
		return catalog.Range{}
	}

	// The events only show a forged snapshot once its node has restored it.
	knowsSnapshot := n.Span.Snapshot > 0 && n.Forged.Last() == 0 || n.hasLostSnapshots()
	if !knowsSnapshot || !n.view.Records().SimulatedNetwork || n.view.Missing() > 0 {
		return catalog.Range{}
	}
	return gap
}

// hasLostSnapshots reports whether a user has deleted the node's snapshots.
func (n *NodeLog) hasLostSnapshots() bool {
	return slices.ContainsFunc(n.view.Injected().All(), func(f *faultlist.Fault) bool {
		forge, _ := f.Command.(grammar.Forge)
		return forge.NoSnapshots && slices.Contains(forge.Nodes, n.Name)
	})
}

// hole returns the first entries that are missing inside the log. Raft applies nothing beyond one, so only the later entries need a look.
func (n *NodeLog) hole() catalog.Range {
	next := max(n.Span.First, max(n.State.Applied, n.Span.Covered())+1)
	for _, entry := range n.view.LogBetween(n.Name, next, n.Span.Last) {
		index := facts.IndexOf(entry)
		if index > next && !n.keeps(next) {
			return catalog.Range{First: next, Last: index - 1}
		}
		next = index + 1
	}
	return catalog.Range{}
}

// Forgotten returns the term of an applied entry that the timeline of a long run has no machine for. Otherwise it returns 0.
func (n *NodeLog) Forgotten(index uint64) (term uint64) {
	return n.view.ForgottenTerm(n.Name, index)
}

// forge shows the log of a node that has never started.
func (n *NodeLog) forge(f catalog.ForgedLog) {
	last := f.Last()
	n.Forged, n.State.Term, n.State.Last, n.State.LastTerm = f, f.Term, last, f.At(last)
	n.Span.First, n.Span.Last, n.Span.Stored = f.First, last, last
	n.Span.Untracked = f.Untracked
}

func (n *NodeLog) role(v replay.View, config replay.Configuration) string {
	switch is, down := n.State.Role, narrate.DownWords(v, n.State); {
	case down != "":
		return down
	case is == catalog.Follower && isJoining(v, config, n.Name):
		return "joining"
	case n.Member == replay.Outside:
		return "nonmember"
	case n.Member == replay.Nonvoter && is == catalog.Follower:
		return replay.Nonvoter
	default:
		return clean(is)
	}
}

// isJoining reports whether some log has an uncommitted configuration that adds a node. Whether the node is a member then depends
// on whom you ask.
func isJoining(v replay.View, config replay.Configuration, node string) bool {
	committed := config.Committed
	if committed == nil || committed.Of(node) != replay.Outside {
		return false
	}

	return slices.ContainsFunc(v.Nodes(), func(holder string) bool {
		newest, _ := v.Members(holder)
		return newest != nil && newest.Index > committed.Index && newest.Of(node) != replay.Outside
	})
}

// truncated returns what a node removed from its log, until its disk has something new there.
func (n *NodeLog) truncated(v replay.View) catalog.Range {
	m := v.Newest(catalog.Truncate, n.Name)
	if !m.Known() || m.Life() != n.State.Life || m.StateName() != catalog.Done {
		return catalog.Range{}
	}
	first, last, ok := m.Range()
	if !ok || first == 0 || n.Span.Stored >= first {
		return catalog.Range{}
	}
	return catalog.Range{First: first, Last: last}
}

// clean returns the beginning of a word that may come from an unknown version.
func clean(word string) string { return human.Clean(human.Clip(word, 40)) }
