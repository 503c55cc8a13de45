package facts

import (
	"math"
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// MajorityProgress says how far an entry has got on the way to its commit.
type MajorityProgress struct {
	Leader  string
	Index   uint64
	Voters  int
	AllVote bool        // the run has no other nodes
	Needs   int         // voters that must have the entry
	Known   int         // voters that the leader knows to have it
	Stored  int         // voters that have stored it, as raft sees that
	Cached  int         // voters that have it, but have not synced it
	Unseen  int         // voters that may have it, because they are not recorded
	Open    []PeerVoter // the other voters, the closest to an answer first
	Away    []PeerVoter // those that cannot answer now
}

// MajorityOf counts the voters that have an entry of a leader, and locates the requests to the others.
func MajorityOf(v replay.View, entry replay.MachineView) MajorityProgress {
	term, index, _ := entry.Position()
	q := newMajority(v, entry.Node(), index, requestsWith(v, entry))
	committed := ViewBefore(v, entry).Node(q.Leader).Commit
	for i := range q.Open {
		x := &q.Open[i]
		x.locate(v)
		x.IsBehind = x.isBehind(v, entry, committed)
	}
	slices.SortStableFunc(q.Open, PeerVoter.Compare)
	for _, name := range v.Voters(q.Leader) {
		switch unseen := v.Unseen(name); {
		case hasOnDisk(v, name, term, index), unseen && v.Progress(q.Leader, name).Match >= index:
			q.Stored++
			if IsCached(v, name, index) {
				q.Cached++
			}
		case unseen:
			q.Unseen++
		}
	}
	return q
}

// MajorityAt is a cheaper MajorityOf. It only says who has confirmed an index, and who can.
func MajorityAt(v replay.View, leader string, index uint64) MajorityProgress {
	return newMajority(v, leader, index, nil)
}

// Confirmations is MajorityAt for a vote or for a check of the leadership, for which no earlier answer counts.
func Confirmations(v replay.View, node string) MajorityProgress {
	return MajorityAt(v, node, math.MaxUint64)
}

func newMajority(v replay.View, leader string, index uint64, requests map[string]replay.MachineView) MajorityProgress {
	all := v.Quorum(leader)
	others, needed := VotersOf(v, leader)
	q := MajorityProgress{Leader: leader, Index: index, Voters: len(v.Voters(leader)), Needs: all.Needs(), Known: all.Needs() - needed}
	q.AllVote = all.HasVote() && q.Voters >= len(v.Nodes())
	for _, x := range others {
		x.Request = requests[x.Node]
		if r := x.Request; x.Absence == Unreachable && IsOpen(r) && r.StateName() != catalog.Sent {
			x.Absence = Present // the request passed the link before that was cut
		}
		switch {
		case x.Match >= index:
			q.Known++
		case x.Absence == Present:
			q.Open = append(q.Open, x)
		default:
			q.Away = append(q.Away, x)
		}
	}
	return q
}

// Deciding returns the voters whose answers decide when there is a majority, and how many of these answers are needed.
// It returns none if too few voters can answer.
func (q MajorityProgress) Deciding() (group []PeerVoter, needed int) {
	last := q.Needs - q.Known - 1
	if last < 0 || last >= len(q.Open) {
		return nil, 0
	}
	for i, x := range q.Open {
		if x.isAsCloseAs(q.Open[last]) {
			if group = append(group, x); i <= last {
				needed++
			}
		}
	}
	return group, needed
}

func (x PeerVoter) isAsCloseAs(other PeerVoter) bool {
	return x.Stage == other.Stage && x.Fault.Verb == other.Fault.Verb && x.IsBehind == other.IsBehind
}

// NeedsCatchUp reports whether a follower is behind, and the voters that are not behind are no majority.
func (q MajorityProgress) NeedsCatchUp(follower string) bool {
	group, _ := q.Deciding()
	if len(group) == 0 || !group[0].IsBehind {
		return false
	}
	return slices.ContainsFunc(q.Open, func(x PeerVoter) bool { return x.Node == follower && x.IsBehind })
}

// hasOnDisk reports whether a node has an entry on its disk.
func hasOnDisk(v replay.View, node string, term, index uint64) bool {
	if v.LogSpan(node).Stored < index {
		return false
	}
	stored, has := TermAt(v, node, index)
	return has && stored == term
}

// requestsBack limits the search for requests with an entry.
const requestsBack = 512

// requestsWith returns the newest request with an entry to each node.
func requestsWith(v replay.View, entry replay.MachineView) map[string]replay.MachineView {
	found, looked := map[string]replay.MachineView{}, 0
	for l := range entry.EffectsBack {
		if looked++; looked > requestsBack {
			break
		}
		if l.Machine == nil || l.Machine.Kind().Model() != catalog.AppendRPC {
			continue
		}
		if _, to, _ := l.Machine.Ends(); !found[to].Known() {
			found[to] = v.Of(l.Machine)
		}
	}
	return found
}

// PeerVoter is another voter, as a leader or candidate that needs its answer sees it.
type PeerVoter struct {
	Node     string
	Match    uint64 // the index that it has confirmed
	Absence  PeerAbsence
	BacksOff bool // the leader waits before it sends anything

	// The other fields are about one entry, so only a [MajorityProgress] has them.
	Request replay.MachineView // the newest one with the entry; may be the zero view
	Stage   AnswerStage
	Fault   OperationFault // that slows this stage down
	Busy    sm.Time        // for how long a real server's disk has been writing, if that is unusually long

	IsBehind bool // its answer needs earlier entries first, or another request. Its Stage can then be that of an older one
}

// AnswerStage says how close a voter's answer is.
type AnswerStage uint8

// The stages, the closest first.
const (
	Answering AnswerStage = iota // the answer is on its way
	Storing                      // the voter's disk is busy
	Handling                     // the request has arrived
	Sending                      // the request is on its way
	Unsent                       // the leader has not sent it yet
	Resending                    // the leader will send it again
)

// VotersOf returns the other voters of a node, and how many of them it needs for a majority.
func VotersOf(v replay.View, leader string) (all []PeerVoter, needed int) {
	needed = v.Quorum(leader).Needs()
	for _, name := range v.Voters(leader) {
		if name == leader {
			needed--
			continue
		}

		lack := LinkLack(v, leader, name)
		x := PeerVoter{Node: name, Match: v.Progress(leader, name).Match, Absence: lack.Absence, BacksOff: lack.Wait == LackBackoff}
		if lack.Cause == LackDeadlock {
			x.Absence = Deadlocked
			x.BacksOff = true
		}
		all = append(all, x)
	}
	return all, needed
}

// IsNewVoter reports whether a peer only has a vote by a change of members that its leader has not committed yet.
func IsNewVoter(v replay.View, leader, peer string) bool {
	newest, committed := v.Members(leader)
	if newest == nil || committed == nil || !IsOpen(v.Newest(catalog.ConfigChange, leader)) {
		return false
	}
	return newest.Of(peer) == replay.Voter && committed.Of(peer) != replay.Voter
}

// Compare puts the voter first that is likely to answer first.
func (x PeerVoter) Compare(other PeerVoter) int { return x.answer().Compare(other.answer()) }

func (x PeerVoter) answer() election.Nearness {
	gone := x.Absence != Present && x.Absence != Deadlocked // a deadlock counts as a backoff, so that it gets the blame
	return election.Nearness{Lost: gone, Held: x.Fault.Held(), Behind: x.IsBehind, Delayed: x.Fault.Slows() || x.BacksOff, Steps: int(x.Stage)}
}

// isBehind reports whether a located voter has more to do than to answer one request with a leader's entry. committed is the
// leader's commit index when it made the entry.
func (x PeerVoter) isBehind(v replay.View, entry replay.MachineView, committed uint64) bool {
	switch {
	case x.Stage == Answering, IsOpen(x.Request) && v.CopyOn(x.Node, entry.Machine).Known():
		return false
	case x.Match < committed: // a majority was ahead of it before the write began
		return true
	case x.Request.Known():
		return x.Stage == Resending || x.Stage == Storing && x.Fault.Slows()
	}

	// The entry only leaves after the requests in flight.
	earlier := v.Progress(entry.Node(), x.Node).Requests
	isSlowed := func(m *replay.Machine) bool { return SlowingFault(v.Of(m)).Slows() }
	return x.BacksOff || x.Fault.Slows() || lostRequest(v, earlier).Known() || slices.ContainsFunc(earlier, isSlowed)
}

// slowDiskMin is how long a real disk must be busy to get the blame for a request that has not been seen to arrive.
const slowDiskMin = sm.Time(20 * time.Millisecond)

// locate finds out where the request is.
func (x *PeerVoter) locate(v replay.View) {
	r := x.Request
	_, lost := v.Lost(r.Machine)
	switch {
	case !r.Known():
		x.Stage = Unsent
	case !r.Open(), lost:
		x.Stage, lost = Resending, lost || r.Fault().Over()
	case r.StateName() == catalog.Answered:
		x.Stage, x.Fault = Answering, SlowingFault(r)
		return
	case r.StateName() == catalog.Delivered, v.Unseen(x.Node): // it may have arrived
		x.Stage, x.Fault = Handling, SlowingFault(r)
	default:
		x.Stage, x.Fault = Sending, SlowingFault(r)
	}
	// If a disk is busy for long, requests time out. The entry really waits for the disk, unless the request never arrived.
	arrived := x.Stage == Handling || x.Stage == Resending && !lost
	disk := MainBlockerOf(v, x.Node).Root
	if !disk.Known() {
		return
	}

	// No fault explains a real disk. And a real server only records the next request once raft has answered the last one.
	if busy := v.Now() - disk.Born(); v.Timeline().Joined() && busy >= slowDiskMin {
		x.Busy = busy
	}
	if arrived || x.Busy > 0 || SlowingFault(disk).Slows() {
		x.Stage, x.Fault = Storing, SlowingFault(disk)
	}
}
