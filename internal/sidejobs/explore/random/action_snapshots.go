package random

import (
	"math/rand/v2"

	"raftscope/replay/grammar"
)

var snapshotsFamily = Family{
	Name: "snapshots", Doc: "short logs, nodes that need a snapshot, and snapshots that fail, get lost or arrive twice",
	chores: []func(*trialRunner){(*trialRunner).snapshot},
	finale: (*trialRunner).electWithoutLogs,
	actions: []faultAction{
		{weight: 5, traps: onConflict, do: (*trialRunner).snapshot, shape: shortLogs},                // take snapshots
		{weight: 4, stages: onInstall | onAbsence, do: (*trialRunner).leaveBehind, shape: shortLogs}, // leave a node behind
		{weight: 2, traps: onInstall, do: (*trialRunner).disturbInstall, shape: shortLogs},           // disturb an install
		{weight: 4, traps: onInstall, do: (*trialRunner).disturbFiles, shape: shortLogs},             // disturb a snapshot's files
	},
}

// shortLog is the most entries that a trial writes to push others out of a log.
const shortLog = 8

// shortLogs makes a snapshot remove most entries. Some clusters also take snapshots by themselves.
func shortLogs(rnd *rand.Rand, c *grammar.Cluster) {
	c.TrailingLogs = pick[uint64](rnd, 0, 0, 1, 2, 2, 5, shortLog)
	if rnd.IntN(4) == 0 {
		set(c, "SnapshotThreshold=5 SnapshotInterval=500ms")
	}
}

// snapshot makes one node take a snapshot, or all of them.
func (t *trialRunner) snapshot() {
	if t.oneIn(2) {
		t.request(t.victim(), "snapshot %s")
		return
	}
	for _, node := range t.runningNodes() {
		t.callAndWait(node, "snapshot %s")
	}
}

// leaveBehind keeps a follower down until the leader no longer has the entries that it needs.
func (t *trialRunner) leaveBehind() {
	node := t.follower()
	if !t.doOnNode(node, "crash %s") {
		return
	}
	t.trap(onAbsence, node)
	t.target = node
	t.writePastSnapshot()
	t.trap(onInstall, node)
	t.do("restart %s", node)
	if t.oneIn(2) {
		t.do("run until kind:install node:%s state:%s timeout=3s", node, t.pickWord("processing", "DONE", "DONE"))
	}
}

// writePastSnapshot writes more entries than a snapshot leaves in the log, and makes the leader take one.
func (t *trialRunner) writePastSnapshot() {
	t.writeOn(t.leader(), int(min(t.cluster.TrailingLogs, shortLog))+pick(t.rnd, 1, 3), true)
	t.callAndWait(t.leader(), "snapshot %s")
}

// electWithoutLogs stages an election among nodes whose logs are wholly compacted, so that only their snapshots say who is ahead.
// They all restart first, because raft remembers its last entry after a compaction. Usually, one candidate has missed a write.
func (t *trialRunner) electWithoutLogs() {
	if t.cluster.TrailingLogs > 0 || t.looping || t.leader() == "" {
		return
	}

	var stale string
	if !t.oneIn(4) {
		stale = t.successor()
		t.callAndWait(stale, "snapshot %s")
		t.doOnNode(stale, "crash %s")
	}
	t.writeToAll()

	running := t.runningNodes()
	for _, node := range running {
		t.callAndWait(node, "snapshot %s")
	}
	for _, node := range running {
		t.do("crash %s", node)
	}

	t.restartAll()
	if !t.oneIn(4) {
		t.do("advance %s", t.roundTrip()) // until the nodes have restored their snapshots
		t.doOnNode(stale, "elect %s")
	}
	t.recover()
}

// disturbInstall loses, delays or duplicates the next snapshot that a leader sends.
func (t *trialRunner) disturbInstall() {
	t.do("%s count=1", t.pickWord("duplicate install-rpc all>all by=1s", "duplicate install-rpc all>all by=3s",
		"drop install-rpc all>all answers", "drop install-rpc all>all", "delay install-rpc all>all by=2s"))
}

// disturbFiles fails or interrupts the next write or read of a snapshot, or the compaction after it.
func (t *trialRunner) disturbFiles() {
	t.do(t.pickWord("fail %s %s", "fail %s %s", "fail %s %s after", "crash %s %s before", "crash %s %s after")+" count=1",
		t.pickWord("snapshot", "snapshot", "compact", "restore", "restore"), t.disks())
	if !t.aimed {
		t.snapshot()
	}
}

var restoresFamily = Family{
	Name: "restores", Doc: "backups that a leader restores, also under load",
	chores: []func(*trialRunner){(*trialRunner).restore},
	actions: []faultAction{
		{weight: 4, stages: onInstall, do: (*trialRunner).restore, shape: shortLogs}, // restore a backup
	},
}

func (t *trialRunner) restore() {
	node := t.backup()
	if t.oneIn(3) {
		t.writeOn(t.leader(), pick(t.rnd, 1, batch), false)
	}
	t.trap(onInstall, t.leader())
	t.request(node, "restore from=%s")
}

// backup draws a node that has a snapshot. If there is none, the leader takes one, and a write makes it old.
func (t *trialRunner) backup() string {
	var have []string
	for _, node := range t.nodes {
		if t.view().Node(node).Snapshot > 0 {
			have = append(have, node)
		}
	}
	if len(have) > 0 {
		return t.pickWord(have...)
	}
	node := t.leader()
	t.callAndWait(node, "snapshot %s")
	t.writeToAll()
	return node
}
