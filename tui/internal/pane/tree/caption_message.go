package tree

import (
	"slices"
	"strings"

	"raftscope/internal/base/errtext"
	"raftscope/internal/base/human"
	"raftscope/internal/base/reasons"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// lossRemark says what became of a lost message. Its state only says what the sender knows.
func lossRemark(s *pane.Scene, trip facts.Trip) remark {
	long, brief := latency.LossWords(trip)
	if trip.Request.Loss.Cause == reasons.CutLink { // the cut has a line of its own
		brief = catalog.FaultDropped
	}
	return remark{long: s.Shown(errtext.Clip(long, copyWidth)), brief: brief, matters: true, mayBeCut: true}
}

// lostAlike reports whether two messages get no answer, and one remark and one bar are true of both.
func (g *grower) lostAlike(a, b replay.MachineView) bool {
	if !facts.IsMessage(a) || a.Fault() != b.Fault() || !latency.Unanswered(g.v, a) || !latency.Unanswered(g.v, b) {
		return false
	}

	one, other := facts.TripOf(g.v, a), facts.TripOf(g.v, b)
	isSameLoss := one.Request.Loss == other.Request.Loss && one.Answer.Loss == other.Answer.Loss
	return one.IsLike(other) && isSameLoss && (one.IsLost() || a.Reason() == b.Reason())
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
