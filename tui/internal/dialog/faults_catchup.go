package dialog

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/majority"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// addNode offers one more voter, unless the cluster is full.
func (b *builder) addNode() []Item {
	if len(b.Roster()) >= grammar.NodesMax {
		return nil
	}
	name := grammar.NextNode(b.Roster())
	it := item("N", "add a node", grammar.Change{Verb: grammar.AddVoter, Node: name, New: true}, name+" starts with an empty disk, gets the log, and votes.")
	return []Item{refuse(it, b.NewestLeader() == "", noLeaderForMembers)}
}

// needSnapshotKey is the key of needSnapshot.
const needSnapshotKey = "G"

// needSnapshot offers to leave a follower so far behind that it needs a snapshot. For the leader, it picks a follower.
func (b *builder) needSnapshot(name string) Item {
	leader, _ := b.leader()
	it := Item{Key: needSnapshotKey, Label: "make it need a snapshot"}
	if i := slices.IndexFunc(b.Roster(), func(n string) bool { return b.whyNoSnapshot(n) == "" }); name == leader && i >= 0 {
		name = b.Roster()[i]
		it.Label = "make " + b.name(name) + " need a snapshot"
	}
	if it.Refused = b.whyNoSnapshot(name); it.Refused != "" {
		return it
	}
	var lines []string
	for _, c := range b.outrun(leader, name) {
		lines = append(lines, c.String())
	}
	it.Command = strings.Join(lines, " ; ")
	it.Effect = b.name(name) + " is down while " + b.name(leader) + " writes and compacts its log."
	it.Action = pane.Command{Line: it.Command + " ; root " + catalog.InstallRPC.Name() + "@last", Picked: true}
	return it
}

// whyNoSnapshot says why the commands of outrun cannot work, or returns "".
func (b *builder) whyNoSnapshot(name string) string {
	leader, members := b.leader()
	others := slices.DeleteFunc(slices.Clone(members.Voters), func(n string) bool { return n == name || !b.Quorum(leader).Reaches(n) })
	switch n := b.name(name); {
	case leader == "":
		return "Nobody leads, and only a leader sends snapshots."
	case name == leader:
		return n + " leads, and has no follower that it can do without."
	case members.Of(name) == replay.Outside:
		return n + " is not a member."
	case b.IsCut(leader, name) || b.IsCut(name, leader):
		return "The link between " + n + " and the leader is cut. Heal it first."
	case len(others) < majority.Of(len(members.Voters)):
		return "The leader cannot commit without " + n + "."
	}
	return ""
}

// outrun returns commands that compact the leader's log beyond that of a follower, and run until it sends its snapshot.
// TrailingLogs is only short for that one compaction.
func (b *builder) outrun(leader, name string) (all []grammar.Command) {
	const kept, written = 2, 5
	trailing := func(n uint64) grammar.Command {
		return grammar.Reload{Node: leader, Values: map[string]string{"TrailingLogs": strconv.FormatUint(n, 10)}}
	}
	until := func(c cond.Cond) grammar.Command { return grammar.RunUntil{Cond: c, Timeout: grammar.DefaultTimeout} }
	if b.Node(name).Up {
		all = append(all, grammar.Crash{Node: name})
	}
	if b.Timeline().App() == "" {
		all = append(all, grammar.Write{Node: leader, Op: grammar.AddTo, Key: "filler", Times: written, Wait: true})
	} else { // only a client knows the app's commands
		client := grammar.DefaultClient()
		client.Calls = written
		all = append(all, client, until(cond.Index{What: cond.Applied, Node: leader, Op: cond.GreaterEqual, N: b.Node(leader).Last + written}))
	}
	old, _ := recorded.Settings(b.Timeline(), b.Events(), leader)
	arrives := cond.Count{Kind: catalog.Install.Name(), Node: name, Op: cond.Greater, N: uint64(len(b.ByKindOn(catalog.Install, name)))}
	return append(all, trailing(kept), grammar.Snapshot{Node: leader, Wait: true}, trailing(old.TrailingLogs), grammar.Restart{Node: name}, until(arrives))
}
