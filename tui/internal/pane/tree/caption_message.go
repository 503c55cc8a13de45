package tree

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/tui/internal/pane"
)

// lostAlike reports whether two messages get no answer, for the same reason.
func (g *grower) lostAlike(a, b replay.MachineView) bool {
	isLost := func(m replay.MachineView) bool { return facts.IsMessage(m) && latency.Unanswered(g.v, m) }
	haveOneBar := isLost(a) && isLost(b) && facts.TripOf(g.v, a).IsLike(facts.TripOf(g.v, b))
	return haveOneBar && a.Fault() == b.Fault() && (a.Open() || b.Open() || a.Reason() == b.Reason())
}

// peersNamed is how many receivers a line names. It counts more than that.
const peersNamed = 3

// sharedName names messages that only differ in their receivers: "AppendEntries to n1, n3".
func (t *Tree) sharedName(s *pane.Scene, messages []replay.MachineView) string {
	var peers []string
	for _, m := range messages {
		_, to, _ := m.Ends()
		peers = append(peers, s.Shown(to))
	}
	name := strings.TrimSuffix(t.labels.of(s, messages[0]).What, peers[0])

	if len(peers) > peersNamed {
		return name + human.Count(len(peers), "node")
	}
	slices.Sort(peers)
	return name + strings.Join(peers, ", ")
}
