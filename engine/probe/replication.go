package probe

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// replication is a leader's replication to one peer. Raft does not report how long it waits before
// it retries, so this repeats raft's own counting (replication.go, replicateTo).
type replication struct {
	machine  *sm.Machine
	peer     string
	term     uint64      // the leader's term
	failures uint64      // in a row
	requests int         // without a result yet
	sent     int         // all requests
	refused  *sm.Machine // the first request on this pipeline that the peer refused
	due      sm.Time     // the end of the backoff

	goroutine int64         // that sends its requests; zero before the first one, and in a recording
	readFor   time.Duration // how long it has read the snapshot that it sends next

	// Raft begins a backoff only when it has something to send, or after CommitTimeout.
	idle   bool      // raft waits for something to send
	news   bool      // entries were stored since raft last checked
	paused time.Time // when the last request failed

	removed bool // the peer was removed, and raft has yet to begin its last try

	progress peerProgress
}

// heartbeatPart is the minimum number of heartbeats per HeartbeatTimeout (replication.go,
// heartbeat).
const heartbeatPart = 10

// replicationBegins records that raft starts to replicate to a peer. p.mu is held.
func (p *Probe) replicationBegins(peer string) {
	r := &replication{peer: peer, term: p.term}
	r.machine = p.opt.Buffer.Born(catalog.Replication, catalog.ReplicationSequential, p.outLane(peer), p.opt.Node+">"+peer, termLabel(p.term))
	if c, ok := p.raft.(timeoutReader); ok {
		r.machine.Attr(catalog.AttrHeartbeatEvery, int64(c.ReloadableConfig().HeartbeatTimeout/heartbeatPart))
	}
	p.replications = append(p.replications, r)
	p.beginProgress(r)
}

// replicationTo returns the newest replication to a peer in a term, or nil. Term zero means any.
// p.mu is held.
func (p *Probe) replicationTo(peer string, term uint64) *replication {
	for _, r := range slices.Backward(p.replications) {
		if r.peer == peer && (term == 0 || r.term == term) {
			return r
		}
	}
	return nil
}

// callingReplication returns the replication to a peer that runs on this goroutine, or else the newest one. Raft's log lines
// name no term, and a pipeline that waits for an answer can last into the node's next leadership. p.mu is held.
func (p *Probe) callingReplication(peer string) *replication {
	newest := p.replicationTo(peer, 0)
	for _, r := range p.replications {
		older := r.peer == peer && r.term < newest.term
		if older && r.goroutine != 0 && r.goroutine == p.opt.Runtime.Goroutine() {
			return r
		}
	}
	return newest
}

// replicationSends records a request. Heartbeats do not belong to a replication. p.mu is held.
func (p *Probe) replicationSends(c *Call) {
	if len(p.replications) == 0 || c.kind == catalog.Heartbeat {
		return
	}
	state := catalog.ReplicationSequential
	var term uint64
	switch q := c.request.(type) {
	case *raft.AppendEntriesRequest:
		term = q.Term
	case *raft.InstallSnapshotRequest:
		term, state = q.Term, catalog.ReplicationSnapshot
		if q.LastLogIndex > p.covered.Index { // raft has not loaded it, so it can commit beyond its own log
			p.lostCommitted, p.readsMembers = true, true
		}
	default:
		return
	}
	r := p.replicationTo(c.peer, term)
	if r == nil {
		return // this leadership is over
	}
	c.replication = r
	if r.begin(); r.goroutine == 0 {
		r.goroutine = p.opt.Runtime.Goroutine()
	}
	c.number = r.sent
	if c.pipelined {
		r.news = false
		if r.sent == 1 { // the pipeline began before the recording
			r.move(catalog.ReplicationPipelining)
		}
	} else {
		r.move(state)
	}
}

// begin counts a request, or the read of a snapshot. Raft only notices the end of the replication after it.
func (r *replication) begin() {
	r.requests++
	r.sent++
	r.idle = false
}

// move moves the machine, unless the replication is ending.
func (r *replication) move(to sm.State) {
	if now := r.machine.State(); now != to && now != catalog.ReplicationEnding && !r.twinMoves(to) {
		r.machine.Move(to)
	}
}

