package replay

import (
	"fmt"
	"time"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// hungAfter is how long a leader's write must take to be mentioned. It is raft's default election
// timeout: a leader that is silent for so long would be replaced.
const hungAfter = sm.Time(1e9)

// whileHung describes what happens while a leader's disk hangs. The main goroutine of raft waits
// for the disk, so the leader does not even step down. Other goroutines still send its heartbeats.
func (v View) whileHung(node string) string {
	if !v.Quorum(node).Majority(func(voter string) bool { return voter != node }) {
		return "nobody else can be elected without its vote, and its clients wait"
	}
	if v.Node(node).Frozen {
		return "it is frozen, so the others elect a new leader, but it steps down only when its disk is done"
	}
	if v.Quorum(node).Majority(func(voter string) bool { return v.IsCut(node, voter) }) {
		return "it is cut off, so the others elect a new leader, but it steps down only when its disk is done"
	}
	return "it still sends heartbeats, so nobody else is elected, and its clients wait"
}

// HungLeader says that a leader keeps leading although a user holds its write, or delays it for
// long. The text begins with "; ", to follow another one. It is empty for all other operations.
func (v View) HungLeader(m *Machine) string {
	fault := v.Of(m).Fault()
	by, _ := time.ParseDuration(fault.How)
	long := fault.Verb == catalog.FaultHeld || fault.Verb == catalog.FaultDelayed && sm.Time(by) >= hungAfter
	if m.model() != catalog.Append || !v.life(m.Node()).leads() || !long {
		return ""
	}
	return "; " + m.Node() + " keeps leading: " + v.whileHung(m.Node())
}

// Hung returns a write that keeps a leader's disk busy for hungAfter or longer. It returns the
// zero view if there is none.
func (v View) Hung(node string) MachineView {
	if v.t.Records().MissingEnds || !v.life(node).leads() { // in a trace, the line of its end may be lost
		return MachineView{}
	}
	for _, m := range v.Unfinished(catalog.Append) {
		if m.Node() == node && v.Now()-m.Born() >= hungAfter {
			return m
		}
	}
	return MachineView{}
}

// hungText describes a leader's write that hangs.
func (v View) hungText(m MachineView) string {
	return fmt.Sprintf("%s leads, but its disk has been busy with %s %s since %s: %s", m.Node(), m.Name(), m.About(), human.Exact(m.Born()), v.whileHung(m.Node()))
}
