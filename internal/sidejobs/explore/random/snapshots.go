package random

import (
	"math/rand/v2"

	"raftscope/replay/grammar"
)

var snapshotsFamily = Family{
	Name: "snapshots", Doc: "short logs, nodes that need a snapshot, and snapshots that fail, get lost or arrive twice",
	chores: []func(*trial){(*trial).snapshot},
	finale: (*trial).electWithoutLogs,
	actions: []action{
		{weight: 5, traps: onConflict, do: (*trial).snapshot, shape: shortLogs},                // take snapshots
		{weight: 4, stages: onInstall | onAbsence, do: (*trial).leaveBehind, shape: shortLogs}, // leave a node behind
		{weight: 2, traps: onInstall, do: (*trial).disturbInstall, shape: shortLogs},           // disturb an install
		{weight: 4, traps: onInstall, do: (*trial).disturbFiles, shape: shortLogs},             // disturb a snapshot's files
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
func (t *trial) snapshot() {
	if t.chance(2) {
		t.request(t.victim(), "snapshot %s")
		return
	}
	for _, node := range t.up() {
		t.ask(node, "snapshot %s")
	}
}

// leaveBehind keeps a follower down until the leader no longer has the entries that it needs.
func (t *trial) leaveBehind() {
	node := t.follower()
	if !t.on(node, "crash %s") {
		return
	}
	t.trap(onAbsence, node)
	t.target = node
	t.outrun()
	t.trap(onInstall, node)
	t.do("restart %s", node)
	if t.chance(2) {
		t.do("run until kind:install node:%s state:%s timeout=3s", node, t.one("processing", "DONE", "DONE"))
	}
}

// outrun writes more entries than a snapshot leaves in the log, and makes the leader take one.
func (t *trial) outrun() {
	t.writeOn(t.leader(), int(min(t.cluster.TrailingLogs, shortLog))+pick(t.rnd, 1, 3), true)
	t.ask(t.leader(), "snapshot %s")
}

// electWithoutLogs stages an election among nodes whose logs are wholly compacted, so that only their snapshots say who is ahead.
// They all restart first, because raft remembers its last entry after a compaction. Usually, one candidate has missed a write.
func (t *trial) electWithoutLogs() {
	if t.cluster.TrailingLogs > 0 || t.looping || t.leader() == "" {
		return
	}

	var stale string
	if !t.chance(4) {
		stale = t.successor()
		t.ask(stale, "snapshot %s")
		t.on(stale, "crash %s")
	}
	t.writeToAll()

	running := t.up()
	for _, node := range running {
		t.ask(node, "snapshot %s")
	}
	for _, node := range running {
		t.do("crash %s", node)
	}

	t.restartAll()
	if !t.chance(4) {
		t.do("advance %s", t.roundTrip()) // until the nodes have restored their snapshots
		t.on(stale, "elect %s")
	}
	t.recover()
}

// disturbInstall loses, delays or duplicates the next snapshot that a leader sends.
func (t *trial) disturbInstall() {
	t.do("%s count=1", t.one("duplicate install-rpc all>all by=1s", "duplicate install-rpc all>all by=3s",
		"drop install-rpc all>all answers", "drop install-rpc all>all", "delay install-rpc all>all by=2s"))
}

// disturbFiles fails or interrupts the next write or read of a snapshot, or the compaction after it.
func (t *trial) disturbFiles() {
	t.do(t.one("fail %s %s", "fail %s %s", "fail %s %s after", "crash %s %s before", "crash %s %s after")+" count=1",
		t.one("snapshot", "snapshot", "compact", "restore", "restore"), t.disks())
	if !t.aimed {
		t.snapshot()
	}
}