// twinMoves reports whether a move must be that of the old replication to a peer that was removed and added again.
func (r *replication) twinMoves(to sm.State) bool {
	now := r.machine.State()
	return r.progress.twinned && now != to && !catalog.Replication.Allowed(now, to)
}

// replicationAnswered records the result of a request. p.mu is held.
func (p *Probe) replicationAnswered(c *Call, resp any, err error) {
	r := c.replication
	c.replication = nil
	if !slices.Contains(p.replications, r) {
		return // a request of an older replication has already shown that it is over
	}
	r.requests--
	var newer, refused, atOnce bool
	if err == nil {
		newer, refused, atOnce = readResponse(c.request, resp)
	}
	if err != nil || newer {
		resp = nil
	}
	r.progress.answered(c, resp, refused)
	switch {
	case c.pipelined:
		if refused && r.refused == nil {
			r.refused = c.current()
		}
	case err != nil:
		r.failures++
		p.replicationPauses(r, false)
	case newer:
		p.replicationStopped(r)
	case refused && !atOnce:
		r.failures++
		p.replicationPauses(r, true)
	default:
		r.failures = 0
		r.rest(p)
	}
}

// rest records that raft waits for something to send, without a backoff. p.mu is held.
func (r *replication) rest(p *Probe) {
	r.checkNews()
	r.move(catalog.ReplicationSequential)
	if r.machine.State() == catalog.ReplicationEnding { // raft checks for that now
		p.replicationStopped(r)
	}
}

// readResponse returns what a response means for replication: the peer has a newer term, it refused
// the request, and raft may retry without a backoff.
func readResponse(req, resp any) (newer, refused, atOnce bool) {
	switch a := resp.(type) {
	case *raft.AppendEntriesResponse:
		return a.Term > req.(*raft.AppendEntriesRequest).Term, !a.Success, a.NoRetryBackoff
	case *raft.InstallSnapshotResponse:
		return a.Term > req.(*raft.InstallSnapshotRequest).Term, !a.Success, false
	}
	return false, false, false
}

// checkNews follows raft's check for new entries.
func (r *replication) checkNews() { r.idle, r.news = !r.news, false }

// replicationPauses begins a backoff. atOnce means that raft has more to send. Otherwise, the
// backoff begins with the next entry, or after one to two CommitTimeouts.
func (p *Probe) replicationPauses(r *replication, atOnce bool) {
	ending := r.machine.State() == catalog.ReplicationEnding
	pause := backoff(r.failures)
	switch {
	case ending && r.removed && !atOnce:
		// The entry that removed the peer may wake raft for one more try before the last one.
		r.removed, r.news = false, true
		p.replicationDue(r, pause)
		return
	case ending && (atOnce || !r.news):
		p.replicationStopped(r) // raft first checks whether it must end
		return
	case ending:
		p.replicationMayStop(r, pause)
		return
	case r.twinMoves(catalog.ReplicationBackoff):
		return
	case !atOnce:
		r.checkNews()
	}
	r.paused = p.opt.Runtime.Now()
	r.machine.Attr(catalog.AttrFailures, int64(r.failures))
	if r.idle {
		pause += 2 * p.opt.CommitTimeout
	}
	if r.machine.State() == catalog.ReplicationBackoff {
		// A peer that was removed and added again still has its old replication, whose requests look the same.
		p.replicationDue(r, pause)
		return
	}
	r.due = p.timeAfter(pause)
	r.machine.MoveDue(catalog.ReplicationBackoff, r.due)
}

// replicationDue records that the next request leaves after a pause.
func (p *Probe) replicationDue(r *replication, pause time.Duration) {
	if r.due = p.timeAfter(pause); r.due != 0 {
		r.machine.Attr(catalog.AttrDue, int64(r.due))
	}
}

// timeAfter returns the time in events after a duration, or zero.
func (p *Probe) timeAfter(d time.Duration) sm.Time {
	if p.opt.Clock == nil {
		return 0
	}
	return p.opt.Clock(p.opt.Runtime.Now().Add(d))
}

// backoff returns how long raft waits before it retries (util.go, backoff; replication.go,
// failureWait and maxFailureScale).
func backoff(failures uint64) time.Duration {
	const scaleMax = 12
	return 10 * time.Millisecond << (max(min(failures, scaleMax), 2) - 2)
}

