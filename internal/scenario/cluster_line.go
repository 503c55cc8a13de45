package scenario

import (
	"raftscope/engine/app"
	"raftscope/replay/grammar"
)

// ClusterLine returns the command that gives a scenario this cluster. In a program with an app, the built-in state machine is not
// the default, so the command asks for it.
func ClusterLine(c grammar.Cluster) string {
	line := c.WithoutSwitches().String()
	if c.App == "" && app.Default() != nil {
		line += " " + grammar.AppOption + "=none"
	}
	return line
}
