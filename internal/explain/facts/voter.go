package facts

import (
	"slices"
	"time"

	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
