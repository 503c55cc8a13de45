package tui

import (
	"fmt"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// whyNoSnapshot explains why a new node gets entries although the leader has a snapshot. It is empty for all other commands.
func whyNoSnapshot(v replay.View, done grammar.Command) string {
	add, _ := done.(grammar.Change)
	leader := v.NewestLeader()
	if !add.New || leader == "" {
		return ""
	}
	keptAll := v.Node(leader).Snapshot > 0 && v.LogSpan(leader).First == 1
	if !keptAll {
		return ""
	}
	return fmt.Sprintf("%s needs no snapshot: with %s, %s has kept its whole log. To add a node that needs one, press x on a node, then I",
		add.Node, facts.TrailingLogs(v, leader), leader)
}