// replicationsStored records that the leader stored entries, which wakes all replications. p.mu is
// held.
func (p *Probe) replicationsStored() {
	for _, r := range p.replications {
		backsOff := r.machine.State() == catalog.ReplicationBackoff
		switch {
		case !r.idle, backsOff && p.since(r.paused) > 2*p.opt.CommitTimeout: // CommitTimeout has woken raft
			r.news = true
		case backsOff:
			p.replicationDue(r, backoff(r.failures))
		}
		r.idle = false
	}
}

// replicationPipelines records the beginning or the end of a pipeline. p.mu is held.
func (p *Probe) replicationPipelines(peer string, begins bool) {
	r := p.callingReplication(peer)
	if r != nil && !begins {
		r.progress.cutOff, r.progress.unsure = max(r.progress.cutOff, r.sent), true
	}
	switch {
	case r == nil:
	case begins:
		r.refused = nil
		r.move(catalog.ReplicationPipelining)
	case r.machine.State() == catalog.ReplicationEnding && r.news:
		r.removed = false // the pipeline has made the last try
		p.replicationMayStop(r, 0)
	case r.machine.State() == catalog.ReplicationEnding:
		p.replicationStopped(r)
	default:
		r.checkNews()
		r.move(catalog.ReplicationSequential)
	}
}

// ReplicationStuck records that raft's replication to a peer has deadlocked.
func (p *Probe) ReplicationStuck(peer string) {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	r := p.replicationTo(peer, 0)
	if r == nil || p.stopped.Load() || r.machine.State() != catalog.ReplicationPipelining {
		return
	}
	r.machine.LinkFrom(r.refused, catalog.Blocks)
	r.machine.Move(catalog.ReplicationStuck)
}

// replicationsEnd records that this node no longer leads. p.mu is held.
func (p *Probe) replicationsEnd() {
	for _, r := range slices.Clone(p.replications) {
		p.replicationEnds(r)
	}
}

// replicationRemoved records that a peer was removed from the cluster. Raft sends it the missing
// entries one last time, so that it learns about its removal. p.mu is held.
func (p *Probe) replicationRemoved(peer string) {
	if r := p.replicationTo(peer, 0); r != nil {
		r.removed = true
		p.replicationEnds(r)
	}
}

func (p *Probe) replicationEnds(r *replication) {
	r.machine.SetLane(laneNode)
	defer r.machine.SetLane(p.outLane(r.peer))
	switch state := r.machine.State(); {
	case state == catalog.ReplicationEnding:
	case state == catalog.ReplicationBackoff && r.idle && !r.removed && p.since(r.paused) >= p.opt.CommitTimeout:
		r.machine.Move(catalog.ReplicationEnding) // CommitTimeout may have begun the backoff
		p.replicationMayStop(r, backoff(r.failures))
	case state == catalog.ReplicationStuck, r.idle && !r.removed && state != catalog.ReplicationPipelining:
		p.replicationStopped(r)
	case state == catalog.ReplicationBackoff: // raft only checks for the end after the backoff
		r.machine.MoveDue(catalog.ReplicationEnding, r.due)
	default: // it waits for responses
		r.machine.Move(catalog.ReplicationEnding)
	}
}

// replicationStopped records the end of a replication. p.mu is held.
func (p *Probe) replicationStopped(r *replication) {
	if state := r.machine.State(); state != catalog.ReplicationStuck && state != catalog.ReplicationEnding {
		r.machine.Move(catalog.ReplicationEnding)
	}
	r.machine.Move(catalog.ReplicationStopped)
	p.replications = without(p.replications, r)
}

// stopGrace is how long raft needs at most to send another request.
const stopGrace = time.Millisecond

// replicationMayStop handles a select in which raft finds both the end and new entries. It picks
// one at random. If it picks the entries, it sends another request after a pause.
func (p *Probe) replicationMayStop(r *replication, pause time.Duration) {
	r.news = false
	sent := r.sent
	p.opt.Runtime.AfterFunc(pause+stopGrace, func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		if !p.stopped.Load() && r.sent == sent && r.requests == 0 && r.machine.State() == catalog.ReplicationEnding {
			p.replicationStopped(r)
		}
	})
}
