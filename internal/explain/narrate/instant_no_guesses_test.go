package narrate_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/sequence"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Each of these instants lacks the evidence for its usual cause.
func TestInstantsGuessNoCause(t *testing.T) {
	checkInstants(t, []instant{
		{"a candidate", "n2 becomes candidate", func(s *script) { s.move(2, "candidate") }},
		{"a message without an arrival time", "n1 sends entry 7 to n2", func(s *script) {
			s.born("n1", "append-rpc", "sent", "n1>n2", "entries 7..7")
		}},
		{"a response without an arrival time", "n2 has entry 7 already, and says so to n1", func(s *script) {
			rpc, follower := call(s, "entries 7..7", 6, 2, 1)
			s.wait()
			s.move(follower, "processing", "DONE")
			s.move(rpc, "answered")
		}},
		{"a snapshot", "n2 writes its snapshot up to entry 9 to its disk", func(s *script) {
			s.num(s.born("n2", "snapshot", "start", "2/9", ""), "index", 9)
		}},
		{"a rejection without a pipeline", "n1 learns that n2 rejected its snapshot", func(s *script) {
			rpc := s.born("n1", "install-rpc", "sent", "n1>n2", "")
			s.num(rpc, "term", 2)
			s.move(rpc, "delivered", "answered")
			s.wait()
			s.move(rpc, "REJECTED")
		}},
		{"a start that fails", `n2 cannot start: raft returns an error. NewRaft returns "failed to load current term"`, func(s *script) {
			s.text(2, "reason", catalog.Crash{Cause: catalog.CrashNoStart, Text: "failed to load current term"}.String())
			s.move(2, catalog.Crashed)
		}},
	})
}

// In each of these runs, the usual explanation is wrong.
func TestViewsSayWhatHappened(t *testing.T) {
	tier.Slow(t)
	const written = "\nrun until leader\nwrite n1 set x 1 wait\nadvance 200ms\n"
	for _, c := range []struct{ name, options, commands, want, never string }{
		{"a snapshot waits for its bytes", "nodes=1 TrailingLogs=0 snapshot-size=1MB bandwidth=100Mbit",
			"snapshot n1 wait ; add voter n2 ; advance 1s",
			"n2's disk begins to write its snapshot", "waits for earlier disk operations"},
		{"the restore of a backup is held", "",
			"snapshot n1 wait ; hold restore n1 ; restore from=n1 ; advance 100ms",
			"raft's main goroutine waits for it", "the start of n1"},
		{"an apply is held", "",
			"hold apply n2 ; write n1 set x 2 wait ; advance 200ms",
			"n2's apply of entry 4 is held.", "disk write is held"},
		{"a frozen node writes", "",
			"write n1 set x 2 ; run until append@n2 writing ; freeze n2 ; advance 100ms",
			"to disk. n2 is frozen.", "You hold n2's disk"},
		{"data has diverged", "",
			"corrupt apply n2 ; write n1 set x 2 wait ; advance 200ms",
			"the data differs. n2's data has diverged", "All logs are the same"},
		{"a candidate has no rival", "PreVoteDisabled=true",
			"partition n3 ; advance 5s",
			"It tries again in a new term.", "collide"},
		{"a healed link stays useless", "",
			"partition n3 ; drop message n1>n3 ; heal ; advance 10ms",
			"no link is cut anymore", "works again"},
		{"a compaction fails", "TrailingLogs=0",
			"fail compact n1 ; snapshot n1 ; advance 100ms",
			"it keeps its snapshot", "no harm"},
	} {
		t.Run(c.name, func(t *testing.T) {
			said := wordsOfAllViews(scenariotest.Lines(t, "cluster leader=n1 "+c.options+written+c.commands))
			if !strings.Contains(said, c.want) {
				t.Errorf("no view says %q", c.want)
			}
			if strings.Contains(said, c.never) {
				t.Errorf("a view says %q", c.never)
			}
		})
	}
}

// wordsOfAllViews returns what is said during a run, and the headlines at its end.
func wordsOfAllViews(run *replay.Timeline) string {
	v := run.View()
	said := []string{allWords(run, nil)}
	for i := range run.Events() {
		said = append(said, narrate.Brief(v, i))
	}
	for _, m := range v.Machines() {
		said = append(said, narrate.Explain(v, m))
	}
	var logs logdiff.Logs
	logs.Read(v, func(node string) string { return node })
	for _, h := range []narrate.Headline{logs.Headline(), sequence.Headline(v)} {
		said = append(said, h.Text+" "+h.More)
	}
	return strings.Join(said, "\n")
}

func TestRemovalWithoutARequestIsNoConflict(t *testing.T) {
	s := newScript(t)
	s.node("n1", "leader", 2)
	s.text(s.node("n2", "follower", 2), "leader", "n1")
	entry := s.born("n2", "entry", "stored", "2/4", "set x=1")
	s.link(s.born("n2", "compact", "start", "1..4", ""), entry, catalog.Removes)
	s.move(entry, catalog.Truncated)
	run := s.timeline()
	if why := narrate.Explain(run.View(), run.Machine(entry)); why != "" {
		t.Errorf("got %q", why)
	}
}
