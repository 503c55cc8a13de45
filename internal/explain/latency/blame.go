package latency

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Blame is why some writes took as long as they did. Every view takes the cause of slow writes from it.
type Blame struct {
	Causes  []Cause           // together, they took most of the time; none if the Limit alone is to blame
	Needs   int               // if there is one cause for each slow follower, and no other: how many of them a commit needs
	Limit   facts.Limit       // the settings that cost the writes time
	Payload *recorded.Payload // the largest that these writes waited for, if the cause is a rate

	// Evident says that the cause stands out without faster writes to compare with: it is a fault, a setting, or nearly all the time.
	Evident bool
}

// Known reports whether there is a cause.
func (b Blame) Known() bool { return len(b.Causes) > 0 || b.Limit.MaxAppendEntries > 0 }

// Traced is a write with its Path.
type Traced struct {
	Exec *replay.Machine
	Path []Stretch
}

// BlameOf returns the cause of most of the time of some successful writes. A handful is enough.
func BlameOf(v replay.View, writes []Traced) Blame {
	s := sharesOf(writes)
	if s.total <= 0 {
		return Blame{}
	}
	limit := s.limit(v)
	s.limited = limit.MaxAppendEntries > 0
	if s.limited && s.isOnlyBacklog() {
		return Blame{Limit: limit, Evident: true}
	}
	b, longest := s.blame(v), s.ranked.longest().Took
	byPipeline := limit.MaxRPCsInFlight > 0 && longest > s.total/3*2
	b.Limit = limit
	b.Evident = s.faults > s.total/2 || longest > s.total/10*9 || s.limited || byPipeline
	return b
}

// CausesOf is BlameOf for one write, which is too little to show a Limit.
func CausesOf(v replay.View, w Traced) Blame { return sharesOf([]Traced{w}).blame(v) }

// CausesSince is CausesOf for the wait of one attempt after some time. The attempt may be open.
func CausesSince(v replay.View, exec *replay.Machine, from sm.Time) Blame {
	t := tracer{v: v, explains: true}
	return CausesOf(v, Traced{exec, t.during(exec, Span{from, forever})})
}

// anyFollower stands for the node of a cause, because followers take turns at completing the majority.
const anyFollower = "*"

// shares divides the time of some writes.
type shares struct {
	Span
	writes    []Traced
	ranked    waits   // with anyFollower
	followers waits   // those causes with their nodes
	faults    sm.Time // in operations that a user delays or holds
	unsent    sm.Time // stored, but not sent
	ownTrip   sm.Time // of their own requests
	total     sm.Time
	limited   bool // the batches are full
}

func sharesOf(writes []Traced) shares {
	s := shares{Span: Span{From: forever}, writes: writes}
	var earlier waits
	for _, w := range writes {
		for _, x := range w.Path {
			s.From, s.To = min(s.From, x.From), max(s.To, x.end())
			c := x.RootCause()
			if x.Stage == KeyQueue {
				earlier.add(x.Cause, x.Took)
				continue
			}
			if x.Stage.replicates() && (c.Node != w.Exec.Node() || c.Resource == OnCommitTimeout) {
				s.followers.add(c, x.Took)
				c.Node = anyFollower
			}
			s.ranked.add(c, x.Took)
			if x.Faulted() {
				s.faults += x.Took
			}
			if x.Stage == ToSend {
				s.unsent += x.Took
			}
			if x.Own && x.Stage.replicates() {
				s.ownTrip += x.Took
			}
			s.total += x.Took
		}
	}
	if s.faults <= s.total/2 { // else the earlier writes were slow for the same reason
		s.ranked.addAll(earlier)
		s.total += earlier.total()
	}
	return s
}

// limit returns the settings that cost the writes time.
func (s shares) limit(v replay.View) facts.Limit {
	leader, main := s.writes[0].Exec.Node(), s.ranked.longest()
	if main.Cause == (Cause{OnDisk, leader}) {
		return facts.DiskLimitOf(v, leader, s.From, s.To)
	}
	switch limit := facts.LimitOf(v, leader, s.From, s.To); {
	case main.Resource.isRate(): // no setting of raft makes bytes faster
	case limit.MaxAppendEntries > 0 && s.unsent > s.total/3:
		return limit
	case main.Resource == OnNetwork && s.unsent > s.total/10:
		// A deeper pipeline would only hide the network, because a follower handles one request at a time.
		return facts.Limit{MaxRPCsInFlight: limit.MaxRPCsInFlight}
	}
	return facts.Limit{}
}

// isOnlyBacklog reports whether the writes mostly waited behind round trips that nothing slowed down.
func (s shares) isOnlyBacklog() bool {
	return min(s.unsent, s.roundTrips().total()-s.faults) > s.total/4*3
}

// roundTrips returns the waits that every request to a follower has. A real server has no injected faults, so its disk is left
// out, and is to blame as well, if it takes most of each round trip.
func (s shares) roundTrips() (usual waits) {
	for _, w := range s.followers {
		switch w.Resource {
		case OnBatches, OnCommitTimeout, OnNetwork, OnPeer, OnReplication, OnRaft, OnHandling:
			usual = append(usual, w)
		}
	}
	if disks := s.followers.of(OnDisk); disks.total() < usual.total() && s.faults == 0 {
		usual = append(usual, disks...)
	}
	return usual
}

