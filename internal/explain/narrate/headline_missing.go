package narrate

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// missing is a voter whose answer the leader lacks.
type missing struct {
	node    string
	where   where
	by      string             // ", which you hold"; empty if no user interferes
	gone    facts.Absence      // why the node cannot answer at all, if it is away
	retry   sm.Time            // how long the leader waits before it sends anything; 0 if that is short
	request replay.MachineView // the newest one with the entry; may be the zero view
}

// where says how close an answer is.
type where uint8

const (
	answering where = iota // the answer is on its way
	storing                // the voter's disk is busy
	handling               // the request has arrived
	sending                // the request is on its way
	unsent                 // the leader has not sent it yet
	failed                 // the leader will send it again
)

// rank orders voters by how close their answer is. One that a user holds comes last.
func (x *missing) rank() int {
	if x.by == "" || x.by == youDelay {
		return int(x.where)
	}
	return int(failed) + 1 + int(x.where)
}

// absentWords says which voters are absent for a reason: "n1 and n2 are down".
func absentWords(why facts.Absence, leader string, who []string) string {
	are := human.Pick(len(who), " is ", " are ")
	switch why {
	case facts.Down:
		return list(who) + are + "down"
	case facts.Frozen:
		return list(who) + are + "frozen"
	case facts.CutOff:
		return list(who) + are + "cut off"
	case facts.Unreachable:
		return leader + " cannot reach " + list(who)
	case facts.Misplaced:
		return leader + " has a wrong address for " + list(who)
	case facts.Unheard:
		return leader + " cannot hear " + list(who)
	}
	return leader + " no longer sends entries to " + list(who)
}

// whyAbsent returns why a voter cannot answer. It can still answer a request that has passed the link before that was cut.
func whyAbsent(v replay.View, leader, node string, request replay.MachineView) (why facts.Absence, absent bool) {
	arrived := request.Known() && request.Open() && request.StateName() != catalog.Sent
	if why = facts.AbsenceOf(v, leader, node); why != facts.Present && (why != facts.Unreachable || !arrived) {
		return why, true
	}
	wait, waits := v.Waits(node)
	return facts.Deadlocked, waits && wait.Leader == leader && wait.Stuck
}

// locate finds out where the request to the node is. What blocks it there is for package latency to say.
func (x *missing) locate(v replay.View, leader string) {
	switch r := x.request; {
	case !r.Known():
		x.where = unsent
	case !r.Open():
		x.where = failed
	default:
		x.inFlight(v)
	}
	if wait, ok := v.Waits(x.node); ok && wait.Leader == leader && x.where >= unsent {
		x.retry = wait.Due - v.Now()
	}
	// If a disk is busy for long, requests time out. The entry really waits for the disk, unless the
	// request never arrived.
	if disk := facts.BlockerOf(v, x.node).Root; disk.Known() && (x.where == failed && !isLost(v, x.request) || x.where > storing && byUser(disk) != "") {
		x.where, x.by = storing, byUser(disk)
	}
}

// isLost reports whether a message did not arrive.
func isLost(v replay.View, m replay.MachineView) bool {
	_, lost := v.Lost(m.Machine)
	return lost || m.Fault().Over()
}

// inFlight locates a request or its answer.
func (x *missing) inFlight(v replay.View) {
	r := x.request
	if _, lost := v.Lost(r.Machine); lost {
		x.where = failed
		return
	}
	x.by = byUser(r)
	switch r.StateName() {
	case catalog.Answered:
		x.where = answering
	case catalog.Delivered:
		x.where = handling
		if disk := facts.BlockerOf(v, x.node).Root; disk.Known() {
			x.where, x.by = storing, byUser(disk)
		}
	default:
		x.where = sending
		if v.Unseen(x.node) { // it may have arrived
			x.where = handling
		}
	}
}

// What a user does to an operation, as the end of a sentence.
const (
	youHold  = ", which you hold"
	youDelay = ", which you delay"
)

// byUser words the fault that slows an open operation down.
func byUser(m replay.MachineView) string { return faultWords(facts.Slowing(m)) }

// faultWords returns one of these phrases, ", but n1 is frozen", or "" if no user interferes.
func faultWords(f facts.Fault) string {
	switch {
	case f.By.Cause == catalog.HoldFreeze:
		return ", but " + human.Clip(f.By.Node, labelMax) + " is frozen"
	case f.Held():
		return youHold
	case f.Slows():
		return youDelay
	}
	return ""
}
