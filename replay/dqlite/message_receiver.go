package dqlite

import (
	"math"
	"slices"

	"raftscope/sm/catalog"
)

// receivedRequest is an AppendEntries request, seen from its receiver.
type receivedRequest struct {
	*raftStep
	message  *sentRequest
	channel  *peerChannel     // nil if the sender has no trace
	handler  *recordedMachine // its append-follower
	stores   catalog.Range    // the new entries
	removes  catalog.Range
	answered bool // its answer is in the channel
}

func (w *eventWriter) receive(n *node, s *raftStep) {
	q := &receivedRequest{raftStep: s, channel: w.channelTo(n.cluster.node(s.peer), n.id)}
	if q.message = w.deliver(q.channel, s); q.message == nil {
		q.message = &sentRequest{ended: true} // its answer must not count for another one
	}
	if n.arrived != nil {
		w.abandon(n.arrived.message)
	}
	n.arrived, n.handling = q, nil
}

// turnAway handles a request that gets no append-follower.
func (w *eventWriter) turnAway(n *node, s *raftStep) {
	q := n.arrived
	n.arrived = nil
	switch {
	case q == nil:
	case s.verb == rejectsTerm:
		w.expect(q, expectedAnswer{term: q.term + 1, rejected: q.index, lastMax: math.MaxUint64})
		w.advance(q.message, catalog.AppendRPCAnswered)
	default:
		w.abandon(q.message)
	}
}

// beginRequest ties an append-follower that was just born to the request that arrived before it.
func (w *eventWriter) beginRequest(n *node, m *traceMachine) {
	q := n.arrived
	if q == nil || q.term < n.term || n.ended {
		w.epoch++
		return
	}
	n.arrived, n.handling, n.batch, m.request, q.handler = nil, q, entryBatch{}, q, &m.recordedMachine
	from := w.nameOf(n.cluster, q.peer)
	born := w.birthOf(q.handler)
	born.Key, born.Text = from+">"+n.place.node, requestLabel(q.raftStep)
	w.number(q.handler, catalog.AttrTerm, q.term)
	w.number(q.handler, catalog.AttrPrevIndex, q.index)
	w.number(q.handler, catalog.AttrPrevTerm, q.logTerm)
	w.number(q.handler, catalog.AttrEntries, q.count)
	w.number(q.handler, catalog.AttrCommit, q.commit)
	if q.message.id != 0 {
		w.infer(&q.message.recordedMachine, q.handler, catalog.InferArrivesAs)
	}
	w.raiseTerm(n, q.term)
	w.become(n, catalog.NodeFollower, from)
}

// handle takes a step in the handling of a request.
func (w *eventWriter) handle(n *node, s *raftStep) {
	q := n.handling
	if q == nil {
		return
	}
	switch s.verb {
	case rejectsMissing, rejectsMismatch:
		w.text(q.handler, catalog.AttrReason, w.rejection(n, q, s.verb).String())
		w.expect(q, expectedAnswer{term: q.term, rejected: q.index, lastMax: math.MaxUint64})
	case truncates:
		if n.hasLast {
			q.removes = catalog.Range{First: s.index, Last: n.last}
		}
	case staysSilent:
		w.abandon(q.message)
		if c := q.channel; c != nil {
			c.answered = slices.DeleteFunc(c.answered, func(m *sentRequest) bool { return m == q.message })
		}
	case transmits:
		if q.answered {
			w.advance(q.message, catalog.AppendRPCAnswered)
		}
	}
}

func (w *eventWriter) rejection(n *node, q *receivedRequest, v stepVerb) catalog.Rejection {
	switch e := w.entryAt(n, q.index); {
	case v == rejectsMissing && n.hasLast && n.last < q.index:
		return catalog.Rejection{Cause: catalog.RejectLogEnds, Index: q.index, Last: n.last}
	case v == rejectsMissing:
		return catalog.Rejection{Text: catalog.DqlitePrevMissing}
	case e != nil && *e.term != 0:
		return catalog.Rejection{Cause: catalog.RejectPrevDiffers, Index: q.index, Term: *e.term, Asked: q.logTerm}
	}
	return catalog.Rejection{Text: catalog.DqlitePrevDiffers}
}

// accept handles a request that matches the log. fresh counts its new entries.
func (w *eventWriter) accept(n *node, q *receivedRequest, fresh uint64) {
	if fresh > q.count {
		return
	}
	n.log.learn(w.entryAt(n, q.index), q.logTerm)
	end := q.index + q.count
	if fresh == 0 { // the answer says how much of the log is on disk
		a := expectedAnswer{term: q.term, lastMin: end, lastMax: max(end, n.last)}
		if n.storing != nil {
			a.lastMin, a.lastMax = n.stored, n.stored
		}
		w.expect(q, a)
		return
	}
	if n.storing == nil || n.stored > end-fresh {
		n.stored = end - fresh
	}
	q.stores = catalog.Range{First: end - fresh + 1, Last: end}
	n.storing, n.batch = q, entryBatch{next: q.stores.First, left: fresh, message: q.message}
	if q.logTerm == q.term || q.term == 1 {
		n.batch.term = &q.term
	}
}

// relateRequest handles a link from a request to an entry or a disk operation.
func (w *eventWriter) relateRequest(n *node, q *receivedRequest, m *traceMachine) {
	switch {
	case m.writes():
		m.request, n.batch = q, entryBatch{}
		w.extendSubject(m, q.stores)
	case !m.is(catalog.DqliteEntry):
		w.extendSubject(m, q.removes)
	case m.id > q.handler.id, n.batch.left == 0:
	case m.entry != nil && m.entry.index == n.batch.next: // a truncated entry comes back
		w.appendEntry(n, m.entry)
	default:
		n.gaplessState = gaplessState{}
	}
}

// stored handles the end of a request's disk write. The node answers before its append-follower is done.
func (w *eventWriter) stored(n *node, q *receivedRequest, failed bool) {
	n.handling = q
	if n.storing == q {
		n.storing = nil
	}
	if failed {
		w.expect(q, expectedAnswer{term: q.term, rejected: q.index + 1, lastMax: math.MaxUint64})
	} else {
		n.stored = q.index + q.count
		w.expect(q, expectedAnswer{term: q.term, lastMin: n.stored, lastMax: n.stored})
	}
}

func (w *eventWriter) endRequest(n *node, q *receivedRequest) {
	if n.handling = nil; n.storing == q {
		n.storing = nil
	}
	if !q.answered || n.ended {
		w.abandon(q.message)
		w.expect(q, expectedAnswer{term: q.term, lastMax: q.index + q.count})
		return
	}
	w.advance(q.message, catalog.AppendRPCAnswered)
	// Entries from before the trace have no machines that could show the commit index.
	if index := min(q.commit, q.index); q.message.answer.rejected == 0 && n.storing == nil && n.life.start == nil && n.log.at(index) == nil {
		w.raiseCommit(n, index)
	}
}

// expect says which answer the sender of a request will get.
func (w *eventWriter) expect(q *receivedRequest, a expectedAnswer) {
	if q.answered {
		return
	}
	q.answered, q.message.answer = true, a
	if q.channel != nil {
		w.push(&q.channel.answered, q.message)
	}
}