// isPartOfBacklog reports whether a cause is a usual part of round trips, and only adds up because the batches are full.
func (s shares) isPartOfBacklog(c Cause) bool {
	batchesAreFull := s.limited || s.ranked.longest().Resource == OnBatches
	mostlyQueued := s.ownTrip < s.total/3
	isUsual := s.faults == 0 && slices.ContainsFunc(s.roundTrips(), func(w Wait) bool { return w.Cause == c })
	return batchesAreFull && mostlyQueued && isUsual && c.Resource != OnBatches
}

// isLimit reports whether the Limit already names a cause.
func (s shares) isLimit(w Wait) bool {
	return s.limited && (w.Resource == OnBatches || w.Resource == OnCommitTimeout)
}

// blame names the causes of most of the time. For a follower, it adds the others that were as slow.
func (s shares) blame(v replay.View) (b Blame) {
	main := slices.DeleteFunc(slices.Clone(s.ranked), s.isLimit).most()
	var slow []Cause
	if slices.ContainsFunc(main, func(w Wait) bool { return w.Node == anyFollower }) {
		slow, b.Needs = s.slowFollowers(v)
	}
	for _, w := range main {
		if w.Node != anyFollower {
			b.add(w.Cause)
			continue
		}
		if slices.ContainsFunc(slow, func(c Cause) bool { return c.Resource == w.Resource }) {
			b.add(slow...)
		}
		for _, x := range s.followers.of(w.Resource).most() {
			b.add(x.Cause)
		}
	}
	b.Causes = slices.DeleteFunc(b.Causes, s.isPartOfBacklog)
	if !slices.Equal(b.Causes, slow) {
		b.Needs = 0
	}
	if len(b.Causes) > 0 { // the bytes follow the last name
		b.Payload = payloadFor(b.Causes[len(b.Causes)-1].Resource, s.writes)
	}
	return b
}

func (b *Blame) add(causes ...Cause) {
	for _, c := range causes {
		if !slices.Contains(b.Causes, c) {
			b.Causes = append(b.Causes, c)
		}
	}
}

// RootCause is Cause, but a queue in front of the state machine counts as what holds it up: a freeze, or FSM.Apply.
func (s Stretch) RootCause() Cause {
	if node, ok := frozenIn(s.Chain); ok {
		return Cause{OnProcess, node}
	}
	queued := s.Cause.Resource == OnApplyQueue || s.Cause.Resource == OnFullQueue
	if op := s.Operation(); queued && op != nil && op.Kind().Model() == catalog.Entry {
		return Cause{OnApply, s.Cause.Node}
	}
	return s.Cause
}

// slowFollowers returns what kept each voter that was late most of the time, and how many of them a commit needs. A path only has
// the follower that completed the majority, but each slower one would have done as well.
func (s shares) slowFollowers(v replay.View) (causes []Cause, needs int) {
	t := tracer{v: v, explains: true}
	leader, then := facts.Proposer(t.v, s.writes[0].Exec), t.at(s.writes[0].Exec.Born())
	voters := then.Voters(leader)
	late, kept, asked := make([]sm.Time, len(voters)), make([]waits, len(voters)), sm.Time(0)
	for _, w := range s.writes {
		path := within(w.Path, w.Exec.Born(), t.endOf(w.Exec)) // without its other attempts
		t.exec, t.part = w.Exec, replicationOf(path)
		entry := t.entry()
		// However late a follower is, it is no cause of a write that spent its time elsewhere, such as in earlier attempts.
		isMinor := t.part.Took <= waits(waitsOf(w.Exec, w.Path)).total()/10
		if entry == nil || t.proposer() != leader || isMinor || t.added >= chainsMax {
			continue
		}
		asked += t.part.Took
		_, index, _ := entry.Position()
		halfway := t.at(t.part.From + t.part.Took/2)
		for i, peer := range voters {
			confirmed := func(v replay.View) bool { return v.Progress(leader, peer).Match >= index }
			if peer == leader || confirmed(halfway) {
				continue
			}
			late[i] += t.part.Took
			end := t.part.end()
			if last := t.at(end); confirmed(last) {
				end = facts.First(last, halfway.Events(), confirmed).Now()
			}
			for _, x := range t.waitFor(peer, path, end) {
				if x.Stage.replicates() && !s.isLimit(Wait{Cause: x.Cause}) {
					kept[i].add(x.RootCause(), x.Took)
				}
			}
		}
	}
	needs = then.Quorum(leader).Needs()
	for i := range voters {
		if 2*late[i] <= asked || len(kept[i]) == 0 {
			needs--
		} else if c := kept[i].longest().Cause; !slices.Contains(causes, c) {
			causes = append(causes, c)
		}
	}
	if needs < 1 { // the followers were late in turns
		return nil, 0
	}
	return causes, needs
}

// replicationOf returns the time between the leader's disk and the majority. Its Node is the follower that completed that.
func replicationOf(path []Stretch) Part {
	p := Part{Stage: Majority, From: forever}
	for _, s := range path {
		if !s.Stage.replicates() {
			continue
		}
		if p.From, p.Took = min(p.From, s.From), p.Took+s.Took; s.Stage == Reply || s.Stage == RoundTrip {
			p.Node = s.Node
		}
	}
	return p
}

// waitFor returns what kept a follower from the start of the tracer's part. The path of the write says that for one of them.
func (t *tracer) waitFor(peer string, path []Stretch, until sm.Time) []Stretch {
	if peer == t.part.Node {
		return path
	}
	t.path = t.path[:0]
	t.sender(t.link(peer), false, t.part.From, until)
	return t.path
}
