package facts

import (
	"cmp"
	"iter"
	"slices"

	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Milestone is a point on the way of a write.
type Milestone struct {
	Reached bool
	At      sm.Time // 0 if the events do not say when
}

// WriteProgress says how far a write has got. After a change of the leader, the milestones can come in any order, and
// an entry that a majority has stored can still be lost.
type WriteProgress struct {
	replay.Outcome
	Leader string // the node that took the write

	Stored    Milestone // on the leader's disk
	Sent      Milestone // by any leader, in any life
	Majority  Milestone // on the disks of a majority. The leader learns that later
	Safe      Milestone // its point of no return
	Committed Milestone
	Applied   Milestone // by the leader. If that has gone down or dropped its entry, by any node
	Ended     Milestone // the client has its answer

	Risk    LossRisk        // now. For a committed entry, see RiskAfterCommit
	Alone   bool            // the leader needs no other node, so Sent is no step on the way
	Voters  int             // at the Majority, or else now
	Copies  int             // voters that have the entry on disk, at the same moment
	Decider *replay.Machine // the disk write that made it safe, or nil

	SkipsSync bool       // the leader's write goes or went to its cache
	Weak      WeakCopies // now
	Synced    []string   // the voters with a durable copy at Safe, if there were weak copies until then
	Flusher   string     // the node whose flush has made it safe, or ""

	Extent LossExtent // of its loss. Only ProgressOfCall sets it

	HasLostMajority bool // a power cut or a wipe has taken a copy, and the others are no majority
}

// ProgressOf returns the progress of a write or a configuration change. ok is false for other machines.
func ProgressOf(v replay.View, call replay.MachineView) (p WriteProgress, ok bool) {
	isWrite := call.Known() && catalog.IsProposing(call.Kind().Model())
	if !isWrite || !v.Records().Raft {
		return p, false
	}
	p.Outcome = v.Outcome(call.Machine)
	if p.Fate == "" { // a handler has not proposed anything, so it may be a read
		return p, false
	}

	p.Leader = call.Node()
	if p.Entry != nil {
		p.Leader = p.Entry.Node() // a handler can forward a write
	}
	p.Voters = len(v.Voters(p.Leader))
	p.SkipsSync = v.Cache(p.Leader).NoSync
	if p.Answered {
		p.Ended = Milestone{true, call.Since()}
	}

	if entry := v.Of(p.Entry); entry.Known() {
		p.followEntry(v, entry)
	}
	p.assessRisk(v)

	// A change of members can leave the leader as the only voter before it has sent anything.
	wasEnough := p.Majority.Reached && !p.Sent.Reached
	p.Alone = len(v.Roster()) == 1 || p.Voters == 1 || wasEnough
	return p, true
}

// followEntry sets the milestones of an entry, from its copies in all lives of all nodes.
func (p *WriteProgress) followEntry(v replay.View, entry replay.MachineView) {
	p.Stored = lastEntered(entry, catalog.Stored)
	if event, _, ok := entry.Entered(catalog.EntryStored); ok {
		p.SkipsSync = v.Timeline().At(event).Cache(p.Leader).NoSync
	}
	for c := range copiesOf(v, entry) {
		if c.Node() != p.Leader || wasSent(v, c) {
			p.Sent.Reached = true
		}
		// A write can reach the disk although it fails or its node crashes. Then a later life finds the entry.
		if c.Node() == p.Leader && lastEntered(c, catalog.Stored).Reached {
			p.Stored.Reached = true
		}
	}
	p.Stored.Reached = p.Stored.Reached || p.Sent.Reached // raft only sends what it reads from its log
	p.findMajority(v, entry)

	if p.Fate != replay.FateCommitted && p.Fate != replay.FateApplied {
		if v.HasLostStorage() { // a power cut or a wipe can take the entry, but not what the leader has done with it
			p.Committed = lastEntered(entry, catalog.Committed)
			p.Applied = lastEntered(entry, catalog.Applied)
		}
		return
	}
	if isAppliedUncommitted(v, p.Outcome) {
		p.Applied.Reached = true
		return
	}
	if RiskAfterCommit(v, entry.Machine) == Safe {
		p.Majority.Reached = true // even if an unrecorded node or a change of members made it
	}
	p.Committed.Reached = true
	if event, ok := v.Decided(p.Outcome); ok {
		p.Committed.At = v.Timeline().At(event + 1).Now()
	}

	p.Applied = lastEntered(entry, catalog.Applied)
	leaderWillApply := entry.StateName() == catalog.Stored || entry.StateName() == catalog.Committed || entry.StateName() == catalog.Applying
	if !leaderWillApply || !v.Node(p.Leader).Up || v.Node(p.Leader).Life != entry.Life() {
		p.Applied.Reached = p.Applied.Reached || p.Fate == replay.FateApplied
	}
}

// findMajority looks for the first moment at which a majority of the voters had an entry.
func (p *WriteProgress) findMajority(v replay.View, entry replay.MachineView) {
	t := v.Timeline()
	for _, c := range p.countsOf(v, entry) {
		before, after := t.At(c.event), t.At(c.event+1)
		needs := election.Majority(len(c.voters))
		copies, complete := copiesAmong(after, c.voters, entry)
		if copies < needs {
			continue
		}

		p.Majority.Reached = true
		p.Voters = len(c.voters)
		p.Copies = copies
		// An unrecorded voter may have stored it earlier, and a snapshot or a change of members may have made the majority.
		if earlier, _ := copiesAmong(before, c.voters, entry); complete && earlier < needs {
			p.Majority.At = after.Now()
		}
		return
	}
	p.Copies, _ = copiesAmong(v, v.Voters(p.Leader), entry)
}

// copyCount is an event after which some voters may have enough copies of an entry.
type copyCount struct {
	event  int
	voters []string
}

// countsOf returns the events that can give an entry its majority, in order: each disk write, and the commit. A change of members
// can lead to the commit without a new copy.
func (p *WriteProgress) countsOf(v replay.View, entry replay.MachineView) (all []copyCount) {
	t := v.Timeline()
	for _, s := range storingsOf(v, entry) {
		// A leader counts its own copy of a configuration before it uses it (raft.go, appendConfigurationEntry).
		if s.copy.Machine == entry.Machine {
			all = append(all, copyCount{s.event, ViewBefore(v, entry).Voters(p.Leader)})
		}
		all = append(all, copyCount{s.event, t.At(s.event + 1).Voters(p.Leader)})
	}

	if commit, ok := v.Decided(p.Outcome); ok && IsCommitted(p.Fate) {
		then := t.At(commit + 1)
		all = append(all, copyCount{commit, then.Voters(cmp.Or(then.NewestLeader(), p.Leader))})
	}
	slices.SortStableFunc(all, func(a, b copyCount) int { return cmp.Compare(a.event, b.event) })
	return all
}

// findDecider sets Decider, given the point of no return. It stays nil if no new copy has made the entry safe, but a flush, an election
// or an entry of a later term.
func (p *WriteProgress) findDecider(v, point replay.View) {
	t := v.Timeline()
	before := t.At(point.Events() - 1)
	term, index, _ := p.Entry.Position()

	for _, s := range storingsOf(v, v.Of(p.Entry)) {
		node := s.copy.Node()
		isNew := !hasOnDisk(before, node, term, index) && hasOnDisk(point, node, term, index) // several writes can end in one instant
		if isNew && t.At(s.event+1).Now() == point.Now() {
			p.Decider = diskWriteOf(v, s.copy)
		}
	}
}

// copiesOf yields an entry as each life of each node has had it, the newest first.
func copiesOf(v replay.View, entry replay.MachineView) iter.Seq[replay.MachineView] {
	term, index, _ := entry.Position()
	older := func(c replay.MachineView) replay.MachineView {
		return v.Of(ViewBefore(v, c).Entry("", term, index).Machine)
	}
	return func(yield func(replay.MachineView) bool) {
		for c := v.Entry("", term, index); c.Known(); c = older(c) {
			if replay.SameEntry(c.Machine, entry.Machine) && !yield(c) {
				return
			}
		}
	}
}

// wasSent reports whether a node has put its copy of an entry into a message.
func wasSent(v replay.View, entry replay.MachineView) bool {
	for l := range entry.EffectsBack {
		if IsKind(v.Of(l.Machine), catalog.AppendRPC) {
			return true
		}
	}
	return false
}

// storedCopy is the moment at which a node had an entry on its disk.
type storedCopy struct {
	copy  replay.MachineView
	event int
}

// storingsOf returns when nodes have stored an entry, in order. A restart that finds it on the disk counts too.
func storingsOf(v replay.View, entry replay.MachineView) (all []storedCopy) {
	for c := range copiesOf(v, entry) {
		stored, _ := c.Kind().State(catalog.Stored)
		if event, _, ok := c.Entered(stored); ok {
			all = append(all, storedCopy{c, event})
		}
	}
	slices.SortFunc(all, func(a, b storedCopy) int { return cmp.Compare(a.event, b.event) })
	return all
}

// copiesAmong counts the voters that have an entry on disk. complete is false if one of the others is not recorded.
func copiesAmong(v replay.View, voters []string, entry replay.MachineView) (copies int, complete bool) {
	term, index, _ := entry.Position()
	complete = true
	for _, name := range voters {
		switch {
		case hasOnDisk(v, name, term, index) && !hasTwin(v, name, entry):
			copies++
		case v.Unseen(name):
			complete = false
		}
	}
	return copies, complete
}

// hasTwin reports whether a node's entry only shares its term and index with this one, because that term has had two leaders.
func hasTwin(v replay.View, node string, entry replay.MachineView) bool {
	if len(v.PowerCuts()) == 0 {
		return false
	}
	term, index, _ := entry.Position()
	own := v.Entry(node, term, index)
	return own.Known() && !replay.SameEntry(own.Machine, entry.Machine)
}

// diskWriteOf returns the disk write that has stored a node's copy of an entry, or nil.
func diskWriteOf(v replay.View, entry replay.MachineView) *replay.Machine {
	if own := newestAppend(v, entry); own != nil {
		return own
	}
	for _, l := range entry.Causes() { // on a follower, the request has both the entries and their write
		if request := v.Of(l.Machine); IsKind(request, catalog.AppendFollower) {
			return newestAppend(v, request)
		}
	}
	return nil
}

// newestAppend returns the newest disk write that a machine has caused, or nil.
func newestAppend(v replay.View, m replay.MachineView) *replay.Machine {
	for l := range m.EffectsBack {
		if IsKind(v.Of(l.Machine), catalog.Append) {
			return l.Machine
		}
	}
	return nil
}

// lastEntered returns whether a machine has been in a state, and when it last entered it.
func lastEntered(m replay.MachineView, state string) Milestone {
	s, exists := m.Kind().State(state)
	_, at, ok := m.Entered(s)
	if !exists || !ok {
		return Milestone{}
	}
	return Milestone{true, at}
}

// ProgressOfCall returns the progress of the attempt that has got furthest, and its number from 1. The client's answer is that
// of the whole call. The newest attempt alone would deny the copies of an earlier one, which may still be committed.
func ProgressOfCall(v replay.View, call ClientCall) (best WriteProgress, attempt int, ok bool) {
	var last WriteProgress
	for i, m := range call.Attempts {
		if isRefused := i < len(call.Attempts)-1 && v.Outcome(m.Machine).Entry == nil; isRefused {
			continue
		}

		last, ok = ProgressOf(v, m)
		if attempt == 0 || cmp.Or(last.rank()-best.rank(), last.Copies-best.Copies) >= 0 {
			best = last
			attempt = i + 1
		}
	}

	best.Extent = ExtentOf(v, call.Attempts[attempt-1])
	best.Ended = last.Ended
	best.Answered = last.Answered
	best.Told = last.Told
	if call.Pending {
		best.Ended = Milestone{}
		best.Answered = false
	}
	return best, attempt, ok
}

// rank orders attempts by how close they are to taking effect.
func (p *WriteProgress) rank() int {
	isSafe := p.Risk == Safe // without syncs, a retry can be applied but only cached, while an earlier attempt is safe
	switch {
	case p.Fate == replay.FateApplied && isSafe:
		return 6
	case p.Fate == replay.FateCommitted && isSafe:
		return 5
	case p.Fate == replay.FateApplied:
		return 4
	case p.Fate == replay.FateCommitted:
		return 3
	case p.Fate == replay.FateUndecided && p.Entry != nil:
		return 2
	case p.IsGone():
		return 1
	}
	return 0
}
