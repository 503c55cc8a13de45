package narrate

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/diskwork"
)

// NodeActivity is what a node's raft is doing.
type NodeActivity struct {
	Text    string          // short: "writing 4–6 to disk", "waiting for n2"; empty if the node is idle
	Machine *replay.Machine // the operation or entry that Text is about; may be nil
}

// Campaigning is the Text of a candidate that does nothing else.
const Campaigning = "campaigning"

// ActivityOf returns what a node's raft is doing. The text is safe to print to a terminal.
func ActivityOf(v replay.View, node string) NodeActivity {
	a := activityOf(v, node)
	a.Text = human.Clean(a.Text)
	return a
}

// activityOf looks at the disk first, because everything else that reaches a node must wait for it.
func activityOf(v replay.View, node string) NodeActivity {
	n := v.Node(node)
	switch down := DownWords(v, n); down {
	case "":
	case NotRecorded:
		return NodeActivity{whyUnseen(v, n), nil}
	case NotKnown:
		return NodeActivity{down + ": its start is missing", nil}
	default:
		if life := v.Newest(catalog.Node, node); life.Known() && catalog.EndsAbruptly(life.Text(catalog.AttrReason)) {
			down += " at some time after " + human.Rounded(life.Since(), 3)
		}
		return NodeActivity{down, nil}
	}
	if v.Timeline().Traced() {
		return tracedActivity(v, n)
	}
	disk := facts.MainBlockerOf(v, node).Root
	_, misplaced := v.DetourTo(node)
	snapshot, _ := facts.ShipmentTo(v, n.Leader, node)
	switch behind := catchingUp(v, n); {
	case n.Stopping:
		w, _ := shutdownWaits(v, n)
		return NodeActivity{"shutting down", w.machine}
	case behind != "":
		return NodeActivity{behind, disk.Machine}
	case n.Frozen:
		return NodeActivity{"frozen", disk.Machine}
	case misplaced && n.Role != catalog.Leader && !disk.Known():
		return NodeActivity{"others have a wrong address", nil}
	case n.Role == catalog.Candidate && (!disk.Known() || facts.IsKind(disk, catalog.Meta)):
		election, _ := newestOpen(v, n, catalog.Election)
		return NodeActivity{Campaigning, election.Machine}
	case snapshot.Leaving:
		return NodeActivity{"receiving " + snapshot.Amount(), snapshot.Step.Machine}
	case disk.Known():
		return NodeActivity{diskText(v, disk), disk.Machine}
	case v.CutOff(node):
		return NodeActivity{FaultOn(v, n), nil}
	}
	if a := awaitsOthers(v, n); a.Text != "" {
		return a
	}
	if m := facts.SnapshotInCapture(v, node); m.Known() {
		return NodeActivity{"in FSM.Snapshot", m.Machine}
	}
	if entry := slowApply(v, node); entry.Known() {
		return NodeActivity{applyText(entry, n.Commit), entry.Machine}
	}
	return NodeActivity{}
}

// awaitsOthers says which other nodes a node is waiting for.
func awaitsOthers(v replay.View, n replay.NodeState) NodeActivity {
	switch {
	case facts.BlockingApply(v, n.Name).Known(): // it would not notice their messages
		return NodeActivity{}
	case n.Role == catalog.Leader:
		return awaitsFollowers(v, n)
	}
	if w, ok := v.Waits(n.Name); ok && cannotSend(v, w.Leader, n.Name) != "" { // the end of the backoff will not help
		return NodeActivity{"gets no entries from " + w.Leader, w.Replication}
	}
	if lacks, w := leftBehind(v, n); lacks > 0 {
		return NodeActivity{itoa(lacks) + " behind, leader in backoff", w.Replication}
	}
	if w, ok := v.Waits(n.Name); ok && w.Stuck {
		return NodeActivity{"gets no entries from " + w.Leader, w.Replication}
	} else if ok {
		return NodeActivity{"waiting for " + w.Leader + " to retry", w.Replication}
	}
	return NodeActivity{}
}

// NotKnown is what [DownWords] returns if the recording has lost the start of the node.
const NotKnown = "not known"

