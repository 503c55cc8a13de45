package random

var restoresFamily = Family{
	Name: "restores", Doc: "backups that a leader restores, also under load",
	chores: []func(*trial){(*trial).restore},
	actions: []action{
		{weight: 4, stages: onInstall, do: (*trial).restore, shape: shortLogs}, // restore a backup
	},
}

func (t *trial) restore() {
	node := t.backup()
	if t.chance(3) {
		t.writeOn(t.leader(), pick(t.rnd, 1, batch), false)
	}
	t.trap(onInstall, t.leader())
	t.request(node, "restore from=%s")
}

// backup draws a node that has a snapshot. If there is none, the leader takes one, and a write makes it old.
func (t *trial) backup() string {
	var have []string
	for _, node := range t.nodes {
		if t.view().Node(node).Snapshot > 0 {
			have = append(have, node)
		}
	}
	if len(have) > 0 {
		return t.one(have...)
	}
	node := t.leader()
	t.ask(node, "snapshot %s")
	t.writeToAll()
	return node
}
