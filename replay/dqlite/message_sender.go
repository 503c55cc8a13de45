package dqlite

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// sentRequest is an AppendEntries request, seen from its sender. It has no machine if only its receiver mentions it.
type sentRequest struct {
	recordedMachine
	from        *node
	term        *uint64 // the sender's tenure
	prev, count uint64
	commit      uint64 // the sender's, or lower
	linked      uint64 // the entries after this index are linked to it
	twins       *equalRequests
	answer      expectedAnswer
	sentIn      gapEpoch
	hasTerm     bool // its machine has the attribute
	ended       bool

	// In a queue.
	epoch   gapEpoch // in which it entered
	doubted bool     // an earlier line may have been about it
}

// expectedAnswer is what the line about a result must say.
type expectedAnswer struct {
	term             uint64 // at least
	rejected         uint64
	lastMin, lastMax uint64
}

// peerChannel is the messages from a node to one peer.
type peerChannel struct {
	peer           uint64
	subject        string
	sent, answered messageQueue
	newest         uint64 // the last entry that was sent
}

// messageQueue is the requests or the answers in flight, the oldest first. A connection keeps their order, but can lose any.
type messageQueue []*sentRequest

// queueMax limits a queue, because a leader never stops sending to a node that is down.
const queueMax = 256

// channelTo returns the channel to a peer, or nil if n is nil or has too many.
func (w *eventWriter) channelTo(n *node, peer uint64) *peerChannel {
	if n == nil {
		return nil
	}
	for _, c := range n.channels {
		if c.peer == peer {
			return c
		}
	}
	if len(n.channels) == replay.NodesMax {
		return nil
	}
	c := &peerChannel{peer: peer, subject: n.place.node + ">" + w.nameOf(n.cluster, peer)}
	n.channels = append(n.channels, c)
	return c
}

func (w *eventWriter) push(q *messageQueue, m *sentRequest) {
	if len(*q) == queueMax {
		w.abandon((*q)[0])
		*q = slices.Delete(*q, 0, 1)
	}
	m.epoch, m.doubted = w.epoch, false
	*q = append(*q, m)
}

// pick returns the message that a line is certainly about, or nil, and how many fit. If several fit, they stay in the queue until
// there was a line for each. Those before the first one that fits can no longer arrive.
func (w *eventWriter) pick(q *messageQueue, fits func(*sentRequest) bool) (only *sentRequest, found int) {
	first := slices.IndexFunc(*q, fits)
	if first < 0 {
		return nil, 0
	}
	m := (*q)[first]
	for _, rival := range (*q)[first+1:] {
		if fits(rival) {
			rival.doubted = true
			w.abandon(rival)
			found++
		}
	}
	w.abandon((*q)[:first]...)
	*q = slices.Delete(*q, 0, first+1) // it has arrived, or a later one has
	if found > 0 || m.doubted || m.epoch != w.epoch {
		w.abandon(m)
		return nil, found + 1
	}
	return m, 1
}

// abandon ends messages whose fate the trace does not show.
func (w *eventWriter) abandon(messages ...*sentRequest) {
	for _, m := range messages {
		if !m.ended {
			m.ended = true
			w.event(&m.recordedMachine, sm.Event{Type: sm.Abandoned, State: m.state})
		}
	}
}

// advance moves a message, unless it has ended.
func (w *eventWriter) advance(m *sentRequest, to sm.State) {
	if !m.ended && m.from.ended {
		w.abandon(m)
	}
	if !m.ended {
		w.enter(&m.recordedMachine, to)
	}
}

func (w *eventWriter) send(n *node, s *raftStep, t *equalRequests) {
	c := w.channelTo(n, s.peer)
	if c == nil {
		return
	}
	n.last, n.hasLast = s.last, true
	m := &sentRequest{from: n, term: w.leaderTerm(n), prev: s.index, count: s.count, commit: n.commit, linked: s.index + s.count, twins: t}
	m.place, m.sentIn, m.hasTerm = n.place, w.epoch, *m.term != 0
	w.derive(&m.recordedMachine, catalog.AppendRPC, c.subject, requestLabel(s))
	if m.hasTerm {
		w.number(&m.recordedMachine, catalog.AttrTerm, *m.term)
	}
	w.number(&m.recordedMachine, catalog.AttrPrevIndex, s.index)
	w.number(&m.recordedMachine, catalog.AttrEntries, s.count)
	// A peer that is down gets all that it lacks with each heartbeat. So entries that are sent again are only linked if they arrive.
	w.linkEntries(m, max(m.prev, c.newest))
	if s.count > 0 {
		c.newest = s.index + s.count
	}
	w.push(&c.sent, m)
}