// DownWords says what became of a node that does not run: "not started", "crashed", "recovered", "shut down",
// NotKnown or NotRecorded. It returns "" for a node that runs.
func DownWords(v replay.View, n replay.NodeState) string {
	switch {
	case n.Up:
		return ""
	case n.Unseen:
		return NotRecorded
	case n.Life > 0 && n.Role == "" && v.Missing() > 0:
		return NotKnown
	case n.Role == "":
		return "not started"
	case n.Role == catalog.Crashed:
		return "crashed"
	case v.Newest(catalog.Node, n.Name).IsRecovery():
		return "recovered"
	}
	return "shut down"
}

// FaultOn says what a user did to a node that still lasts: "frozen", "cut off" or, if messages still pass
// in one direction, "hears nobody" or "nobody hears it". If a minority gets through the other way too, "too few" replaces "nobody".
// It returns "" for all other nodes.
func FaultOn(v replay.View, n replay.NodeState) string {
	switch {
	case n.Frozen:
		return "frozen"
	case !v.CutOff(n.Name):
		return ""
	}
	out, in := false, false
	for _, other := range v.Voters(n.Name) {
		out, in = out || v.IsCut(n.Name, other), in || v.IsCut(other, n.Name)
	}
	anyPeer := func(passes func(peer string) bool) bool {
		return slices.ContainsFunc(v.Nodes(), func(peer string) bool { return peer != n.Name && v.Node(peer).Up && passes(peer) })
	}
	switch {
	case !out && anyPeer(func(peer string) bool { return !v.IsCut(peer, n.Name) }):
		return "hears too few"
	case !out:
		return "hears nobody"
	case !in && anyPeer(func(peer string) bool { return !v.IsCut(n.Name, peer) }):
		return "too few hear it"
	case !in:
		return "nobody hears it"
	}
	return "cut off"
}

// newestOpen returns the newest machine of a kind in the node's present life, if it is open.
func newestOpen(v replay.View, n replay.NodeState, kind *sm.Kind) (m replay.MachineView, ok bool) {
	m = v.Newest(kind, n.Name)
	return m, m.Known() && m.Life() == n.Life && m.Open()
}

// diskText says what the disk is doing, or that a user holds the operation.
func diskText(v replay.View, m replay.MachineView) string {
	work := workOf(m)
	object := work.Object.String()
	switch r, isRange := catalog.ParseRange(m.Subject()); {
	case work.Object.IsEntries() && isRange:
		object = r.Text()
	case work.Object == diskwork.TermOrVote && formOf(m) == catalog.LabelTerm:
		object = clipLabel(m.Label())
	case work.Object == diskwork.TermOrVote:
		object = "its vote"
	}

	if m.IsHeld() {
		return work.NounOf(object) + " held"
	}
	return work.Doing + " " + object + destination(v, m)
}

// awaitsFollowers says whose answers the leader needs to commit its next entry. It names only
// followers that can answer, unless they are too few.
func awaitsFollowers(v replay.View, leader replay.NodeState) NodeActivity {
	index := nextCommit(v, leader)
	if index == 0 {
		return NodeActivity{}
	}
	q := facts.MajorityAt(v, leader.Name, index)
	missing, needed := nodesOf(q.Open), q.Needs-q.Known
	if needed <= 0 {
		return NodeActivity{} // the leader is about to count the answers
	}
	if len(missing) < needed {
		missing = append(missing, nodesOf(q.Away)...)
		slices.Sort(missing)
	}
	for i, name := range missing {
		missing[i] = clipLabel(name)
	}
	entry := cmp.Or(v.LogBetween(leader.Name, index, index)...)
	if len(missing) > 3 || 1 < needed && needed < len(missing) {
		return NodeActivity{"waiting for " + strconv.Itoa(needed) + " of " + human.Plural(len(missing), "follower"), entry}
	}
	return NodeActivity{"waiting for " + anyOf(missing, needed), entry}
}

// nextCommit returns the index of the entry that the leader commits next, or 0 if it has committed
// everything. Entries of older terms only count together with one of its own term, which begins
// with its no-op (Raft paper, section 5.4.2).
func nextCommit(v replay.View, leader replay.NodeState) uint64 {
	if leader.Commit >= leader.Last {
		return 0
	}
	next := leader.Commit + 1
	if election := v.Newest(catalog.Election, leader.Name); election.Known() {
		if noop := newestEffect(v, election, catalog.Entry, catalog.Asserts); noop.Known() {
			_, first, _ := noop.Position()
			next = max(next, first)
		}
	}
	return next
}
