package narrate_test

import (
	"testing"

	"raftscope/sm"
)

// both gives n1 and n2 the same entry 6, and an entry 7 of the same term that differs.
func both(s *script) {
	s.t.Helper()
	for _, node := range []string{"n1", "n2"} {
		s.born(node, "entry", "stored", "2/6", "set x=0")
		s.born(node, "entry", "stored", "2/7", "set x="+node)
	}
}

// asked sends a vote request for term 3. If state is not empty, the node answers it in the last
// instant.
func (s *script) asked(from, to, reason, state string) sm.ID {
	s.t.Helper()
	id := s.born(to, "vote", "received", from+">"+to, "term 3")
	s.num(id, "term", 3)
	s.move(id, "processing")
	s.wait()
	if reason != "" {
		s.text(id, "reason", reason)
	}
	if state != "" {
		s.move(id, state)
	}
	return id
}

// transferTimeout makes a leadership transfer of n1 fail after these states.
func (s *script) transferTimeout(states ...string) {
	s.t.Helper()
	id := s.born("n1", "transfer", "start", "", "to n2")
	s.move(id, append([]string{"catching-up"}, states...)...)
	s.wait()
	s.text(id, "told", "leadership transfer timeout")
	s.fail(id, "FAILED", "leadership transfer timeout")
}

const differ = " by index and term (but entry 7 is set x=n2 on n2 and set x=n1 on n1)"

