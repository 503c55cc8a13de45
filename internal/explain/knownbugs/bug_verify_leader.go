package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var lateAnswer = RaftBug{
	Name:  "late-answer",
	Title: "VerifyLeader trusts old responses, so a replaced leader serves a read",
	Rules: []string{HistoryRule},
	Place: "replication.go, notifyAll",
	Cause: "VerifyLeader counts every response that arrives after the call, even if the request was sent before it (replication.go, " +
		"notifyAll). If such a response is late, or the leader's process pauses, a successor may have committed writes meanwhile. " +
		"The read misses them. Ongaro's dissertation asks for a new round of heartbeats (section 6.4).",
	explains: func(s *violationContext) bool { c := s.confirmations(); return c.tips(c.voters+c.nonvoters, c.late) },
}

var nonvoterRead = RaftBug{
	Name:  "nonvoter-read",
	Title: "VerifyLeader counts non-voters, so a replaced leader serves a read",
	Rules: []string{HistoryRule},
	Place: "raft.go, verifyLeader",
	Cause: "VerifyLeader needs as many responses as a majority of the voters, but it also asks and counts the non-voters (raft.go, " +
		"verifyLeader). A leader that reaches only non-voters serves reads until its lease expires, even if it has a successor. " +
		"With the default timeouts, the lease usually expires before an election. A leadership transfer does not wait for that.",
	explains: func(s *violationContext) bool { c := s.confirmations(); return c.tips(c.voters, c.nonvoters) },
}

// verifyCount counts the members whose answers VerifyLeader can have counted for a read, including the leader.
type verifyCount struct {
	voters, nonvoters int // they still followed the leader when the read began
	late              int // they had moved on by then
	quorum            int
}

// tips reports whether some confirmations only make a quorum together with the extra ones.
func (c verifyCount) tips(some, extra int) bool { return some < c.quorum && some+extra >= c.quorum }

// confirmations is about a wrong read that VerifyLeader has confirmed. For other violations, it counts nothing.
func (s *violationContext) confirmations() (c verifyCount) {
	if !s.breaksRule(HistoryRule, catalog.RuleOneServer) || len(s.Violation.Machines) == 0 {
		return c
	}
	read := s.Machine(s.Violation.Machines[0])
	if !read.Known() || !catalog.IsCall(read.Kind().Model()) || read.Text(catalog.AttrPath) != catalog.PathVerify {
		return c
	}
	before, wait := s.before(read), s.waitOf(read)
	members, _ := before.Members(wait.leader)
	if members == nil {
		return c
	}
	c.quorum = before.Quorum(wait.leader).Needs()
	peers := slices.DeleteFunc(slices.Concat(members.Voters, members.Others), func(node string) bool {
		answers := wait.showsAnswer(node) || wait.fitsQuietAnswer(node)
		now := wait.end.Node(node)
		goesBack := now.Up && now.Term < before.Node(node).Term // then its answer is wrong, not late
		return node == wait.leader || !answers || goesBack
	})
	if facts.IsKind(read, catalog.Read) && wait.onlyForWakeUp(peers) {
		return c
	}
	for _, node := range append(peers, wait.leader) { // raft counts the leader even if it is no member
		switch {
		case !wait.follows(before, node):
			c.late++
		case slices.Contains(members.Voters, node):
			c.voters++
		default:
			c.nonvoters++
		}
	}
	return c
}

// verifyWait is the time in which a leader's VerifyLeader call waits for answers.
type verifyWait struct {
	leader string
	term   uint64
	from   sm.Time     // answers that arrive from then on count
	end    replay.View // after the instant in which the client is answered
}

// waitOf returns the wait of a read. The call of an app's handler does not show when it verifies, so all of it counts.
func (s *violationContext) waitOf(read replay.MachineView) verifyWait {
	before, leader := s.before(read), read.Node()
	if to := read.Text(catalog.AttrForwarded); to != "" && before.Node(leader).Role != catalog.Leader {
		leader = to
	}
	w := verifyWait{leader: leader, term: before.Node(leader).Term, from: read.Born()}
	w.end = facts.AfterInstant(s.View, facts.LastMove(read))
	if facts.IsKind(read, catalog.Read) {
		if _, at, ok := read.Entered(catalog.ReadVerifying); ok {
			w.from = at
		}
	}
	return w
}

// onlyForWakeUp reports whether the wait ends while the leader wakes up from a pause, and neither with an answer nor with a disk
// write. Then the call has only waited for the main goroutine, and the answers before were a coincidence.
func (w verifyWait) onlyForWakeUp(peers []string) bool {
	options := facts.OptionsOf(w.end)
	now, last := w.end.Now(), w
	last.from = now
	wakesUp := slices.ContainsFunc(w.end.Pauses(w.leader, now-sm.Time(options.Net.Hi), now), func(p replay.HoldPeriod) bool { return p.From <= w.from })
	write := w.end.Newest(catalog.Append, w.leader)
	hasWritten := write.Known() && write.Since() >= w.from
	return wakesUp && !hasWritten && !slices.ContainsFunc(peers, last.showsAnswer) && !slices.ContainsFunc(peers, w.fitsQuietAnswer)
}

// follows reports whether a node runs, and knows of no later term than the leader's.
func (w verifyWait) follows(v replay.View, node string) bool {
	n := v.Node(node)
	return n.Up && n.Term <= w.term
}

// showsAnswer reports whether the events show that a peer's success has arrived during the wait.
func (w verifyWait) showsAnswer(peer string) bool {
	for _, kind := range []*sm.Kind{catalog.Heartbeat, catalog.AppendRPC, catalog.InstallRPC} {
		for m := range newestFirst(w.end, kind, w.leader) {
			_, to, _ := m.Ends()
			confirms := to == peer && m.StateName() == catalog.Done && m.Since() >= w.from && m.Number(catalog.AttrTerm) == w.term
			if confirms && facts.ViewBefore(w.end, m).Node(peer).Term <= w.term { // a peer that accepts an older term has another bug
				return true
			}
		}
	}
	return false
}

// fitsQuietAnswer reports whether a peer's success can have arrived during the wait without any events. Heartbeats and empty
// requests have none, unless they meet a fault, a pause or a refusal. So such an answer has only taken the time of the network.
func (w verifyWait) fitsQuietAnswer(peer string) bool {
	t := w.end.Timeline()
	options := facts.OptionsOf(w.end)
	latency := options.Net.Hi
	if options.Wall || t.HasRates() {
		latency = options.RPCTimeout
	}
	return w.end.Now() > w.from && w.everSince(w.from, func(v replay.View) bool { return !v.IsCut(peer, w.leader) }) &&
		w.everSince(w.from-sm.Time(latency), func(v replay.View) bool { return w.follows(v, peer) })
}

// everSince reports whether something is true at any moment from a time until the end of the wait.
func (w verifyWait) everSince(from sm.Time, holds func(replay.View) bool) bool {
	t := w.end.Timeline()
	for i := t.AtTime(from - 1).Events(); i <= w.end.Events(); i++ {
		if holds(t.At(i)) {
			return true
		}
	}
	return false
}
