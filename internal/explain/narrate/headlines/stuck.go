package headlines

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// withStuck puts the worst thing that is stuck first, in the finding about the cluster or about a running node.
func withStuck(v replay.View, f narrate.Finding, m replay.MachineView) narrate.Finding {
	var node string
	if m.Known() {
		if m.Kind().Model() != catalog.Node || !m.Open() {
			return f
		}
		node = m.Node()
	}
	if worst, ok := stuck.On(v, node); ok {
		f.Text, f.More = human.Sentence(worst.Line), f.Text
		if f.Shutdown = worst.Kind == stuck.Shutdown; f.Shutdown {
			f.More = "" // it would repeat the line, or call the node a leader
		}
	}
	return f
}
