package latency

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// traceReplication explains part i of a write, which is between the leader's disk and the majority: ToSend to Majority.
func (t *pathTracer) traceReplication(parts []WritePart, i int) {
	p := parts[i]
	from, to := p.From, p.end()
	if last := parts[len(parts)-1]; last.Stage == ToFollower && t.absent(t.link(last.Node), last.From).Node != "" {
		t.majority("", from, to) // its newest request is only a retry that cannot succeed
		return
	}
	switch p.Stage {
	case ToSend:
		if peer := nextPeer(parts[i:]); to-from <= t.sendTime() {
			t.add(OnReplication.at(peer), true, from, to, nil)
		} else {
			t.waitForSender(t.link(peer), true, from, to)
		}
	case Majority:
		t.majority(nextPeer(parts[i:]), from, to)
	case RoundTrip:
		t.addOwnWork(OnPeer.at(p.Node), p.Machine, from, to)
	case FollowerDisk, FollowerRaft:
		t.ownHandling(p, from, to)
	default:
		t.ownRequest(p, from, to)
	}
}

// nextPeer returns the follower of the first message in some parts, or "".
func nextPeer(parts []WritePart) string {
	for _, p := range parts {
		if _, peer, ok := p.Machine.Ends(); ok {
			return peer
		}
	}
	return ""
}

// ownRequest explains a part in which the deciding request, or its answer, is between the two nodes' rafts.
func (t *pathTracer) ownRequest(p WritePart, from, to sm.Time) {
	rpc := p.Machine
	switch {
	case p.Stage == FollowerQueue && !t.v.Records().Arrivals:
		// The transport reads a request after it has answered the one before, so both queues wait for the same goroutine.
		t.waitForMain(p.Node, from, to, OnRaft)
		return
	case rpc.Kind().Model() == catalog.AppendFollower:
		causes := t.v.Of(rpc).Causes()
		if len(causes) == 0 {
			t.waitForMain(p.Node, from, to, OnRaft)
			return
		}
		rpc = causes[0].Machine
	}
	r := t.request(rpc)
	delivered := p.Stage == ToFollower && r.arrived(to) || p.Stage == Reply && r.returned(to)
	answeredUnseen := r.state == catalog.Done && !t.v.Records().Arrivals // the answer proves that it arrived
	if delivered || answeredUnseen {
		t.onNetwork(r, p.Stage == Reply, true, from, to, nil)
		return
	}
	t.splitByAbsence(t.link(p.Node), from, to, func(gone AbsentNode, from, to sm.Time) {
		if gone.Node != "" {
			t.noMajority(p.Node, gone, from, to)
		} else {
			t.waitForAnswer(r, true, from, to, nil)
		}
	})
}

// ownHandling explains a part in which the follower's main goroutine has the deciding request.
func (t *pathTracer) ownHandling(p WritePart, from, to sm.Time) {
	switch {
	case p.Stage == FollowerDisk:
		t.diskSteps(p.Machine, from, to, func(op *replay.Machine, from, to sm.Time) {
			switch {
			case op == nil:
				t.addOwnWork(OnDisk.at(p.Node), nil, from, to)
			case op.Kind().Model() == catalog.Append:
				t.ownDisk(op, from, to)
			default:
				t.waitForDiskOperation(op, from, to)
			}
		})
	case t.isVirtualTime() && from < to || facts.FSMQueueFull(t.v, p.Node, from, to):
		t.waitForMain(p.Node, from, to, OnHandling)
	default:
		t.addOwnWork(OnHandling.at(p.Node), nil, from, to)
	}
}

// majority explains a time in which no request that will complete the majority is on its way. peer is the follower that
// gets one later, or "".
func (t *pathTracer) majority(peer string, from, to sm.Time) {
	if entry := t.entry(); entry != nil {
		t.majorityFor(entry, peer, from, to)
	} else {
		t.wait(Cause{Resource: OnMajority}, from, to, UnknownRoot{})
	}
}

// traceCommit explains the time after the answer that should complete the majority. On a deadlocked pipeline, raft never reads it.
func (t *pathTracer) traceCommit(from, to sm.Time) {
	isStuck := func(m replay.MachineView) bool { return m.Node() == t.proposer() && m.StateName() == catalog.Stuck }
	if to-from > promptly && slices.ContainsFunc(t.at(to-1).Unfinished(catalog.Replication), isStuck) {
		t.majority("", from, to)
		return
	}

	// The answer may only count in a new configuration.
	if to-from > promptly {
		node := t.proposer()
		voters := t.at(to).Voters(node)
		if before := t.at(from); !slices.Equal(before.Voters(node), voters) {
			changed := facts.FirstView(t.at(to), before.Events(), func(v replay.View) bool { return slices.Equal(v.Voters(node), voters) }).Now()
			t.earlierMajority(from, changed)
			from = changed
		}
	}

	if facts.IsTampered(t.v) && t.entry() != nil {
		t.uncommitted(t.entry(), from, to)
		return
	}
	t.waitForMain(t.proposer(), from, to, OnRaft)
}

