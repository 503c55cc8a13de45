package join

import (
	"context"
	"fmt"
	"slices"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/replay/frames"
)

// lifeSurvey is what the first pass over its records says about a life.
type lifeSurvey struct {
	peers     map[*knownServer]*peerTraffic
	members   map[*knownServer]bool // of all its configurations
	requests  pendingRequests
	terms     termHistory
	evidence  clusterEvidence
	stretches int
	shutDown  bool
	shared    calls.Clock   // zero unless it has named its clock
	panicLine string        // where its test has panicked
	active    time.Duration // of its last call that an idle server does not make
}

// peerTraffic is what a life has exchanged with another server.
type peerTraffic struct {
	sent, received anchorFlow
	contacts       contactHistory
	noted          time.Duration // the start of the last contact that Run.noteStrangers has seen
}

// peerSize is about the memory of a new peer, in bytes.
const peerSize = 2500

// pendingRequests are the requests of a life that wait for their answers.
type pendingRequests map[calls.Op]surveyedRequest

// surveyedRequest is a Send or a Receive.
type surveyedRequest struct {
	calls.Request
	peer *knownServer // nil if there are too many servers
	sent bool
	roundTrip
}

// note takes the next record of a life. If that is a Send, a Receive or their Answer, it returns the request.
func (rs pendingRequests) note(record calls.Record, peers *peerCache) (req surveyedRequest, ok bool) {
	var op calls.Op
	switch c := record.Call.(type) {
	case calls.Send:
		op, req = c.Op, surveyedRequest{Request: c.Request, peer: peers.find(c.To), sent: true}
	case calls.Receive:
		op, req = c.Op, surveyedRequest{Request: c.Request, peer: peers.find(c.From)}
	case calls.Answer:
		req, ok = rs[c.Op]
		delete(rs, c.Op)
		req.to = record.At
		return req, ok
	default:
		return req, false
	}
	if req.from = record.At; req.peer != nil && len(rs) < operationsMax {
		rs[op] = req
	}
	return req, req.peer != nil
}

// isRoutine reports whether an idle server makes a call too. Ask before note has taken it.
func (rs pendingRequests) isRoutine(call calls.Call) bool {
	switch c := call.(type) {
	case calls.Send:
		return isIdle(c.Request)
	case calls.Receive:
		return isIdle(c.Request)
	case calls.Take:
		return isIdle(rs[c.Op].Request)
	case calls.Answer:
		return isIdle(rs[c.Op].Request) && c.Err == ""
	}
	return false
}

// surveyAll reads the batches that the scans have found, and forgets lives without an intact one.
func (r *Run) surveyAll(ctx context.Context) error {
	for _, l := range r.lives {
		for _, e := range l.takeFound() {
			if err := ctx.Err(); err != nil {
				return err
			}
			if err := r.surveyBatch(l, e); err != nil {
				return err
			}
		}
	}
	r.forget(func(l *serverLife) bool { return len(l.batches) == 0 })
	return nil
}

// forget removes lives from the run.
func (r *Run) forget(gone func(*serverLife) bool) {
	r.lives = slices.DeleteFunc(r.lives, func(l *serverLife) bool {
		if l.listed = !gone(l); l.listed {
			return false
		}
		isThis := func(other *serverLife) bool { return other == l }
		if l.server.lives = slices.DeleteFunc(l.server.lives, isThis); l.group != nil {
			l.group.lives = slices.DeleteFunc(l.group.lives, isThis)
		}
		return true
	})
}

