package narrate

import (
	"raftscope/internal/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// missing is a voter whose answer the leader lacks.
type missing struct {
	node    string
	where   where
	by      string             // ", which you hold"; empty if no user interferes
	gone    absence            // why the node cannot answer at all
	retry   sm.Time            // how long the leader waits before it sends anything; 0 if that is short
	request replay.MachineView // the newest one with the entry; may be the zero view
}

// where says how close an answer is.
type where uint8

const (
	answering where = iota // the answer is on its way
	storing                // the voter's disk is busy
	blocked                // the voter's raft waits for its state machine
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

// absence is why a voter cannot answer.
type absence uint8

const (
	present absence = iota
	isDown
	frozen
	cutOff
	unreachable // no message of the leader reaches it
	unheard     // no answer of it reaches the leader
	misplaced   // the leader has a wrong address for it
	stuckPeer   // the leader sends it no more entries
)

// words says which voters are absent for this reason: "n1 and n2 are down".
func (a absence) words(leader string, who []string) string {
	are := human.Pick(len(who), " is ", " are ")
	switch a {
	case isDown:
		return list(who) + are + "down"
	case frozen:
		return list(who) + are + "frozen"
	case cutOff:
		return list(who) + are + "cut off"
	case unreachable:
		return leader + " cannot reach " + list(who)
	case misplaced:
		return leader + " has a wrong address for " + list(who)
	case unheard:
		return leader + " cannot hear " + list(who)
	}
	return leader + " no longer sends entries to " + list(who)
}

// locate finds out how close the node's answer is.
func (x *missing) locate(v replay.View, leader string) {
	if x.gone = whyAbsent(v, leader, x.node, x.request); x.gone != present {
		return
	}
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
	if disk := busyDisk(v, x.node); disk.Known() && (x.where == failed && !isLost(v, x.request) || x.where > storing && byUser(disk) != "") {
		x.where, x.by = storing, byUser(disk)
	}
	if x.where == unsent && v.Timeline().Joined() && busyDisk(v, x.node).Known() { // the pipeline is full
		x.where = storing
	}
	if entry := blockingApply(v, x.node); entry.Known() && x.where > blocked {
		x.where, x.by = blocked, byUser(entry)
	}
}

// isLost reports whether a message did not arrive.
func isLost(v replay.View, m replay.MachineView) bool {
	_, lost := v.Lost(m.Machine)
	return lost || m.Fault().Over()
}

func whyAbsent(v replay.View, leader, node string, request replay.MachineView) absence {
	arrived := request.Known() && request.Open() && request.StateName() != catalog.Sent
	there, back := v.IsCut(leader, node), v.IsCut(node, leader)
	wait, waits := v.Waits(node)
	d, wrong := v.Detour(leader, node)
	switch n := v.Node(node); {
	case wrong && d.Reaches != "": // another node answers in its place
	case wrong && n.Up:
		return misplaced
	case n.Unseen:
	case !n.Up:
		return isDown
	case n.Frozen:
		return frozen
	case there && back:
		return cutOff
	case there && !arrived:
		return unreachable
	case back:
		return unheard
	case waits && wait.Leader == leader && wait.Stuck:
		return stuckPeer
	}
	return present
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
		if disk := busyDisk(v, x.node); disk.Known() {
			x.where, x.by = storing, byUser(disk)
		}
	default:
		x.where = sending
		if v.Unseen(x.node) { // it may have arrived
			x.where = handling
		} else if v.Timeline().Joined() && busyDisk(v, x.node).Known() { // the transport reads it after the answer to the one before
			x.where = storing
		}
	}
}

// What a user does to an operation, as the end of a sentence.
const (
	youHold  = ", which you hold"
	youDelay = ", which you delay"
)

// byUser returns one of these phrases, ", but n1 is frozen", or "" if no user interferes.
func byUser(m replay.MachineView) string {
	if !m.Known() || !m.Open() && !m.IsHeld() {
		return ""
	}
	freeze, isFrozen := catalog.ParseHolds(m.Text(catalog.AttrHeldBy)).Find(catalog.HoldFreeze)
	switch {
	case m.IsHeld() && isFrozen:
		return ", but " + human.Clip(freeze.Node, labelMax) + " is frozen"
	case m.IsHeld():
		return youHold
	case m.Fault().Verb == catalog.FaultDelayed:
		return youDelay
	}
	return ""
}
