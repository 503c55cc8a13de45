package narrate_test

import (
	"testing"
	"time"

	"raftscope/sm"
)

// replicates starts n1's replication to n2.
func replicates(s *script) sm.ID {
	id := s.born("n1", "replication", "sequential", "n1>n2", "term 2")
	s.wait()
	return id
}

// backsOff moves a replication to backoff after some failures.
func backsOff(s *script, id sm.ID, failures int64, wait time.Duration) {
	s.num(id, "failures", failures)
	s.move(id, "backoff")
	s.events[len(s.events)-1].Due = s.at + sm.Time(wait)
}

// steps makes n1 step down after a second without an answer.
func steps(s *script, heartbeats time.Duration) {
	s.num(s.born("n1", "replication", "sequential", "n1>n2", "term 2"), "heartbeat-interval", int64(heartbeats))
	s.wait()
	s.add(sm.Event{Type: sm.Log, Node: "n1", Key: "WARN", Text: "failed to contact: server-id=n2 time=1.002s"})
	s.add(sm.Event{Type: sm.Log, Node: "n1", Key: "WARN", Text: "failed to contact quorum of nodes, stepping down"})
	s.move(1, "follower")
}

var replications = []instant{
	{"a long backoff", "n1 waits at most 5.12s before it sends to n2 again (backoff after 11 failures in a row)", func(s *script) {
		backsOff(s, replicates(s), 11, 5120*time.Millisecond)
	}},
	{"a short backoff alone", "n1 will soon send to n2 again", func(s *script) { backsOff(s, replicates(s), 1, 10*time.Millisecond) }},
	{"a short backoff beside something else", "n1 steps down as leader of term 2", func(s *script) {
		backsOff(s, replicates(s), 1, 10*time.Millisecond)
		s.move(1, "follower")
	}},
	{"stuck", "n1 will send n2 no more entries while it leads: a deadlock in hashicorp/raft (replication#4). Heartbeats continue, so n2 does not start an election. Transfer the leadership, or kill and restart n1", func(s *script) {
		id := replicates(s)
		s.move(id, "pipelining")
		s.wait()
		s.move(id, "stuck")
	}},
	{"a lease that is too short", "n1 steps down as leader of term 2: its lease (LeaderLeaseTimeout=500ms) has expired; n1 has heard nothing from n2 for 1.002s. " +
		"But no heartbeat was due: it sends one every 3s to 6s (a tenth to a fifth of HeartbeatTimeout), and its lease is shorter than that", func(s *script) {
		steps(s, 3*time.Second)
	}},
	{"a lease that is long enough", "n1 steps down as leader of term 2: its lease (LeaderLeaseTimeout=500ms) has expired; n1 has heard nothing from n2 for 1.002s", func(s *script) {
		steps(s, 100*time.Millisecond)
	}},
	{"a client before the reasons", `n1 steps down as leader of term 2: its lease (LeaderLeaseTimeout=500ms) has expired; the client of set x 1 is told "leadership lost": ` +
		"nothing was stored, but the client cannot know that; n1 has heard nothing from n2 for 1.002s", func(s *script) {
		id := s.born("n1", "exec", "start", "1", "set x 1")
		steps(s, 100*time.Millisecond)
		s.fail(id, "FAILED", "leadership lost")
	}},
	{"over", "n1 ends its replication to n2", func(s *script) { s.move(replicates(s), "STOPPED") }},
	{"nothing to snapshot", "n2 takes no snapshot: no entry has reached its FSM since the node started. No-ops never do. Raft tries again after SnapshotInterval", func(s *script) {
		id := s.born("n2", "snapshot", "start", "", "due")
		s.text(id, "why", "threshold")
		s.fail(id, "FAILED", "nothing new to snapshot")
	}},
	{"a configuration that is not applied", "n2 takes no snapshot: entry 9 changes the members, and its FSM is only at entry 7", func(s *script) {
		id := s.born("n2", "snapshot", "start", "", "asked for")
		s.text(id, "why", "asked")
		s.fail(id, "FAILED", "cannot take snapshot now, wait until the configuration entry at 9 has been applied (have applied 7)")
	}},
	{"an asked snapshot", "n2 takes the snapshot that it was asked for: it writes its snapshot up to entry 3 to its disk", func(s *script) {
		id := s.born("n2", "snapshot", "start", "2/3", "asked for")
		s.text(id, "why", "asked")
		s.num(id, "index", 3)
		s.due(id, "writing")
	}},
	{"a write during a transfer", `the client of set x 1 is told "leadership transfer in progress" (it takes no requests while it hands over its leadership): nothing was stored`, func(s *script) {
		id := s.born("n1", "exec", "start", "1", "set x 1")
		s.wait()
		s.text(id, "told", "leadership transfer in progress")
		s.text(id, "stored", "never")
		s.fail(id, "FAILED", "leadership transfer in progress")
	}},
	{"an entry that only a snapshot has", "n2 rejects AppendEntries 1–3 from n1: n2 has entry 1 in its snapshot only, and raft looks for it in the log. This ends when n1's own log lacks that entry too, since it sends a snapshot then", func(s *script) {
		rpc, f := call(s, "entries 1..3", 0, 0, 3)
		s.wait()
		s.move(f, "processing")
		s.text(f, "reason", "entry 1 compacted: raft looks for it in the log, which begins at 5")
		s.move(f, "REJECTED")
		s.due(rpc, "answered")
	}},
	{"an old entry below a snapshot", "n2 rejects AppendEntries 7 from n1: its entry 6 is of term 1, n1's of term 2 like the snapshot that n2 has. " +
		"Raft compares with the old entry, which is still in the log; n1 will try from 6. A snapshot up to entry 8 or later ends this", func(s *script) {
		for _, place := range []string{"1/6", "1/7", "1/8"} {
			s.born("n2", "entry", "stored", place, "set x=1")
		}
		s.text(2, "snapshot", "2/6")
		rpc, f := call(s, "entries 7..7", 6, 2, 1)
		s.wait()
		s.move(f, "processing")
		s.text(f, "reason", "previous term differs: entry 6 has term 1 here, 2 on the leader")
		s.move(f, "REJECTED")
		s.due(rpc, "answered")
	}},
	{"a vote by what raft remembers", "n2 votes for n3 in term 3, now that its vote is on disk. It knows no other leader, it has given no other vote in that term, and both logs end with entry 3 of term 2. It uses what its raft remembers: its disk ends with entry 4 of term 2", func(s *script) {
		s.born("n2", "entry", "stored", "2/3", "set x=1")
		s.born("n2", "entry", "stored", "2/4", "set x=2")
		s.num(2, "raft-last-index", 3)
		s.num(2, "raft-last-term", 2)
		s.wait()
		id := s.born("n2", "vote", "received", "n3>n2", "term 3")
		for key, v := range map[string]int64{"term": 3, "last-index": 3, "last-term": 2} {
			s.num(id, key, v)
		}
		s.move(id, "processing")
		s.wait()
		s.move(id, "DONE")
	}},
}

func TestReplications(t *testing.T) { checkInstants(t, replications) }
