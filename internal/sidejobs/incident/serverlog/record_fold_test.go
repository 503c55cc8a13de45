package serverlog

import (
	"bytes"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

// logOf returns the lines that line gives for 0 to n-1, a second apart.
func logOf(n int, line func(i int) string) []byte {
	var b bytes.Buffer
	for i := range n {
		at := time.Date(2025, 3, 9, 0, 0, i, 1e6, time.UTC)
		fmt.Fprintf(&b, "%s %s\n", at.Format("2006-01-02T15:04:05.000Z"), line(i))
	}
	return b.Bytes()
}

func endlessElections(i int) string {
	switch i % 3 {
	case 0:
		return fmt.Sprintf(`[INFO]  agent.server.raft: entering candidate state: node="Node at 10.1.0.1:8300 [Candidate]" term=%d`, 2+i/3)
	case 1:
		return fmt.Sprintf(`[ERROR] agent.server.raft: failed to make requestVote RPC: target="{Voter b 10.1.0.2:8300}" error="read tcp 10.1.0.1:%d->10.1.0.2:8300: i/o timeout"`, i)
	}
	return "[WARN]  agent.server.raft: Election timeout reached, restarting election"
}

// sevenServers lose their leader every 40 lines. Meanwhile, requests between random pairs fail in many ways.
func sevenServers(i int) string {
	const lines = 40
	term, random := 2+i/lines, rand.New(rand.NewPCG(0, uint64(i)))
	leader := rand.New(rand.NewPCG(1, uint64(term))).IntN(7)
	peer := (leader + 1 + random.IntN(6)) % 7
	self, other := fmt.Sprintf("Node at 10.1.0.%d:8300", leader), fmt.Sprintf("{Voter s%d 10.1.0.%d:8300}", peer, peer)
	err := []string{"EOF", "i/o timeout", "connection refused", "no route to host", "connection reset by peer"}[random.IntN(5)]
	say := func(level, format string, args ...any) string {
		return fmt.Sprintf("[%s] s%d.raft: %s", level, leader, fmt.Sprintf(format, args...))
	}
	switch at := i % lines; {
	case at == 0:
		return say("INFO", `entering candidate state: node="%s [Candidate]" term=%d`, self, term)
	case at < 4:
		return say("ERROR", `failed to make requestVote RPC: target=%q error=%q`, other, err)
	case at == 4:
		return say("INFO", `entering leader state: leader="%s [Leader]"`, self)
	case at == lines-2:
		return say("WARN", "failed to contact quorum of nodes, stepping down")
	case at == lines-1:
		return say("INFO", `entering follower state: follower="%s [Follower]" leader=`, self)
	case at%3 == 0:
		return say("INFO", "pipelining replication: peer=%q", other)
	case at%3 == 1:
		return say("ERROR", "failed to heartbeat to: peer=10.1.0.%d:8300 error=%q", peer, err)
	}
	return say("ERROR", "failed to appendEntries to: peer=%q error=%q", other, err)
}

func readWithin(t testing.TB, budget int, src io.Reader) *Story {
	r := newReader()
	defer r.spill.close()
	r.budget = budget
	if err := r.readFrom(t.Context(), &logFile{Path: "a.log"}, src); err != nil {
		t.Fatal(err)
	}
	s, err := r.story(t.Context(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestRepeatsAreFolded(t *testing.T) {
	s := readWithin(t, 1<<20, bytes.NewReader(logOf(1001, func(i int) string {
		if i == 600 {
			return `[INFO]  raft: pipelining replication: peer="{Voter b h2:1}"`
		}
		return fmt.Sprintf(`[ERROR] raft: failed to heartbeat to: peer=h2:1 error="read tcp h1:%d: i/o timeout"`, i)
	})))
	var got []string
	for _, e := range s.Events {
		got = append(got, fmt.Sprint(e.Kind, " ", e.Peer, " ", e.Count, " ", e.Until.Sub(e.At)))
	}
	if want := []string{"request-failed b 600 9m59s", "pipelining b 1 0s", "request-failed b 400 6m39s"}; !slices.Equal(got, want) {
		t.Errorf("got %q, expected %q", got, want)
	}
}

// TestThinningKeepsWhatMatters: the counts, both ends, and a rare line in the middle.
func TestThinningKeepsWhatMatters(t *testing.T) {
	tier.Slow(t)
	s := readWithin(t, 200<<10, bytes.NewReader(logOf(30000, func(i int) string {
		if i == 15001 {
			return `[ERROR] agent.server.raft: failed to persist vote: error="no space left on device"`
		}
		return endlessElections(i)
	})))
	checkStory(t, s)
	lines := 0
	for _, e := range s.Events {
		lines += e.Count
	}
	if gaps := s.Server("a").Gaps; lines != 30000 || len(gaps) == 0 || gaps[0].Why != GapThinned || s.Events[len(s.Events)-3].Term != 10001 {
		t.Errorf("the events stand for %d lines, and the gaps are %v", lines, gaps)
	}
	for i, want := range []string{
		"The storage of a failed once: no space left on device.",
		"a campaigned 10,000 times in 8.3 h, and no line of raft shows a leader in that time.",
	} {
		if got := s.Findings[i].Headline; got != want {
			t.Errorf("got %q, expected %q", got, want)
		}
	}
}

func TestThinningCountsRepeats(t *testing.T) {
	s := readWithin(t, 50<<10, bytes.NewReader(logOf(4000, func(i int) string { return endlessElections(min(i%4, 1)) })))
	failed := 0
	for _, e := range s.Events {
		if e.Kind == RequestFailed {
			failed += e.Count
		}
	}
	if failed != 3000 {
		t.Errorf("%d requests failed, expected 3000", failed)
	}
}

// TestAllLinesDiffer: nothing can be folded, and each line names a new server.
func TestAllLinesDiffer(t *testing.T) {
	tier.Slow(t)
	s := readWithin(t, 400<<10, bytes.NewReader(logOf(20000, func(i int) string {
		return fmt.Sprintf("[INFO]  raft: added peer, starting replication: peer=p%d", i)
	})))
	checkStory(t, s)
	if notes := strings.Join(s.Notes, " "); len(s.Servers) != maxServers || !strings.Contains(notes, "too many servers") || len(s.Events) > 5000 {
		t.Errorf("got %d servers and %q", len(s.Servers), notes)
	}
}

var (
	logMiB = flag.Int("log-mib", 16, "the size of each log in BenchmarkRead")
	logDir = flag.String("log-dir", "", "a directory in which BenchmarkRead only saves its logs, to time whole commands on them")
)

func BenchmarkRead(b *testing.B) {
	for name, line := range map[string]func(int) string{
		"only-raft":     endlessElections,
		"seven-servers": sevenServers,
		"other-errors": func(i int) string {
			if i%100 == 0 {
				return endlessElections(i / 100)
			}
			return "[ERROR] agent.http: Request denied: method=GET url=/v1/kv/app/config from=10.1.0.9:39940"
		},
		"one-percent": func(i int) string {
			if i%100 == 0 {
				return endlessElections(i / 100)
			}
			return "[DEBUG] agent.http: Request finished: method=GET url=/v1/kv/app/config from=10.1.0.9:39940 latency=654.32µs"
		},
	} {
		b.Run(name, func(b *testing.B) {
			log := logOf(*logMiB<<20/(len(logOf(300, line))/300), line)
			if *logDir != "" {
				if err := os.WriteFile(filepath.Join(*logDir, name+".log"), log, 0o666); err != nil {
					b.Fatal(err)
				}
				b.Skip("saved")
			}
			b.SetBytes(int64(len(log)))
			for b.Loop() {
				readWithin(b, newReader().budget, bytes.NewReader(log))
			}
		})
	}
}
