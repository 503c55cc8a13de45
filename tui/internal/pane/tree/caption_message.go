package tree

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// lossRemark says what became of a lost message. Its state only says what the sender knows.
func lossRemark(s *pane.Scene, trip facts.RoundTrip) captionRemark {
	long, brief := latency.LossWords(s.View, trip)
	if trip.Request.Loss.Cause == replay.CutLink { // the cut has a line of its own
		brief = catalog.FaultDropped
	}
	return captionRemark{long: s.Shown(human.ClipError(long, copyWidth)), brief: brief, matters: true, mayBeCut: true}
}

// isStoredUnheard reports whether a follower has stored the entries of a request, and the sender will never hear of that.
func isStoredUnheard(v replay.View, m replay.MachineView) bool {
	if !facts.IsKind(m, catalog.AppendRPC) || !wasCutShort(v, m) && !facts.TripOf(v, m).Answer.Fate.IsLost() {
		return false
	}

	handler := facts.EffectAs(v, m, catalog.ArrivesAs)
	isDone := facts.IsIn(handler, catalog.Done)
	return isDone && handler.Number(catalog.AttrNewEntries) > 0
}

// countsAsDelivered reports whether a lesson shows a request by its success at the receiver, although its sender went down.
func countsAsDelivered(v replay.View, m replay.MachineView) bool {
	return facts.InLesson(v) && wasCutShort(v, m) && isStoredUnheard(v, m)
}

// storedRemark names the receiver's result first, because the state of such a request looks like a loss.
func storedRemark(s *pane.Scene, m replay.MachineView, why string) captionRemark {
	const stored = "stored"
	reason := reasonRemark(s, m, why)
	is := captionRemark{long: stored + ", " + reason.long, brief: stored, matters: true, mayBeCut: true}
	if !wasCutShort(s.View, m) { // no other row says what became of the response
		is.brief += ", " + reason.brief
	}
	return is
}

// lostAlike reports whether two messages get no answer, and one remark and one bar are true of both.
func (g *rowBuilder) lostAlike(a, b replay.MachineView) bool {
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
