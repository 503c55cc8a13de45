package replay

import (
	"fmt"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// spentOn says which part of a write's time each phase belongs to.
var spentOn = map[string]string{
	PhaseExecute: cond.Execute, PhaseFSM: cond.FSM, PhaseReply: cond.FSM,
	PhaseLeaderDisk: cond.LeaderDisk, PhaseFollowerDisk: cond.FollowerDisk, PhaseNetwork: cond.Network,
	PhaseQueue: cond.Queue, PhaseFollower: cond.Queue, PhaseFollowerRaft: cond.Quorum, PhaseNoAnswer: cond.Quorum, PhaseQuorum: cond.Quorum,
}

func (v View) holdsSpent(c cond.Spent) bool {
	m := v.Find(c.Machine)
	if !m.isWrite() {
		return false
	}
	took, _ := v.spent(m, c.Part)
	return cond.Compare(time.Duration(took), c.Op, c.Time)
}

// spent returns how long a write has spent in a part of its time so far. If that is a disk, it also returns its node.
func (v View) spent(write MachineView, part string) (took sm.Time, node string) {
	for _, p := range v.Phases(write.Machine) {
		if spentOn[p.Name] != part {
			continue
		}
		took += p.To - p.From
		switch part {
		case cond.LeaderDisk:
			node = p.Machine.Node()
		case cond.FollowerDisk:
			_, node, _ = p.Machine.Ends()
		}
	}
	return took, node
}

var spentWords = map[string]string{
	cond.LeaderDisk: "on the leader's disk", cond.FollowerDisk: "on a follower's disk", cond.Network: "on the network",
	cond.Execute: "being executed", cond.FSM: "being applied", cond.Queue: "in queues", cond.Quorum: "waiting for a majority",
}

func (v View) describeSpent(m MachineView, part string) string {
	if !m.isWrite() {
		return m.Name() + " is not a write"
	}
	took, node := v.spent(m, part)
	where := spentWords[part]
	if node != "" {
		where = "on " + node + "'s disk"
	}
	if node != "" && part == cond.FollowerDisk && v.outcome(m).Told == catalog.ToldOK {
		where += ". It did not wait for a slower follower, because " + node + "'s response completed the majority"
	}
	return fmt.Sprintf("%s has spent %s %s", m.Name(), human.Exact(took), where)
}
