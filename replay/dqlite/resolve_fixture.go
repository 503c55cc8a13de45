package dqlite

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// testFixture tells apart the nodes in a test of dqlite's raft, which share one thread. A line is about the node that it names, about
// the node of the line that must come before it, or about the only leader. Other lines get no node. Neither do the entries that the
// fixture copies for its own checks.
type testFixture struct {
	loop    *eventLoop
	lives   []*nodeLife // in the order in which they appear
	counted bool        // no start is missing, so that is the order of their IDs
	number  uint64      // of the newest machine

	current *nodeLife // of the record before, or nil
	verb    stepVerb  // of that record, or zero
	entries uint64    // how many entries the current node is about to create
	arrived bool      // the current node has got an AppendEntries, and is about to handle it

	term, led uint64          // the highest term, and the highest one whose leader is known
	since     *resolvedLine   // the first one of the highest term, or after a gap
	candidacy *resolvedLine   // the record before, if some node became a candidate in it
	campaigns []electionStart // in the highest term
	stops     []*resolvedLine

	cluster *tracedCluster // only for the writer
}

// electionStart is the beginning of an election. Only a request for a vote says whose it is.
type electionStart struct{ role, term *resolvedLine }

func (f *testFixture) take(r *resolvedLine) {
	if r.afterGap || r.born && (r.m.late || r.m.number != f.number+1) {
		f.counted, f.current, f.led, f.since = false, nil, 0, r
	}
	if r.step == nil {
		r.life, f.verb, f.arrived = f.ofMachine(r), 0, false
	} else {
		r.life = f.ofStep(r)
		f.follow(r)
		f.verb = r.step.verb
	}
	f.current = r.life
}

func (f *testFixture) ofMachine(r *resolvedLine) *nodeLife {
	m := r.m
	switch {
	case r.born:
		f.number = max(f.number, m.number)
		switch {
		case m.is(catalog.DqliteEntry) && f.entries > 0:
			f.entries--
			m.life = f.current
		case m.is(catalog.DqliteApply) && f.verb == proposes, m.is(catalog.DqliteAppendFollower) && f.arrived:
			m.life = f.current
		default:
			f.entries = 0
		}
	case r.lineForm == relate:
		if r.cause.life == nil && r.cause.is(catalog.DqliteEntry) { // only a leader links an entry to its write
			r.cause.life = f.leader()
		}
		if m.life == nil {
			m.life = r.cause.life
		}
	default:
		f.entries, _ = r.newEntries()
	}
	return m.life
}

func (f *testFixture) ofStep(r *resolvedLine) *nodeLife {
	s := r.step
	if s.self != 0 {
		return f.named(s.self)
	}
	switch s.verb {
	case starts:
		l := f.add()
		if l != nil {
			l.start = s
		}
		return l
	case proposes, proposesBarrier, sendsAppend, commits, addsServer, assignsRole, removesServer:
		if f.verb == changesRole && f.current != nil && f.current.role == leader {
			return f.current
		}
		return f.leader()
	case changesRole:
		return f.ofRole(s)
	case leads:
		return f.after(getsVote, electsItself)
	case bumpsTerm, rejectsTerm, ignoresAppend:
		return f.after(getsAppend, getsResult, getsVoteRequest, getsVote, getsSnapshot, getsTimeoutNow)
	case campaigns, installsSnapshot:
		return nil
	}
	return f.current
}

func (f *testFixture) ofRole(s *raftStep) *nodeLife {
	switch {
	case s.from == unavailable:
		if f.current == nil || f.current.start == nil || f.current.ready {
			f.counted = false
			return nil
		}
		f.assignIDs()
		return f.current
	case s.to == unavailable:
		return nil
	case len(f.lives) == 1 && f.counted:
		return f.lives[0]
	case s.to == leader:
		return f.after(leads)
	case s.to == candidate:
		return nil
	case f.verb == bumpsTerm, f.arrived:
		return f.current
	case s.from == leader:
		return f.leader()
	}
	return nil
}

