package narrate_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm"
)

// comings are what comes next in a cluster in which n1 leads term 2. Lines begin with the time in ms.
var comings = []struct {
	name string
	play func(*script)
	want []string
}{
	{"only heartbeats", func(s *script) {
		s.text(1, "leader", "n1")
		s.text(2, "leader", "n1")
		s.num(s.born("n1", "replication", "sequential", "n1>n2", "term 2"), "heartbeat-interval", 100e6)
	}, []string{"0 Only heartbeats: n1 sends the next one within 200 ms."}},
	{"a wait that a heal does not shorten", func(s *script) {
		r := s.born("n1", "replication", "sequential", "n1>n3", "term 2")
		s.num(r, "failures", 10)
		s.due(r, "backoff")
	}, []string{"2 n1 tries to reach n3 again by then."}},
	{"a deadlock", func(s *script) {
		s.move(s.born("n1", "replication", "sequential", "n1>n3", "term 2"), "pipelining", "stuck")
	}, []string{"0 Only heartbeats and timers."}},
	{"the same on two nodes", func(s *script) {
		for _, to := range []string{"n2", "n3"} {
			s.due(s.born("n1", "append-rpc", "sent", "n1>"+to, "entries 4..6"), "sent")
		}
		for _, node := range []string{"n2", "n3"} {
			s.due(s.born(node, "append", "start", "2..3", ""), "writing")
		}
	}, []string{"2 Entries 4–6 reach n2 and n3.", "2 Entries 2–3 are on n2's and n3's disks."}},
	{"what is held comes last", func(s *script) {
		s.num(s.born("n2", "append", "start", "4..6", ""), "held", 1)
		s.text(s.last, "held-by", "hand")
		s.num(s.born("n3", "append", "start", "4..6", ""), "held", 1)
		s.text(s.last, "held-by", "rule 2")
		s.due(s.born("n1", "meta", "start", "CurrentTerm", "term 3"), "writing")
	}, []string{"2 Term 3 is on n1's disk.", "0 You are holding n2's write of entries 4–6.", "0 An injected fault (rule 2) is holding n3's write of entries 4–6."}},
	{"a frozen node", func(s *script) {
		s.num(2, "frozen", 1)
		s.num(s.born("n2", "append", "start", "4..6", ""), "held", 1)
	}, []string{"0 n2 is frozen."}},
	{"a write that will fail", func(s *script) {
		s.due(s.born("n2", "append", "start", "4..4", ""), "writing")
		s.text(s.last, "fault", "fails by rule 1, when it is done: EIO")
	}, []string{"2 n2's write of entry 4 fails."}},
	{"a client in the background", func(s *script) {
		s.add(sm.Event{Type: sm.Note, Text: "client 1 starts"})
	}, []string{"0 The client in the background sends its next request."}},
	{"no client anymore", func(s *script) {
		s.add(sm.Event{Type: sm.Note, Text: "client 1 starts"})
		s.add(sm.Event{Type: sm.Note, Text: "client 1 stops"})
	}, []string{"0 Only heartbeats and timers."}},
	{"a leader without followers", func(s *script) {
		s.add(sm.Event{Type: sm.Command, Text: "cut n1 | n2 n3"})
	}, []string{"0 n1 steps down, because it reaches no majority.", "0 n2 or n3 starts an election, because it hears from no leader."}},
	{"work without a due time, which is no all-clear either", func(s *script) {
		s.move(s.born("n1", "append", "start", "4..6", ""), "writing")
	}, nil},
	{"a kind of a later version", func(s *script) {
		s.num(s.born("n1", "gadget", "idle", "", "\x1b[2Jblue"), "due", int64(s.at)+2e6)
	}, []string{"2 gadget#4 ([2Jblue) continues."}},
}

func TestRequestOfACrashedLeaderComesNext(t *testing.T) {
	run := scenariotest.Lines(t, "cluster leader=n1 ; run until leader ; advance 200ms ; write n1 set x 1 ; run until n1:2/3 stored ; advance 100us ; crash n1")
	next := narrate.Forecast(run.View(), 9)
	if len(next) != 2 || !strings.HasPrefix(next[0].Text, "Entry 3 reaches n") || next[1].At < next[0].At {
		t.Errorf("got %v, want the arrivals on n2 and n3", next)
	}
}

func TestComing(t *testing.T) {
	for _, c := range comings {
		t.Run(c.name, func(t *testing.T) {
			s := newScript(t)
			s.node("n1", "leader", 2)
			s.node("n2", "follower", 2)
			s.node("n3", "follower", 2)
			s.wait()
			c.play(s)
			v := s.timeline().View()
			next := narrate.Forecast(v, 9)
			var got []string
			for _, n := range next {
				got = append(got, fmt.Sprint(max(0, n.At-v.Now())/1e6, " ", n.Text))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("\ngot  %q\nwant %q", got, c.want)
			}
			if first := narrate.Forecast(v, 1); !slices.Equal(first, next[:min(1, len(next))]) {
				t.Errorf("one line is %v", first)
			}
		})
	}
	if got := narrate.Forecast(replay.NewTimeline().View(), 1); len(got) != 1 || got[0].Text != "Nothing: no node has started." {
		t.Errorf("before the start: %v", got)
	}
}

// Random histories get clean text, whatever they contain.
func TestComingNonsense(t *testing.T) {
	rnd := rand.NewChaCha8([32]byte{})
	b := make([]byte, 2000)
	for range 100 {
		rnd.Read(b)
		tl := fabricate(t, b)
		for to := 0; to < tl.Events(); to += 7 {
			for _, n := range narrate.Forecast(tl.At(to), 99) {
				if n.Text == "" || strings.ContainsFunc(n.Text, unicode.IsControl) || !utf8.ValidString(n.Text) {
					t.Fatalf("%q is no text", n.Text)
				}
			}
		}
	}
}