func (r *Run) surveyBatch(l *serverLife, e batchInfo) error {
	r.advance(int64(e.length))
	if len(l.batches) > 0 && e.number <= l.last().number {
		return nil
	}
	b, err := r.reader.batch(&e)
	if isBad(err) || err == nil && !l.canHave(r, b) {
		e.file.damage(e.offset)
		return nil
	}
	if err != nil {
		return err
	}
	e.describe(b)
	if n := storedIn(b); n > calls.StoredMax {
		return e.file.fail(fmt.Errorf("%w: one batch stores %d entries, expected at most %d. No recorder writes that", frames.ErrTooLarge, n, calls.StoredMax))
	}
	if len(l.batches) == 0 || !l.last().continues(&e) {
		l.interrupt()
	}
	l.evidence.restate(&b.Head)
	r.surveyMembers(l, b.State.Configuration.Members)
	l.terms.restate(&b.Head)
	l.shutDown = l.shutDown || b.State.Role == calls.Shutdown
	peers := len(l.peers)
	for _, record := range b.Records {
		switch record.Call.(type) {
		case calls.Store, calls.Delete, calls.Set, calls.Apply, calls.Capture, calls.Snapshot, calls.Restore, calls.Propose, calls.Send, calls.Receive:
			e.operations++
		}
		r.surveyRecord(l, record)
	}
	for _, p := range l.peers {
		p.contacts.wait(b.Until)
	}
	if r.room -= peerSize * int64(len(l.peers)-peers); r.room < 0 {
		return e.file.fail(fmt.Errorf("%w: too many incarnations and servers for its size", frames.ErrTooLarge))
	}
	l.batches = append(l.batches, e)
	return nil
}

// canHave reports whether a batch can be the next one of a life.
func (l *serverLife) canHave(r *Run, b *calls.Batch) bool {
	return r.lifeOf[lifeKey{b.Server.ID, b.Life}] == l && (len(l.batches) == 0 || b.At >= l.last().at)
}

// storedIn counts the entries that a batch stores. Each can become a write, which needs 4 kB in a timeline.
func storedIn(b *calls.Batch) (n int) {
	for _, record := range b.Records {
		n += storedCount(record.Call)
	}
	return n
}

// interrupt notes that a stretch begins.
func (s *lifeSurvey) interrupt() {
	s.stretches++
	if s.requests = (pendingRequests{}); s.peers == nil {
		s.peers, s.members = map[*knownServer]*peerTraffic{}, map[*knownServer]bool{}
	}
	for _, p := range s.peers {
		p.sent.interrupt()
		p.received.interrupt()
		p.contacts.interrupt()
	}
}

func (r *Run) surveyMembers(l *serverLife, members []calls.Member) {
	for _, m := range members {
		l.evidence.member(m)
		if s := r.roster.member(m); s != nil {
			l.members[s] = true
		}
	}
}

func (r *Run) surveyRecord(l *serverLife, record calls.Record) {
	if r.options.Follow && !l.requests.isRoutine(record.Call) {
		l.active = record.At
	}

	l.evidence.write(record.Call)
	switch c := record.Call.(type) {
	case calls.Become:
		l.shutDown = c.Role == calls.Shutdown
		if c.Role == calls.Leader { // a single node sends no request that would show it
			l.terms.lead(l.evidence.setTerm, l.server)
		}
	case calls.Fail:
		if c.How == calls.Panicked {
			l.panicLine = c.Line
		}
	case calls.Clock:
		l.shared = c
	case calls.Find:
		r.surveyMembers(l, c.Configuration.Members)
	case calls.Commit:
		l.terms.commit(c.Index)
	case calls.Store:
		for i := range c.Entries {
			l.terms.store(c.Entries[i].Position)
			r.surveyMembers(l, c.Entries[i].Members)
		}
	case calls.Send, calls.Receive:
		if req, ok := l.requests.note(record, &r.peers); ok {
			l.terms.request(&req, l.server)
			l.evidence.request(&req)
			l.peer(req.peer).contacts.begin(req.sent, record.At)
		}
	case calls.Answer:
		if req, ok := l.requests.note(record, &r.peers); ok {
			l.peer(req.peer).answer(&req, c.Err, r.anchorsMax())
			if c.Err == "" && req.IsHeartbeat() {
				l.evidence.heartbeat(&req)
			}
		}
	}
}

func (s *lifeSurvey) peer(other *knownServer) *peerTraffic {
	if s.peers[other] == nil {
		s.peers[other] = &peerTraffic{}
	}
	return s.peers[other]
}

func (p *peerTraffic) answer(req *surveyedRequest, failure string, limit int) {
	switch responded := failure == ""; {
	case responded && req.sent:
		p.sent.add(req.Request, req.roundTrip, limit)
		p.contacts.hear(req.to)
	case responded:
		p.received.add(req.Request, req.roundTrip, limit)
	case req.sent:
		p.contacts.fail(req.to, failure)
	}
}

// anchorsMax returns how many anchors a track may have. Most lives fill about four tracks, so all need about 40 MB.
func (r *Run) anchorsMax() int { return min(1<<18/len(r.lives), 1<<14) }
