package narrate

import (
	"cmp"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// withStuck puts the worst thing that is stuck first, or else a large snapshot, in the finding about the cluster or about a running node.
func withStuck(v replay.View, f explainedHeadline, m replay.MachineView) explainedHeadline {
	var node string
	if m.Known() {
		if facts.IsKind(m, catalog.Exec) && m.Open() {
			return withOversized(v, f, m)
		}
		if !facts.IsKind(m, catalog.Node) || !m.Open() {
			return f
		}
		node = m.Node()
	}
	if all := Shipments(v, node); len(all) > 0 {
		f.Text, f.More = human.Sentence(all[0]), f.Text
	}
	if worst, ok := stuck.On(v, node); ok {
		f.Text, f.More = human.Sentence(worst.Line), f.Text
		if f.Shutdown = worst.Kind == stuck.Shutdown; f.Shutdown {
			f.More = "" // it would repeat the line, or call the node a leader
		}
	}
	return f
}

// withOversized says that an open write will never get its majority, if that is so.
func withOversized(v replay.View, f explainedHeadline, write replay.MachineView) explainedHeadline {
	if batch, ok := facts.OversizedForMajority(v, write.Node()); ok {
		f.Text, f.More = human.Sentence(callName(write)+" is waiting for "+stuck.Oversized(batch)), ""
	}
	return f
}

// withPayload adds the bytes of a message or a disk operation to its finding, if they matter.
func withPayload(v replay.View, f explainedHeadline, m replay.MachineView) explainedHeadline {
	if facts.IsKind(m, catalog.Install) {
		m = cmp.Or(facts.CauseAs(v, m, catalog.ArrivesAs), m)
	}
	if p := m.Payload(); p.Known() && !facts.IsKind(m, catalog.Entry) {
		f.Text = strings.TrimSuffix(f.Text, ".") + " (" + p.WithWire() + ")."
	}
	return f
}
