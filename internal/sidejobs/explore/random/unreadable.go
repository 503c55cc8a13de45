package random

import "time"

var unreadableFamily = Family{
	Name: "unreadable", Doc: "log entries that a disk cannot read",
	actions: []faultAction{
		{weight: 1, do: (*trialRunner).spoilEntry},  // spoil an entry
		{weight: 1, do: (*trialRunner).spoilNeeded}, // spoil an entry that a follower needs
	},
}

// spoilEntry makes one of a node's last entries unreadable. Raft rarely reads older ones.
func (t *trialRunner) spoilEntry() {
	node := t.victim()
	last := t.view().Node(node).Last
	t.spoil(node, last-min(last, pick[uint64](t.rnd, 0, 0, 0, 1, 2, 5)))
}

// spoilNeeded lets a follower miss entries, and the leader cannot read one of them when it returns.
func (t *trialRunner) spoilNeeded() {
	node := t.follower()
	if !t.doOnNode(node, "crash %s") {
		return
	}
	t.write()
	t.spoil(t.leader(), t.view().Node(node).Last+t.rnd.Uint64N(2))
	t.do("restart %s", node)
	t.until(time.Second, "logs equal")
}

func (t *trialRunner) spoil(node string, index uint64) {
	t.doOnNode(node, "disk %s unreadable %d", max(index, 1))
}
