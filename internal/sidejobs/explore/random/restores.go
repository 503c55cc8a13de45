package random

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
