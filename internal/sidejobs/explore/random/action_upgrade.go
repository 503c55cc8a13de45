package random

import (
	"slices"

	"raftscope/replay/grammar"
)

// outdated returns the nodes that still run App.Old, including those outside the cluster.
func (t *trialRunner) outdated() []string {
	if t.opt.app == nil || t.opt.app.Old == nil {
		return nil
	}
	return without(t.nodes, t.upgraded...)
}

// continueUpgrade upgrades a few nodes, with whatever faults are active.
func (t *trialRunner) continueUpgrade() {
	for len(t.outdated()) > 0 && !t.looping && t.oneIn(2) {
		t.upgradeOne()
	}
}

// finishUpgrade usually upgrades the other nodes of a healed cluster. Like an operator, it waits for each one to recover.
func (t *trialRunner) finishUpgrade() {
	if len(t.outdated()) == 0 || t.oneIn(4) {
		return
	}
	for range t.outdated() {
		if t.looping {
			return
		}
		t.upgradeOne()
		if t.repairAll(); !t.recover() {
			return
		}
	}
}

// upgradeOne restarts a node with App.New, and then runs commands under a leader of either release.
func (t *trialRunner) upgradeOne() {
	node := t.pickWord(t.outdated()...)
	if t.isUp(node) {
		if t.oneIn(2) {
			t.callAndWait(node, "snapshot %s") // otherwise, App.New replays the log
		}
		t.do(t.pickWord("stop %s", "crash %s"), node)
	}
	if !t.restart(grammar.Restart{Node: node, Upgraded: true}) {
		return
	}
	t.upgraded = append(t.upgraded, node)
	t.until(electionTime, "leader")
	t.write()
	if voters, _ := t.members(); slices.Contains(voters, node) && t.oneIn(2) {
		t.leadUpgraded(node)
	}
}

// leadUpgraded lets an upgraded node lead. Half of the time, it must send its snapshot to a node that is not upgraded.
func (t *trialRunner) leadUpgraded(node string) {
	t.callAndWait(node, "transfer %s")
	t.until(electionTime, "leader")
	t.write()
	old := t.pickWord(without(t.runningNodes(), t.upgraded...)...)
	if t.leader() != node || t.oneIn(2) || !t.doOnNode(old, "crash %s") {
		return
	}
	t.apply(node, 3, true)
	t.do("reload %s TrailingLogs=0", node)
	t.callAndWait(node, "snapshot %s")
	t.do("reload %s TrailingLogs=%d", node, t.cluster.TrailingLogs)
	t.revive(old)
	t.until(answer, "logs equal")
}
