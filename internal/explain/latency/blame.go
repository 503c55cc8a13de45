package latency

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/payload"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Blame is why some writes took as long as they did. Every view takes the cause of slow writes from it.
type Blame struct {
	Causes  []Cause          // one on the leader, or one for each slow follower; none if the Limit alone is to blame
	Needs   int              // how many of these followers a commit needs; 0 if the cause is on the leader
	Limit   facts.Limit      // the settings that cost the writes time
	Payload *payload.Payload // the largest that these writes waited for, if the cause is a rate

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
func BlameOf(v replay.View, writes []Traced) Blame { return blameOf(v, writes).withPayload(writes) }

func blameOf(v replay.View, writes []Traced) (b Blame) {
	s := sharesOf(writes)
	if s.total <= 0 {
		return b
	}
	byFault := s.faults > s.total/2
	onLeader, onFollowers := s.leader.longest(), s.followers.longest()
	b.Evident = byFault || max(onLeader.Took, onFollowers.Took) > s.total/10*9
	leader := writes[0].Exec.Node()
	if onLeader.Took >= s.followers.total() {
		if b.Causes = []Cause{onLeader.Cause}; onLeader.Resource == OnDisk {
			b.Limit = facts.DiskLimitOf(v, leader, s.From, s.To)
			b.Evident = b.Evident || b.Limit.OnLeader
		}
		return b
	}
	switch limit := facts.LimitOf(v, leader, s.From, s.To); {
	case onFollowers.Resource.isRate(): // no setting of raft makes bytes faster
	case limit.MaxAppendEntries > 0 && s.unsent > s.total/3:
		// A real server has no injected faults. Its disk is to blame as well if it takes most of each round trip.
		if b.Limit, b.Evident = limit, true; !byFault && onFollowers.Resource != OnDisk {
			return b
		}
	case onFollowers.Resource == OnNetwork && s.unsent > s.total/10:
		// A deeper pipeline would only hide the network, because a follower handles one request at a time.
		b.Limit.MaxRPCsInFlight = limit.MaxRPCsInFlight
		b.Evident = b.Evident || limit.MaxRPCsInFlight > 0 && onFollowers.Took > s.total/3*2
	}
	b.Causes, b.Needs = slowFollowers(v, writes)
	return b
}

// CausesOf returns the main cause of one write. If that is a follower, it adds the others that were as slow.
func CausesOf(v replay.View, w Traced) Blame {
	main := MainCause(w.Path).Cause
	if main.Node != w.Exec.Node() {
		if causes, needs := slowFollowers(v, []Traced{w}); slices.Contains(causes, main) {
			return Blame{Causes: causes, Needs: needs}.withPayload([]Traced{w})
		}
	}
	return Blame{Causes: []Cause{main}}.withPayload([]Traced{w})
}

// shares divides the time of some writes.
type shares struct {
	Span
	leader    waits
	followers waits   // without nodes, because followers take turns at completing the majority
	faults    sm.Time // in operations that a user delays or holds
	unsent    sm.Time // stored, but not sent
	total     sm.Time
}

func sharesOf(writes []Traced) shares {
	s := shares{Span: Span{From: forever}}
	var earlier waits
	for _, w := range writes {
		for _, x := range w.Path {
			s.From, s.To = min(s.From, x.From), max(s.To, x.end())
			switch {
			case x.Stage == KeyQueue:
				earlier.add(x.Cause, x.Took)
				continue
			case x.Stage.replicates():
				s.followers.add(Cause{Resource: x.rootCause().Resource}, x.Took)
			default:
				s.leader.add(x.rootCause(), x.Took)
			}
			if _, ok := x.Root().(Fault); ok {
				s.faults += x.Took
			}
			if x.Stage == ToSend {
				s.unsent += x.Took
			}
			s.total += x.Took
		}
	}
	if s.faults <= s.total/2 { // else the earlier writes were slow for the same reason
		for _, w := range earlier {
			s.leader.add(w.Cause, w.Took)
			s.total += w.Took
		}
	}
	return s
}

// rootCause is Cause, but a queue in front of FSM.Apply counts as FSM.Apply.
func (s Stretch) rootCause() Cause {
	queued := s.Cause.Resource == OnApplyQueue || s.Cause.Resource == OnFullQueue
	if op := s.Operation(); queued && op != nil && op.Kind().Model() == catalog.Entry {
		return Cause{OnApply, s.Cause.Node}
	}
	return s.Cause
}

// slowFollowers returns what kept each voter that was late for most writes, and how many of them a commit needs. A path only has
// the follower that completed the majority, but each slower one would have done as well.
func slowFollowers(v replay.View, writes []Traced) (causes []Cause, needs int) {
	t := tracer{v: v, explains: true}
	leader, then := facts.Proposer(t.v, writes[0].Exec), t.at(writes[0].Exec.Born())
	voters := then.Voters(leader)
	late, kept, asked := make([]int, len(voters)), make([]waits, len(voters)), 0
	for _, w := range writes {
		t.exec, t.part = w.Exec, replicationOf(w.Path)
		entry := t.entry()
		if entry == nil || t.proposer() != leader || t.part.Took <= 0 || t.added >= chainsMax {
			continue
		}
		asked++
		_, index, _ := entry.Position()
		halfway := t.at(t.part.From + t.part.Took/2)
		for i, peer := range voters {
			if peer == leader || halfway.Progress(leader, peer).Match >= index {
				continue
			}
			late[i]++
			for _, x := range t.waitFor(peer, w.Path) {
				if x.Stage.replicates() {
					kept[i].add(x.rootCause(), x.Took)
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
	if needs < 1 || len(causes) == 0 { // the followers were late in turns
		return []Cause{MainCause(writes[0].Path).Cause}, 0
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

// waitFor returns what kept a follower during the tracer's part. The path of the write says that for one of them.
func (t *tracer) waitFor(peer string, path []Stretch) []Stretch {
	if peer == t.part.Node {
		return path
	}
	t.path = t.path[:0]
	t.sender(t.link(peer), false, t.part.From, t.part.end())
	return t.path
}