// earlierMajority explains a time in which the voters before a change of members had no majority. The answer that completes the
// majority of the later voters has arrived already, but the write is still waiting for its followers.
func (t *pathTracer) earlierMajority(from, to sm.Time) {
	stage := t.part.Stage
	t.part.Stage = Majority
	t.stalls = t.stallsDuring(from, to)
	t.majority("", from, to)
	t.stalls = nil
	t.part.Stage = stage
}

// entry returns the write's entry on its leader, or nil. Outcome has it too, but works out its fate first.
func (t *pathTracer) entry() *replay.Machine {
	for apply := range t.v.Of(t.exec).EffectsBack {
		if apply.Machine.Kind().Model() != catalog.Apply || apply.Role == catalog.WaitsFor {
			continue
		}
		for link := range t.v.Of(apply.Machine).EffectsBack {
			if link.Machine.Kind().Model() == catalog.Entry {
				return link.Machine
			}
		}
	}
	return nil
}

// barrierMajority adds a wait for the commit of a barrier, with the chains of that barrier's own entry.
func (t *pathTracer) barrierMajority(apply *replay.Machine, from, to sm.Time, via []Blocker) {
	c := Cause{Resource: OnMajority}
	effects := t.v.Of(apply).Effects()
	if !t.explains || len(effects) == 0 {
		t.wait(c, from, to, t.extendChain(via, BarrierCommit{})...)
		return
	}
	barrier := pathTracer{v: t.v, explains: true, exec: t.exec, part: WritePart{From: from, Took: to - from}}
	barrier.majorityFor(effects[0].Machine, "", from, to)
	for _, s := range barrier.path {
		if s.Own {
			s.Chain = []Blocker{BarrierCommit{}}
		}
		t.wait(c, s.From, s.end(), t.extendChain(via, s.Chain...)...)
	}
}

func (t *pathTracer) majorityFor(entry *replay.Machine, peer string, from, to sm.Time) {
	end := to
	if peer == "" {
		peer, end = t.awaited(entry, from, to)
	}
	if peer != "" {
		sent := min(max(from, t.firstSent(entry, peer)), end)
		if from < sent || from == to {
			t.waitForSender(t.link(peer), true, from, sent)
		}
		if sent < end {
			t.waitForSender(t.link(peer), false, sent, end)
		}
	}
	if end < to || peer == "" { // only the main goroutine commits the entry, or tells the client that it cannot
		t.uncommitted(entry, end, to)
	}
}

// awaited returns the follower that a majority for an entry lacked, if the others answer first. That lasted until end: then the
// leader had its majority, or no longer led.
func (t *pathTracer) awaited(entry *replay.Machine, from, to sm.Time) (peer string, end sm.Time) {
	_, index, _ := entry.Position()
	end = to
	if peer = t.standingAt(max(from, to-1)).lacks(index); peer == "" {
		end = from + sm.Time(sort.Search(int(to-from), func(d int) bool { return t.standingAt(from+sm.Time(d)).lacks(index) == "" }))
		peer = t.standingAt(max(from, end-1)).lacks(index)
	}
	if peer == "" {
		return "", from
	}
	return peer, end
}

// followerProgress is how far the followers of a leader are at a time.
type followerProgress struct {
	leader string
	at     sm.Time
	events int               // of the tracer's view
	needs  int               // how many followers make a majority with the leader; 0 if it does not lead
	voters []facts.PeerVoter // those that are likely to answer come first
}

// standingAt keeps its last answer, because a leader that steps down fails all its writes at once.
func (t *pathTracer) standingAt(at sm.Time) *followerProgress {
	s, leader := &t.standing, t.proposer()
	if s.leader == leader && s.at == at && s.events == t.v.Events() {
		return s
	}
	*s = followerProgress{leader: leader, at: at, events: t.v.Events()}
	then := t.at(at)
	if then.Node(leader).Role != catalog.Leader {
		return s
	}
	s.voters, s.needs = facts.VotersOf(then, leader)
	next := t.at(at + 1)
	answers := func(x facts.PeerVoter) uint64 { // 1 if it confirms more in the next instant, however unlikely that looks
		return min(1, max(x.Match, next.Progress(leader, x.Node).Match)-x.Match)
	}
	slices.SortStableFunc(s.voters, func(a, b facts.PeerVoter) int {
		return cmp.Or(cmp.Compare(answers(b), answers(a)), a.Compare(b), cmp.Compare(b.Match, a.Match))
	})
	return s
}

// lacks returns the follower that would complete the majority for an index, or "" if there is nothing to complete.
func (s *followerProgress) lacks(index uint64) string {
	needs := s.needs
	for _, f := range s.voters {
		if f.Match >= index {
			needs--
		}
	}
	for _, f := range s.voters {
		if f.Match < index {
			if needs--; needs == 0 {
				return f.Node
			}
		}
	}
	return ""
}

// firstSent returns when the first request with an entry left for a peer, or forever.
func (t *pathTracer) firstSent(entry *replay.Machine, peer string) sm.Time {
	first := forever
	for effect := range t.v.Of(entry).EffectsBack {
		if _, to, _ := effect.Machine.Ends(); to == peer {
			first = effect.Machine.Born()
		}
	}
	return first
}
