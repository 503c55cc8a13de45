package tui

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
)

// missText says that what a key has waited for does not come, and what to do. late is debugger.Wait.Late.
func missText(end replay.View, late string, miss debugger.Miss) string {
	text := late + " within " + human.Lasting(miss.Within)
	if miss.Stays {
		text = "the clock stays: " + text
	}

	hasFault := func(node string) bool { return narrate.FaultOn(end, end.Node(node)) != "" }
	switch {
	case miss.Why != "":
		return text + ". " + miss.Why
	case len(end.Held()) > 0 || slices.ContainsFunc(end.Nodes(), hasFault):
		return text + ". To see the faults, press x"
	case miss.Stays:
		return text + ". To run anyway, press space"
	}
	return text
}