// assignIDs gives the nodes their IDs. The fixture numbers them from 1, and starts them in that order.
func (f *testFixture) assignIDs() {
	for i, l := range f.lives {
		if f.counted && len(f.lives) > 1 && l.id == 0 {
			l.id = uint64(i + 1)
		}
	}
}

// follow notes what a step says about the lines after it, and about earlier ones that have no node yet.
func (f *testFixture) follow(r *resolvedLine) {
	s, candidacy := r.step, f.candidacy
	f.candidacy = nil
	f.arrived = s.verb == getsAppend || f.arrived && (s.verb == bumpsTerm || s.verb == changesRole)
	if s.verb != loadsSnapshot && s.verb != configBegins && s.verb != configMember && s.verb != configEnds {
		f.entries = 0
	}
	if s.term > f.term && !s.preVote {
		f.term, f.campaigns, f.since = s.term, nil, r
	}
	switch s.verb {
	case starts, proposes:
		f.entries = s.count
	case proposesBarrier:
		f.entries = 1
	case changesRole:
		f.changeRole(r)
	case leads:
		f.lead(r.life, s.term)
	case campaigns:
		if s.term == f.term && len(f.campaigns) < 2 {
			f.campaigns = append(f.campaigns, electionStart{candidacy, r})
		}
	case getsVoteRequest:
		if s.term == f.term && !s.preVote && len(f.campaigns) == 1 && f.campaigns[0].term.life == nil {
			c := f.campaigns[0]
			if c.term.life = f.named(s.peer); c.role != nil {
				c.role.life = c.term.life
			}
		}
	case getsAppend:
		if s.term == f.term && f.led < f.term {
			f.lead(f.named(s.peer), s.term)
		}
		if s.term == f.term && r.life != nil {
			r.life.role = follower
		}
		if r.send != nil && r.send.life == nil && f.since != nil && r.send.at > f.since.at {
			r.send.life = f.named(s.peer)
		}
	}
}

func (f *testFixture) changeRole(r *resolvedLine) {
	switch {
	case r.life != nil:
		r.life.role, r.life.ready = r.step.to, true
	case r.step.to == candidate:
		f.candidacy = r
	case r.step.to == unavailable:
		if f.stops = append(f.stops, r); len(f.stops) < len(f.lives) {
			return
		}
		for i, l := range f.lives { // the test is over, and the fixture has stopped its nodes in order
			if f.counted && (f.stops[i].step.from == leader) == (l.role == leader) {
				f.stops[i].life = l
			}
		}
		f.loop.fixture = &testFixture{loop: f.loop, counted: true, number: f.number}
		f.stops = nil
	}
}

func (f *testFixture) lead(l *nodeLife, term uint64) {
	if l != nil {
		l.role, f.led = leader, max(f.led, term)
	}
}

// leader returns the leader, or nil if there may be several.
func (f *testFixture) leader() (only *nodeLife) {
	for _, l := range f.lives {
		if l.role != leader {
			continue
		}
		if only != nil || f.led < f.term {
			return nil
		}
		only = l
	}
	return only
}

// after returns the current node if the record before has one of the verbs, or else nil.
func (f *testFixture) after(verbs ...stepVerb) *nodeLife {
	if slices.Contains(verbs, f.verb) {
		return f.current
	}
	return nil
}

// named returns the node with an ID, or nil if there are too many.
func (f *testFixture) named(id uint64) *nodeLife {
	for _, l := range f.lives {
		if l.id == id {
			return l
		}
	}
	l := f.add()
	if l != nil {
		l.id, f.counted = id, false
	}
	return l
}

func (f *testFixture) add() *nodeLife {
	if len(f.lives) == replay.NodesMax {
		return nil
	}
	l := f.loop.newLife()
	l.runs = true
	f.lives = append(f.lives, l)
	return l
}
