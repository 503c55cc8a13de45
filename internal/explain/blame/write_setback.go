package blame

import (
	"slices"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// BlamedSetback is a setback of one node's copy, with the faults behind it.
type BlamedSetback struct {
	Node   string
	Kind   facts.SetbackKind
	Causes Causes
}

// stopsAt returns some setbacks of the entry, if faults explain them.
func (q *causeCollector) stopsAt(v replay.View, matters func(*facts.EntryCopy, facts.SetbackKind) bool) (all []BlamedSetback) {
	copies := q.accountAt(v)
	for i := range copies {
		c := &copies[i]
		for _, s := range c.Setbacks {
			if !matters(c, s.Kind) {
				continue
			}

			// A second fault can take over from the one that began a series.
			for _, evidence := range slices.Compact([]facts.SetbackEvidence{s.First, s.Last}) {
				if found := faultsBehindSetback(v, c.Node, s.Kind, evidence, q.beforeRetry()+v.Now()-q.entry.Born()); len(found) > 0 {
					all = append(all, BlamedSetback{c.Node, s.Kind, found})
				}
			}
		}
	}
	return all
}

// faultsBehindSetback returns the faults behind one setback of a node, in a write that has taken some time.
func faultsBehindSetback(v replay.View, node string, kind facts.SetbackKind, e facts.SetbackEvidence, took sm.Time) Causes {
	// A delay matters if it is a good part of the write's time, or if the operation is still not done.
	slowing := func(op replay.MachineView) Causes {
		isRunning := facts.IsOpen(op) && !facts.IsIn(op, catalog.Applied)
		if isRunning || op.Known() && op.Failed() {
			return Operation(v, op)
		}
		return faultsOf(v, op, max(took, noticeable))
	}

	began := v.Timeline().At(e.Event + 1)
	sender := e.Op.Node()
	switch kind {
	case facts.NotSent:
		soon := began.Now() + sm.Time(time.Millisecond)
		w := peerWait{View: facts.ViewAt(v, soon), node: sender, messages: entries, since: began.Now(), took: max(took, noticeable)}
		return Join(w.obstacles(node), wrongLogEnds(v, sender, node))
	case facts.AnswerLost:
		if facts.IsOpen(began.Newest(catalog.Node, node)) && began.IsCut(node, sender) { // it has answered, even if it is shutting down
			return cuts(began, sender, node)
		}
		return lostMessage(v, e, node)
	case facts.Undelivered:
		return lostMessage(v, e, node)
	case facts.Unhandled:
		if found := slowing(v.Of(facts.MainBlockerOf(began, node).Root.Machine)); len(found) > 0 {
			return found
		}
		return lostMessage(v, e, node)
	case facts.Refused:
		handler := facts.EffectAs(v, e.Op, catalog.ArrivesAs)
		return Join(Failure(v, facts.FailedDisk(v, handler)), refusal(began, sender, handler))
	case facts.CrashedWriting, facts.FailedRemoval:
		if e.Op.Abandoned() {
			return endOf(v, lifeOf(v, e.Op))
		}
		return Failure(v, e.Op)
	case facts.DiskError, facts.FailedApply, facts.WrongApply:
		return Failure(v, e.Op)
	}
	return slowing(e.Op)
}

// lostMessage returns why a request to a peer, or its answer, has not arrived.
func lostMessage(v replay.View, e facts.SetbackEvidence, peer string) Causes {
	sender := e.Op.Node()
	began := v.Timeline().At(e.Event + 1)
	if found := Join(Operation(v, e.Op), absence(began, sender, peer)); len(found) > 0 {
		return found
	}

	// The peer has gone while the message was on its way, or an earlier fault has broken the connection.
	ended := v
	if !e.Op.Open() {
		ended = v.Timeline().At(facts.LastEvent(e.Op) + 1)
	}
	w := peerWait{View: ended, node: sender, messages: entries, since: began.Now(), took: max(ended.Now()-began.Now(), noticeable)}
	if life := v.Of(began.Newest(catalog.Node, peer).Machine); life.Known() && !life.Open() && life.Since() <= ended.Now() {
		return endOf(v, life)
	}
	if found := resetBy(v, e.Op, peer); len(found) > 0 {
		return found
	}
	return w.obstacles(peer)
}

// lifeOf returns the life of a node in which an operation began.
func lifeOf(v replay.View, op replay.MachineView) replay.MachineView {
	return v.Of(facts.ViewBefore(v, op).Newest(catalog.Node, op.Node()).Machine)
}

// refusal returns the faults that have made a node reject a request. The view ends with that.
func refusal(v replay.View, sender string, handler replay.MachineView) Causes {
	node := handler.Node()
	if v.Node(node).Term > handler.Number(catalog.AttrTerm) {
		return Join(variables(v, node, raftvar.CurrentTerm), variables(v, sender, raftvar.CurrentTerm))
	}

	all := Join(wrongLogEnds(v, sender, node), variables(v, node, raftvar.LastLogIndex, raftvar.LastLogTerm))
	if _, unreadable := v.BadDisk(node); unreadable != "" {
		all = Join(all, badDisk(v, node, grammar.DiskUnreadable))
	}
	return all
}
