// Package resolve says what a user's command means at a moment of a run, and whether a node can do it then.
package resolve

import (
	"strings"

	"raftscope/replay"
	"raftscope/replay/grammar"
)

// Command returns the standard commands for a command that is about to run. See grammar.ClusterState.Resolve.
func Command(v replay.View, c grammar.Command) ([]grammar.Command, error) {
	if !grammar.DependsOnState(c) {
		return []grammar.Command{c}, nil
	}
	s := grammar.ClusterState{Loaded: v.RunningClients() > 0}
	for _, name := range v.Roster() {
		s.All = append(s.All, Node(v, name))
	}
	return s.Resolve(c)
}

// Line returns commands as you would type them in one line.
func Line(all []grammar.Command) string {
	texts := make([]string, len(all))
	for i, c := range all {
		texts[i] = grammar.Typed(c)
	}
	return strings.Join(texts, " ; ")
}