// truths are instants that are easy to describe wrongly.
var truths = []instant{
	{"another entry of the same term", "n2 has entries 6–7 already" + differ + ", and says so to n1", func(s *script) {
		both(s)
		_, f := call(s, "entries 6..7", 5, 2, 2)
		s.wait()
		s.move(f, "processing", "DONE")
	}},
	{"a second copy of another entry", "n2 has entry 7 already" + differ + " and says yes again; nobody waits for the response to a second copy", func(s *script) {
		both(s)
		rpc, _ := call(s, "entries 7..7", 6, 2, 1)
		f := second(s, rpc)
		s.wait()
		s.move(f, "processing", "DONE")
	}},
	{"the same entry before another one", "n2 has entry 6 already, and says so to n1", func(s *script) {
		both(s)
		_, f := call(s, "entries 6..6", 5, 2, 1)
		s.wait()
		s.move(f, "processing", "DONE")
	}},
	{"logs that raft takes for equal", "n2 answers n1 that their logs are equal up to entry 7" + differ, func(s *script) {
		both(s)
		_, f := call(s, "no entries", 7, 2, 0)
		s.wait()
		s.move(f, "processing", "DONE")
	}},
	{"an entry after another one", "n2's log matches n1's up to entry 7" + differ + ", so n2 will write entry 8 to disk", func(s *script) {
		both(s)
		_, f := call(s, "entries 8..8", 7, 2, 1)
		s.wait()
		s.move(f, "processing")
		write := s.born("n2", "append", "start", "8..8", "1 entry")
		s.link(f, write, "stores by")
		s.move(write, "pending")
		s.move(f, "appending")
	}},
	{"a response for another entry", "n2 confirms to n1 that it has entry 7" + differ + " on its disk, which makes a majority, 2 of 3", func(s *script) {
		both(s)
		rpc, _ := call(s, "entries 7..7", 6, 2, 1)
		s.move(rpc, "answered")
		s.wait()
		s.move(rpc, "DONE")
	}},
	{"a response after the majority", "n3 confirms to n1 that it has entry 7 on its disk: 3 of 3 have entry 7", func(s *script) {
		both(s)
		rpc, _ := call(s, "entries 7..7", 6, 2, 1)
		s.move(rpc, "answered", "DONE")
		late := s.born("n1", "append-rpc", "sent", "n1>n3", "entries 7..7")
		s.num(late, "term", 2)
		s.num(late, "prev-index", 6)
		s.num(late, "entries", 1)
		s.move(late, "delivered", "answered")
		s.wait()
		s.move(late, "DONE")
	}},
	{"a response without entries", "n1 hears from n2 that their logs are equal up to entry 7" + differ, func(s *script) {
		both(s)
		rpc, _ := call(s, "no entries", 7, 2, 0)
		s.move(rpc, "answered")
		s.wait()
		s.move(rpc, "DONE")
	}},
	{"a majority with another entry", "n1 commits entry 7: n2's response completes a majority (n1 and n2, 2 of 3) with it" + differ + " on disk. n1 has not told the others yet", func(s *script) {
		both(s)
		rpc, _ := call(s, "entries 7..7", 6, 2, 1)
		s.move(rpc, "answered")
		s.wait()
		s.move(rpc, "DONE")
		s.move(5, "committed")
	}},
	{"two leaders of a term", "n1 steps down as leader of term 2: n3 leads in the same term; n1 writes that term to its disk before it answers", func(s *script) {
		f := s.born("n1", "append-follower", "received", "n3>n1", "no entries")
		s.num(f, "term", 2)
		s.wait()
		s.move(f, "processing")
		s.move(1, "follower")
		s.move(s.born("n1", "meta", "start", "CurrentTerm", "term 2"), "writing")
	}},
	{"a term that is not new", "n2 has its term 2 on its disk", func(s *script) {
		id := s.born("n2", "meta", "start", "CurrentTerm", "term 2")
		s.move(id, "writing")
		s.wait()
		s.move(id, "DONE")
	}},
	{"the term of a node that starts", "n4 writes its term 2 to its disk", func(s *script) {
		s.born("n4", "node", "follower", "n4", "")
		s.wait()
		s.move(s.born("n4", "meta", "start", "CurrentTerm", "term 2"), "writing")
	}},
	{"a vote that the disk forgot", "n2 votes for n1 in term 2, now that its vote is on disk. It knows no other leader, " +
		"its disk no longer says that it voted for n3 in that term, and n1's log is at least as up to date as its own", func(s *script) {
		for _, who := range []string{"n3", "n1"} {
			for _, label := range []string{"vote in term 2", "vote for " + who} {
				s.move(s.born("n2", "meta", "start", "LastVote", label), "writing", "DONE")
			}
		}
		id := s.born("n2", "vote", "received", "n1>n2", "term 2")
		s.num(id, "term", 2)
		s.move(id, "processing")
		s.wait()
		s.move(id, "DONE")
	}},
	{"a vote that only the disk knows of", "n2's disk says that it voted for n1 in term 3, so it says yes without comparing logs", func(s *script) {
		s.asked("n1", "n2", "its disk says it voted for n1 in this term", "DONE")
	}},
	{"a vote for itself that only the disk knows of", "n2 denies n1 the vote for term 3: n2's disk says that it voted for itself in that term", func(s *script) {
		s.asked("n1", "n2", "its disk says it voted for n2 in this term", "REJECTED")
	}},
	{"a vote for a leadership transfer", "n3 votes for n2 in term 3, now that its vote is on disk. n2 was told to campaign (TimeoutNow), so n3 may vote even if it knows a leader. " +
		"It has given no other vote in that term, and n2's log is at least as up to date as its own", func(s *script) {
		s.num(s.asked("n2", "n3", "", ""), "transfer", 1)
		s.move(s.last, "DONE")
	}},
	{"the leader of a candidate's own term", "n2 gives up its election for term 3: n1 leads term 2", func(s *script) {
		s.move(2, "candidate")
		e := s.born("n2", "election", "prevote", "term 3", "")
		_, f := call(s, "no entries", 0, 0, 0)
		s.wait()
		s.move(f, "processing")
		s.move(2, "follower")
		s.fail(e, "LOST", "")
	}},
	{"a TimeoutNow of a follower", "n2 hears that n1 begins an election", func(s *script) {
		id := s.born("n2", "timeout-now", "sent", "n2>n1", "timeout now")
		s.move(id, "delivered", "answered")
		s.wait()
		s.move(id, "DONE")
	}},
	{"a node that went down", "n1 gets no response from n2 to entry 7: n2 went down before it answered; it will try again", func(s *script) {
		rpc, _ := call(s, "entries 7..7", 6, 2, 1)
		s.wait()
		s.fail(rpc, "FAILED", "connection reset: n2 went down")
	}},
	{"a broken connection", "n1 gets no response from n2 to entry 7: the connection broke; it will try again", func(s *script) {
		rpc, _ := call(s, "entries 7..7", 6, 2, 1)
		s.wait()
		s.fail(rpc, "FAILED", "connection reset by peer")
	}},
	{"a node that restarted", "n1 gets no response from n2 to entry 7: n2 has restarted, which ended the connection; it will try again", func(s *script) {
		rpc, _ := call(s, "entries 7..7", 6, 2, 1)
		s.wait()
		s.fail(rpc, "FAILED", "connection reset: n2 has restarted")
	}},
	{"a failed request that raft takes for contact", "n1 steps down as leader of term 2: its lease (LeaderLeaseTimeout=500ms) has expired; n1 has heard nothing from n2 for at least 1ms and from n3 for 5ms. " +
		"The real silence is longer, because raft mistook a failed request for a response", func(s *script) {
		rpc, _ := call(s, "entries 7..7", 6, 2, 1)
		s.num(rpc, "pipelined", 1)
		s.fail(rpc, "FAILED", "rpc timeout after 500ms")
		s.wait()
		for _, line := range []string{"failed to contact: server-id=n2 time=1ms", "failed to contact: server-id=n3 time=5ms", "failed to contact quorum of nodes, stepping down"} {
			s.add(sm.Event{Type: sm.Log, Node: "n1", Key: "WARN", Text: line})
		}
		s.move(1, "follower")
	}},
	{"a read that finds a newer term", "n1 steps down as leader of term 2: a peer's response shows a newer term during VerifyLeader", func(s *script) {
		s.add(sm.Event{Type: sm.Log, Node: "n1", Key: "WARN", Text: "new leader elected, stepping down"})
		s.move(1, "follower")
	}},
	{"a crash in the midst of a write", "n1, the leader of term 2, crashes while writing entry 7: nothing of that reached its disk", func(s *script) {
		a := s.born("n1", "append", "start", "7..7", "1 entry")
		s.move(a, "pending", "writing")
		s.wait()
		s.move(1, "CRASHED")
		s.event(a, sm.Event{Type: sm.Abandoned})
	}},
	{"why a candidate was not elected", "n2 gives up its election for term 3: n1 leads term 2. Before that, n3 had refused to vote for it " +
		"(n3's log reaches entry 9, n2's ends with entry 8)", func(s *script) {
		s.born("n3", "entry", "stored", "2/9", "set x=1")
		s.move(2, "candidate")
		e := s.born("n2", "election", "voting", "term 3", "")
		rpc := s.born("n2", "vote-rpc", "sent", "n2>n3", "term 3")
		s.link(e, rpc, "asks")
		vote := s.born("n3", "vote", "received", "n2>n3", "term 3")
		s.link(rpc, vote, "arrives as")
		s.num(vote, "last-index", 8)
		s.text(vote, "reason", "our last index is greater")
		s.move(vote, "processing", "REJECTED")
		s.move(rpc, "delivered", "answered")
		s.fail(rpc, "REJECTED", "")
		_, f := call(s, "no entries", 0, 0, 0)
		s.wait()
		s.move(f, "processing")
		s.move(2, "follower")
		s.fail(e, "LOST", "")
	}},
	{"a node that went down behind a cut link", "n1 gets no response from n2 to entry 7 (rpc timeout after 500ms): n2 went down before it answered; it will try again", func(s *script) {
		rpc, f := call(s, "entries 7..7", 6, 2, 1)
		s.move(2, "CRASHED")
		s.event(f, sm.Event{Type: sm.Abandoned})
		s.wait()
		s.fail(rpc, "FAILED", "rpc timeout after 500ms")
	}},
	{"a crash after a snapshot", "n2, a follower, crashes right after its disk is done with saving its snapshot up to entry 6: that will be there when it starts again, although it never reported it", func(s *script) {
		id := s.born("n2", "snapshot", "start", "2/6", "due")
		s.num(id, "index", 6)
		s.text(id, "fault", "crashes by rule 1, when it is done")
		s.wait()
		s.text(2, "reason", "it was to crash after this snapshot")
		s.move(2, "CRASHED")
		s.event(id, sm.Event{Type: sm.Abandoned})
	}},
	{"a crash after a truncation", "n2, a follower, crashes right after its disk is done with removing entries 5–6: its log no longer has them", func(s *script) {
		id := s.born("n2", "truncate", "start", "5..6", "2 entries")
		s.wait()
		s.text(id, "fault", "crashed, when it is done")
		s.text(2, "reason", "it was to crash after this truncate")
		s.move(2, "CRASHED")
		s.event(id, sm.Event{Type: sm.Abandoned})
	}},
	{"a crash that is still to come", "an injected fault (rule 1) will have n2 crash before n2's truncation of entries 5–6 is done", func(s *script) {
		id := s.born("n2", "truncate", "start", "5..6", "2 entries")
		s.wait()
		s.text(id, "fault", "crashes by rule 1, before it is done")
	}},
	{"a transfer to a node that lags", `n1 answers the request to hand over its leadership: "leadership transfer timeout" ` +
		"(the other node did not have the whole log within ElectionTimeout)", func(s *script) { s.transferTimeout() }},
	{"a transfer to a node that wins no election", `n1 answers the request to hand over its leadership: "leadership transfer timeout" ` +
		"(the other node was sent TimeoutNow, but did not take over within ElectionTimeout)", func(s *script) { s.transferTimeout("sent") }},
	{"an empty log", "n2 rejects AppendEntries 7 from n1: entry 6, which comes before, is missing: n2's log is empty; n1 will try from 1", func(s *script) {
		rpc, f := call(s, "entries 7..7", 6, 2, 1)
		s.wait()
		s.move(f, "processing")
		s.text(f, "reason", "previous entry 6 missing: the log ends at 0")
		s.move(f, "REJECTED")
		s.due(rpc, "answered")
	}},
	{"a change that no log holds", `n1 answers the request to remove n2: "EIO": no log holds it; n1 cannot write entry 3 to its disk: EIO`, func(s *script) {
		id := s.born("n1", "config-change", "start", "", "remove n2")
		e := s.born("n1", "entry", "created", "2/3", "configuration n1 n3")
		s.link(id, e, "appends")
		s.move(id, "appended")
		a := s.born("n1", "append", "start", "3..3", "1 entry")
		s.move(a, "pending", "writing")
		s.wait()
		s.fail(a, "FAILED", "EIO")
		s.fail(e, "FAILED", "EIO")
		s.text(id, "told", "EIO")
		s.text(id, "stored", "unknown")
		s.fail(id, "FAILED", "EIO")
	}},
	{"a change that may come", `n1 answers the request to remove n2: "leadership lost while committing log": it may still take effect`, func(s *script) {
		id := s.born("n1", "config-change", "start", "", "remove n2")
		s.link(id, s.born("n1", "entry", "stored", "2/3", "configuration n1 n3"), "appends")
		s.move(id, "appended")
		s.wait()
		s.text(id, "told", "leadership lost while committing log")
		s.text(id, "stored", "unknown")
		s.fail(id, "FAILED", "leadership lost while committing log")
	}},
}

func TestTruths(t *testing.T) { checkInstants(t, truths) }
