package stuck

import (
	"fmt"
	"math"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// hungApply reports a call of FSM.Apply that does not return.
func (m stuckCheck) hungApply(node string) []Item {
	n := m.Node(node)
	entry := facts.EntryInApply(m.View, n.Name)
	if !entry.Known() || entry.Since() > m.due || n.Frozen {
		return nil
	}
	_, index, _ := entry.Position()
	lacks := int(max(index, committed(m.View, node), committed(m.View, m.leader)) - index + 1)
	line := fmt.Sprintf("%s's FSM is %s behind: entry %d has been in FSM.Apply for %s%s",
		node, human.Count(lacks, "entry"), index, m.since(entry.Since()), ByUser(m.View, entry))
	return m.item(StateMachine, node, lacks, entry.Since(), line, entry)
}

// skippedApplies reports a follower that a raised commit index keeps from applying what its leader has committed.
func (m stuckCheck) skippedApplies(node string) []Item {
	b, entry := facts.ApplyBlockage(m.View, node)
	if !b.Exists() || entry.Since() > m.due {
		return nil
	}
	index := facts.IndexOf(entry.Machine)
	goal := committed(m.View, m.leader)
	if min(goal, committed(m.then, m.leader)) < index {
		return nil
	}

	lacks := int(goal - index + 1)
	line := fmt.Sprintf("%s's FSM is %s behind: %s", node, human.Count(lacks, "entry"), latency.ChangedVariable(b).Clause())
	return []Item{{Kind: StateMachine, Node: node, Count: lacks, Since: entry.Since(), Line: line, Cause: Cause{Blockage: b}}}
}

// hungStart reports a node that a fault keeps in NewRaft, which restores its snapshot.
func (m stuckCheck) hungStart(node string) []Item {
	op := m.Restoring(node)
	if !m.hangs(op) || m.Node(node).Frozen {
		return nil
	}
	return m.item(StateMachine, node, int(op.Number(catalog.AttrIndex)), op.Born(), node+" has not finished starting: "+m.busyText(op), op)
}

// hasGrown reports whether a backlog has grown by more than a tenth, plus one entry. Less than that is noise.
func hasGrown(before, now uint64) bool { return now > before+before/10+1 }

// fallsBehind reports whether a backlog has grown since it began, and still does.
func (m stuckCheck) fallsBehind(began replay.View, backlog func(replay.View) uint64) bool {
	now := backlog(m.View)
	return hasGrown(backlog(began), now) && now > backlog(m.then)
}

// isDraining reports whether a state machine is catching up. After a burst of writes, its backlog stays larger than before for a
// while, although it shrinks. Such a state machine is not stuck.
func (m stuckCheck) isDraining(node string, backlog func(replay.View) uint64) bool {
	// The burst may have ended at any time, so look at the last half, quarter and eighth of the time that counts as overdue.
	for _, part := range []sm.Time{2, 4, 8} {
		before := facts.ViewAt(m.View, m.Now()-m.Overdue()/part)
		applied := distanceTo(before.Node(node).Applied, m.Node(node).Applied)
		shrunk := distanceTo(backlog(m.View), backlog(before))

		// A backlog also shrinks between two batches of commits. So the node must have applied more entries than the leader has
		// stored meanwhile. The backlog must also have shrunk by more than noise, which is about the square root of that count.
		arrived := distanceTo(facts.LastStored(before, m.leader), facts.LastStored(m.View, m.leader))
		if arrived < applied && float64(shrunk) > 1+math.Sqrt(float64(applied)) {
			return true
		}
	}
	return false
}

// slowApply reports a state machine that falls ever further behind its node's commit index.
func (m stuckCheck) slowApply(node string) []Item {
	n := m.Node(node)
	entry := facts.EntryInApply(m.View, n.Name)
	if then := m.then.Node(node); !entry.Known() || then.Life != n.Life || then.Commit <= n.Applied {
		return nil
	}
	began := facts.FirstView(m.View, entry.BornEvent(), func(v replay.View) bool { return v.Node(node).Commit > n.Applied })
	// A full queue stops the node's commit index too, so the leader's is the measure.
	lacks := func(v replay.View) uint64 {
		return distanceTo(v.Node(node).Applied, max(committed(v, node), committed(v, m.leader)))
	}
	applied := distanceTo(began.Node(node).Applied, n.Applied)
	if applied == 0 || !m.fallsBehind(began, lacks) || m.isDraining(node, lacks) {
		return nil
	}
	line := fmt.Sprintf("%s's FSM is %s behind: an entry takes %s in FSM.Apply%s",
		node, human.Count(int(lacks(m.View)), "entry"), lasting((m.Now()-began.Now())/sm.Time(applied)), ByUser(m.View, entry))
	return with(onlySlow, m.item(StateMachine, node, int(lacks(m.View)), began.Now(), line, entry))
}