func requestLabel(s *raftStep) string {
	if s.count == 0 {
		return catalog.LabelHeartbeat
	}
	return catalog.Label{Form: catalog.LabelEntries, Entries: catalog.Range{First: s.index + 1, Last: s.index + s.count}}.String()
}

// carries returns the entry that the sender had at an index when it sent m, or nil. m may be nil.
func (m *sentRequest) carries(index uint64) *entry {
	if m == nil || m.from == nil {
		return nil
	}
	if e := m.from.log.at(index); e != nil && !e.gone && e.tracked.id < m.id && (e.committed || e.epoch == m.sentIn) {
		return e
	}
	return nil
}

// linkEntries links the entries after an index to their message.
func (w *eventWriter) linkEntries(m *sentRequest, after uint64) {
	g := &m.from.log
	for i := max(after+1, g.first); i <= m.linked && i < g.end(); i++ {
		if e := m.carries(i); e != nil {
			w.infer(e.tracked, &m.recordedMachine, catalog.InferSentBy)
		}
	}
	m.linked = min(m.linked, after)
}

// deliver returns the message that has arrived, or nil if that is not certain.
func (w *eventWriter) deliver(c *peerChannel, s *raftStep) *sentRequest {
	if c == nil {
		return nil
	}
	m, found := w.pick(&c.sent, func(m *sentRequest) bool {
		return m.prev == s.index && m.count == s.count && m.commit <= s.commit && (*m.term == 0 || *m.term == s.term)
	})
	if m != nil && !m.twins.complete() {
		w.abandon(m)
		m = nil
	}
	if m == nil {
		w.counts.Ambiguous += min(found, 1)
		return nil
	}
	w.counts.Linked++
	w.arrive(m, s.term)
	w.number(&m.recordedMachine, catalog.AttrPrevTerm, s.logTerm)
	w.number(&m.recordedMachine, catalog.AttrCommit, s.commit)
	m.from.log.learn(m.carries(m.prev), s.logTerm)
	w.raiseCommit(m.from, s.commit)
	w.advance(m, catalog.AppendRPCDelivered)
	return m
}

// arrive writes what is known once a message has reached its receiver.
func (w *eventWriter) arrive(m *sentRequest, term uint64) {
	w.confirmLeaderTerm(m.from, m.term, term)
	if !m.hasTerm {
		w.number(&m.recordedMachine, catalog.AttrTerm, term)
	}
	w.linkEntries(m, m.prev)
}

// result ends the message that an answer belongs to.
func (w *eventWriter) result(n *node, s *raftStep) {
	n.arrived = nil
	c := w.channelTo(n, s.peer)
	if c == nil {
		return
	}
	m, found := w.pick(&c.answered, func(m *sentRequest) bool {
		a := m.answer
		return s.term >= a.term && s.rejected == a.rejected && a.lastMin <= s.last && s.last <= a.lastMax
	})
	if m != nil {
		w.advance(m, catalog.AppendRPCAnswered)
	} else if peer := n.cluster.node(s.peer); found == 0 && (peer == nil || peer.ended) {
		m = w.answeredUnseen(c, s)
	}
	if m == nil || m.ended {
		return
	}
	to := catalog.AppendRPCDone
	if newer := *m.term != 0 && s.term > *m.term; newer || s.rejected != 0 {
		why := catalog.Refusal{Cause: catalog.RefuseLog, Term: s.term, Last: s.last}
		if newer {
			why.Cause = catalog.RefuseNewerTerm
		}
		w.text(&m.recordedMachine, catalog.AttrReason, why.String())
		to = catalog.AppendRPCRejected
	}
	w.advance(m, to)
	m.ended = true
}

// answeredUnseen returns the message that a peer without a trace has answered, or nil.
func (w *eventWriter) answeredUnseen(c *peerChannel, s *raftStep) *sentRequest {
	m, _ := w.pick(&c.sent, func(m *sentRequest) bool {
		if s.rejected != 0 {
			return s.rejected == m.prev && s.term >= *m.term
		}
		return s.last == m.prev+m.count && (*m.term == 0 || *m.term == s.term)
	})
	if m != nil && s.rejected == 0 && m.prev > 0 { // the rejection of index 0 looks like a success
		w.arrive(m, s.term)
	}
	return m
}
