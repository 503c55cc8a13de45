package dialog

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/election"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// addNode offers one more voter, with and without a snapshot, unless the cluster is full.
func (b *menuBuilder) addNode() []MenuItem {
	if len(b.Roster()) >= grammar.NodesMax {
		return nil
	}
	name := grammar.NextNode(b.Roster())
	add := grammar.Change{Verb: grammar.AddVoter, Node: name, New: true}
	it := item("+", "add a node", add, name+" starts with an empty disk, gets the log, and votes.")
	return []MenuItem{refuseIf(it, b.NewestLeader() == "", noLeaderForMembers), b.addNodeWithSnapshot(add)}
}

// addBySnapshotKey is the key of addNodeWithSnapshot.
const addBySnapshotKey = "I"

// addNodeWithSnapshot offers to add a node after the leader has removed the beginning of its log.
func (b *menuBuilder) addNodeWithSnapshot(add grammar.Change) MenuItem {
	it := MenuItem{Key: addBySnapshotKey, Label: "add one by snapshot"}
	leader, members := b.leader()
	if leader == "" {
		return refuseIf(it, true, noLeaderForMembers)
	}
	if b.reachedVoters(leader, members.Voters, "") < election.Majority(len(members.Voters)) {
		return refuseIf(it, true, "The leader cannot reach a majority.")
	}

	it.Effect = "Add a node that needs a snapshot: " + b.name(leader) + " first compacts its log, despite " + facts.TrailingLogs(b.View, leader) + "."
	return installing(it, append(b.compact(leader), add, b.untilInstall(add.Node)))
}

// installing returns an item that runs commands, and then shows the snapshot that is being sent.
func installing(it MenuItem, commands []grammar.Command) MenuItem {
	var lines []string
	for _, c := range commands {
		lines = append(lines, c.String())
	}
	it.Command = strings.Join(lines, " ; ")
	it.Action = pane.RunCommand{Line: it.Command + " ; root " + catalog.InstallRPC.Name() + "@last", Picked: true}
	return it
}

// reachedVoters counts the voters that the leader reaches, except one.
func (b *menuBuilder) reachedVoters(leader string, voters []string, except string) int {
	return len(slices.DeleteFunc(slices.Clone(voters), func(n string) bool { return n == except || !b.Quorum(leader).Reaches(n) }))
}

// needSnapshotKey is the key of needSnapshot.
const needSnapshotKey = "Z"

// needSnapshot offers to leave a follower so far behind that it needs a snapshot.
func (b *menuBuilder) needSnapshot(g nodeGroup) MenuItem {
	it := MenuItem{Key: needSnapshotKey, Label: "make it need a snapshot"}
	if !g.isOne() {
		return onlyForOne(g, it, "This is planned for a single follower.")
	}

	name := g.first()
	leader, _ := b.leader()
	if it.Refused = b.whyNoSnapshot(name); it.Refused != "" {
		return it
	}
	it.Effect = b.name(name) + " is down while " + b.name(leader) + " writes and compacts its log."
	return installing(it, b.outrun(leader, name))
}

// whyNoSnapshot says why the commands of outrun cannot work, or returns "".
func (b *menuBuilder) whyNoSnapshot(name string) string {
	leader, members := b.leader()
	switch n := b.name(name); {
	case leader == "":
		return "Nobody leads, and only a leader sends snapshots."
	case name == leader:
		return n + " leads. Press tab to choose a follower."
	case members.Of(name) == replay.Outside:
		return n + " is not a member."
	case b.IsCut(leader, name) || b.IsCut(name, leader):
		return "The link between " + n + " and the leader is cut. Heal it first."
	case b.reachedVoters(leader, members.Voters, name) < election.Majority(len(members.Voters)):
		return "The leader cannot commit without " + n + "."
	}
	return ""
}

// outrun returns commands that compact the leader's log beyond that of a follower, and run until it sends its snapshot.
func (b *menuBuilder) outrun(leader, name string) (all []grammar.Command) {
	if b.Node(name).Up {
		all = append(all, grammar.Crash{Node: name})
	}
	all = append(all, b.compact(leader)...)
	return append(all, grammar.Restart{Node: name}, b.untilInstall(name))
}

// compact returns commands that write some entries, and remove all earlier ones from the leader's log. TrailingLogs is only
// short for that one compaction.
func (b *menuBuilder) compact(leader string) (all []grammar.Command) {
	const kept, written = 2, 5
	trailing := func(n uint64) grammar.Command {
		return grammar.Reload{Node: leader, Values: map[string]string{"TrailingLogs": strconv.FormatUint(n, 10)}}
	}
	if b.Timeline().App() == "" {
		all = append(all, grammar.Write{Node: leader, Op: grammar.AddTo, Key: "filler", Times: written, Wait: true})
	} else { // only a client knows the app's commands
		client := grammar.DefaultClient()
		client.Calls = written
		all = append(all, client, until(cond.Index{What: cond.Applied, Node: leader, Op: cond.GreaterEqual, N: b.Node(leader).Last + written}))
	}
	old, _ := b.Settings(leader)
	return append(all, trailing(kept), grammar.Snapshot{Node: leader, Wait: true}, trailing(old.TrailingLogs))
}

// untilInstall returns the command that runs until a node gets its next snapshot.
func (b *menuBuilder) untilInstall(name string) grammar.Command {
	return until(cond.Count{Kind: catalog.Install.Name(), Node: name, Op: cond.Greater, N: uint64(len(b.ByKindOn(catalog.Install, name)))})
}

func until(c cond.Cond) grammar.Command {
	return grammar.RunUntil{Cond: c, Timeout: grammar.DefaultTimeout}
}
