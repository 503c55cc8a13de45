package replay

import (
	"slices"

	"raftscope/internal/base/bounds"
	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// PeerProgress is what a leader knows of a peer's log. hashicorp/raft does not expose it, so it is
// derived from the messages between the two by the rules in raft's replication.go. If a changed raft
// has other indexes, the events have those.
type PeerProgress struct {
	// Next is the index of the next entry that the leader sends.
	Next uint64
	// Match is the highest index up to which the peer is known to have the leader's entries. 0:
	// unknown.
	Match uint64
	// Contact is when the peer last answered in this term, even with a rejection. 0: never.
	// Heartbeats that the events leave out do not count, so the real contact can be later.
	Contact sm.Time
	// Requests are the AppendEntries and InstallSnapshot requests in flight, the oldest first.
	Requests []*Machine
}

// peerReplication is what a node sent to one peer in one life.
type peerReplication struct {
	peer     string
	requests appendList[*Machine] // append-rpc and install-rpc, in order of birth
	answers  appendList[valueStep[peerAnswer]]
	recorded appendList[valueStep[*Machine]] // the machine of kind replication that has raft's own indexes, if they differ from the derived ones
}

// peerAnswer is the state after an answer: its term, the match index and the time.
type peerAnswer struct {
	term, match uint64
	at          sm.Time
	event       uint32
	matched     uint32 // the last event that confirmed entries
}

// sentTo returns the replication to a peer, or nil. The life may be nil.
func (l *nodeLife) sentTo(peer string) *peerReplication {
	if l == nil {
		return nil
	}
	for _, to := range items(&l.replications) {
		if to.peer == peer {
			return to
		}
	}
	return nil
}

// replicationTo returns the replication that a message belongs to, nil if its receiver is unknown.
// Only for the writer.
func (t *Timeline) replicationTo(m *Machine) *peerReplication {
	_, peer, _ := m.Ends()
	if p := m.life.sentTo(peer); p != nil {
		return p
	}
	if peer == "" || t.node(peer) == nil && t.Join().Server(peer).Node == "" {
		return nil
	}
	p := &peerReplication{peer: peer}
	push(&m.life.replications, p)
	return p
}

// recordAnswer records the answer to an AppendEntries, an InstallSnapshot or a heartbeat.
func (t *Timeline) recordAnswer(m *Machine, state string, at uint32) {
	p := t.replicationTo(m)
	if p == nil || state != catalog.Done && state != catalog.Rejected {
		return
	}
	q := MachineView{m, at + 1}.request()
	last := lastValue(&p.answers)
	if q.term < last.term && q.term != (lifeView{m.life, at}).term() { // a late answer to an earlier leadership
		return
	}
	now := peerAnswer{q.term, 0, t.rows.at(at).at, at, last.matched}
	if last.term == q.term {
		now.match = last.match
	}
	switch {
	case state != catalog.Done:
	case q.entries > 0:
		now.match, now.matched = max(now.match, q.prev+q.entries), at
	case q.snapshot > 0:
		now.match, now.matched = max(now.match, q.snapshot), at
	}
	set(&p.answers, at, now)
}

// recordIndexes notes that the machine of a replication has raft's own next and match index.
func (t *Timeline) recordIndexes(m *Machine, at uint32) {
	if p := t.replicationTo(m); p != nil {
		set(&p.recorded, at, m)
	}
}

// replicationRequest is the content of an AppendEntries or InstallSnapshot request.
type replicationRequest struct {
	term, prev, entries uint64
	snapshot            uint64 // index of the last entry in the snapshot
	pipelined           bool
}

func (m MachineView) request() (q replicationRequest) {
	for _, event := range m.events() {
		w := m.row(event)
		if w.typ != sm.Attributed || w.bits&rowIsText != 0 {
			continue
		}
		n := uint64(max(w.aux, 0))
		switch m.t().strings.get(w.key) {
		case "term":
			q.term = n
		case "prev-index":
			q.prev = n
		case "entries":
			q.entries = n
		case "last-index":
			q.snapshot = n
		case "pipelined":
			q.pipelined = n != 0
		}
	}
	return q
}

const (
	// requestsBack is how many of the newest requests to a peer are examined. That is more than a pipeline
	// of raft has in flight.
	requestsBack = bounds.InFlightMax + 30
	// closedBack is after how many finished requests in a row the search ends. Requests can
	// overtake each other, but not by so many.
	closedBack = 8
)

// Progress returns what a leader knows of a peer's log. It is zero if the node does not lead.
func (v View) Progress(leader, peer string) (p PeerProgress) {
	l := v.life(leader)
	if !l.leads() {
		return p
	}
	var since uint32 // nothing before this event counts
	p.Next, since = v.firstNext(l, peer)
	if to := l.sentTo(peer); to != nil {
		v.progress(&p, to, l.termOfReplication(since), since)
		if p.Match > 0 && l.promotedSince(peer, stepAt(&to.answers, v.n).matched) {
			p.Match = 0 // raft starts each new voter there (commitment.go, setConfiguration)
		}
		if m := v.Of(stepAt(&to.recorded, v.n)); m.isOpen() && m.State() != catalog.ReplicationEnding {
			p.Match = m.Number(catalog.AttrLastIndex)
			if !l.isCorrupted() || !v.pipelineDiffers(m, p) {
				p.Next = m.Number(catalog.AttrIndex)
			}
		}
	}
	if v.t.Traced() { // dqlite has other rules for it
		p.Next = 0
	}
	return p
}

// promotedSince reports whether the node has given a peer its vote after an event.
func (l lifeView) promotedSince(peer string, event uint32) bool {
	if now := l.membersNow(); now == nil || now.Of(peer) != Voter {
		return false
	}
	for _, s := range slices.Backward(items(&l.members.newest)) {
		if s.event < l.n && s.value.Of(peer) != Voter {
			return true
		}
		if s.event < event {
			break
		}
	}
	return false
}

func (v View) progress(p *PeerProgress, to *peerReplication, term uint64, since uint32) {
	if newest := stepAt(&to.answers, v.n); newest.term == term && newest.event >= since {
		p.Contact, p.Match = newest.at, newest.match
		p.Next = max(p.Next, p.Match+1)
	}
	sure := false // whether Next is final
	onPipeline := true
	all := bornBefore(items(&to.requests), v.n)
	closed := 0
	for i := len(all) - 1; i >= max(0, len(all)-requestsBack) && (closed < closedBack || !sure); i-- {
		m := MachineView{all[i], v.n}
		q := m.request()
		if all[i].born < since {
			break
		}
		if q.term != term { // the replication of an earlier leadership can still send
			continue
		}
		if m.Open() {
			p.Requests = append(p.Requests, m.Machine)
			closed = 0
		} else {
			closed++
		}
		if !sure {
			p.Next, sure = m.next(q, *p)
		}

		// Raft reads no answer of a pipeline after one without success (pipelineDecode). It then repeats the entries
		// without a pipeline, so all pipelined requests since are on the same one.
		onPipeline = onPipeline && q.pipelined
		if endsReading := onPipeline && q.entries > 0 && m.Failed(); endsReading {
			p.Match = min(p.Match, max(q.prev, to.matchAtEndOf(m)))
		}
	}
	slices.Reverse(p.Requests)
}

// matchAtEndOf returns the match index when a request ended.
func (r *peerReplication) matchAtEndOf(m MachineView) uint64 {
	ended, _, _ := m.Entered(m.State())
	then := stepAt(&r.answers, uint32(ended))
	if then.term != m.request().term {
		return 0
	}
	return then.match
}

// next returns the next index after a request. It returns false if an older request decides.
func (m MachineView) next(q replicationRequest, p PeerProgress) (next uint64, ok bool) {
	open := m.Open()
	switch state := m.StateName(); {
	case m.model() == catalog.InstallRPC && state == catalog.Done:
		return q.snapshot + 1, true
	case m.model() == catalog.InstallRPC: // raft continues from the same index
		return p.Next, false
	case q.pipelined && open, state == catalog.Done && q.entries > 0:
		return q.prev + q.entries + 1, true
	case q.pipelined && state != catalog.Done: // the pipeline ended, and raft repeats the request
		return p.Next, false
	case state == catalog.Rejected:
		if r := catalog.ParseRefusal(m.Text(catalog.AttrReason)); r.Cause == catalog.RefuseLog {
			return max(min(q.prev, r.Last+1), 1), true
		}
	}
	return q.prev + 1, true
}

// firstNext returns the first index that a leader sends to a peer, and the event since when
// requests count. Raft begins after its own last entry when it becomes leader, or after the
// configuration that adds the peer.
func (v View) firstNext(l lifeView, peer string) (next uint64, since uint32) {
	m := l.machine()
	leader, _ := m.group.kind.State(catalog.Leader)
	event, _, ok := m.Entered(leader)
	if !ok {
		return 0, 0
	}
	if index, at, ok := l.configThatAdded(peer, uint32(event)); ok {
		return index + 1, at
	}
	_, last := v.t.At(event).RaftEnd(l.node.name)
	return last + 1, uint32(event)
}

// ReplicationWait says that a leader sends no entries to a peer at the moment.
type ReplicationWait struct {
	Replication *Machine
	Leader      string
	Stuck       bool    // it never will, as long as it leads
	Due         sm.Time // when it retries at the latest, 0 if Stuck, and on real servers
	Failures    uint64  // in a row
}

// waitMin is the shortest wait that is worth a message.
const waitMin = second

const second = sm.Time(1e9)

// Waits returns why a node gets no entries from its leader. It returns false if the node does get
// them, or will within a second.
func (v View) Waits(peer string) (w ReplicationWait, ok bool) {
	if w, ok = v.Paused(peer); !ok || !w.Stuck && w.Due-v.Now() < waitMin {
		return ReplicationWait{}, false
	}
	return w, true
}

// Paused is like Waits, but also reports a backoff that is short, or whose end is not known.
func (v View) Paused(peer string) (w ReplicationWait, ok bool) {
	for _, m := range v.Unfinished(catalog.Replication) {
		leader, to, _ := m.Ends()
		if to != peer || !v.Node(leader).Up {
			continue
		}
		// The newest leader counts. An older one may not have noticed that it was replaced.
		switch m.StateName() {
		case catalog.Stuck:
			w = ReplicationWait{Replication: m.Machine, Leader: leader, Stuck: true}
		case catalog.Backoff:
			w = ReplicationWait{Replication: m.Machine, Leader: leader, Due: m.continuesAt(), Failures: m.Number(catalog.AttrFailures)}
		default:
			w = ReplicationWait{}
		}
	}
	return w, w.Replication != nil
}

// Short returns how long the leader waits: "for another 7.7 s" or "(stuck)".
func (w ReplicationWait) Short(now sm.Time) string {
	if w.Stuck {
		return "(stuck)"
	}
	return "for another " + human.Roughly(w.Due-now)
}

// Restoring returns the restore of the snapshot with which a node starts, as long as it runs. Until
// then, requests to the node have to wait.
func (v View) Restoring(node string) MachineView {
	m := v.Newest(catalog.Restore, node)
	if n := v.Node(node); !m.isOpen() || !n.Up || m.Life() != n.Life || m.Text(catalog.AttrWhy) != catalog.WhyStart {
		return MachineView{}
	}
	return m
}

// waitNote returns a remark for a node whose leader sends it no entries, else "".
func (v View) waitNote(node string) string {
	w, ok := v.Waits(node)
	if !ok || v.Node(node).Role == catalog.Leader { // a leader waits for nobody's entries
		return ""
	}
	return ", no entries from " + w.Leader + " " + w.Short(v.Now())
}

// CatchUp is the time in which a real server fetches committed entries that it has missed.
type CatchUp struct {
	First, Last *Machine // the requests that it accepted: of kind append-follower or install
	Start       *Machine // the node machine, if the server lacked the entries when it restarted; or else nil
	From        uint64   // the first entry that it lacked
	Has         uint64   // the last entry that it has got
	Commit      uint64   // the leader's commit index in the last request; 0 if that was a snapshot
}

// Done reports whether the server has all that the leader had committed when it sent the last request.
func (c CatchUp) Done() bool { return c.Commit > 0 && c.Has >= c.Commit }

// Took returns the time from the arrival of the first request to the answer to the last one.
func (c CatchUp) Took() sm.Time { return c.Last.Now().until() - c.First.Born() }

// SinceStart returns the time from the server's start to the answer to the last request. It is 0 if Start is nil.
func (c CatchUp) SinceStart() sm.Time {
	if c.Start == nil {
		return 0
	}
	return c.Last.Now().until() - c.Start.Born()
}

// farBehind is how many committed entries a running server must lack for a CatchUp. Under load, a follower that is not needed for
// the majority always lacks a few. After a start, one entry is enough.
const farBehind = 1024

// noteCatchUp follows a request that a real server has accepted. It reports whether that ends a CatchUp.
func (t *Timeline) noteCatchUp(m *Machine, event uint32) bool {
	l, w := m.life, MachineView{m, event + 1}
	q := w.request()
	if q.entries == 0 && q.snapshot == 0 {
		return false
	}
	has, commit := max(q.prev+q.entries, q.snapshot), w.Number(catalog.AttrCommit)
	node := lifeView{l, event}.machine()
	first := !l.accepted && node.Known() && !node.Resumed()
	restarted := first && commit > q.prev
	l.accepted = true
	c := lastValue(&l.catchUps)
	if c.First == nil || c.Done() {
		if !restarted && q.snapshot == 0 && commit < has+farBehind {
			return false
		}
		c = CatchUp{First: m, From: lifeView{l, m.born}.lastCoveredIndex() + 1}
		if q.snapshot == 0 {
			c.From = q.prev + 1
		}
		if first && hasOnlyFollowed(node) && node.Life() > 1 {
			c.Start = node.Machine
		}
	}
	c.Last, c.Has, c.Commit = m, has, commit
	set(&l.catchUps, event, c)
	return c.Done()
}

// hasOnlyFollowed reports whether a node has not led since its start. A leader accepts no entries, although it lacks none.
func hasOnlyFollowed(node MachineView) bool {
	_, _, hasLed := node.Entered(catalog.NodeLeader)
	return !hasLed
}

// CatchUp returns the newest catch-up of a real server since its start, or since a gap in its recording. ok is false if there
// was none.
func (v View) CatchUp(node string) (c CatchUp, ok bool) {
	if l := v.life(node); l.nodeLife != nil {
		c = stepAt(&l.catchUps, v.n)
	}
	return c, c.First != nil
}
