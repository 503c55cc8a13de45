package narrate_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// clusterTrace returns the trace of two nodes, without the lines that match.
func clusterTrace(t *testing.T, without string) *replay.Timeline {
	t.Helper()
	text, err := os.ReadFile(repo.Root + "/testdata/traces/dqlite-cluster.trace")
	if err != nil {
		t.Fatal(err)
	}
	lines := slices.DeleteFunc(strings.SplitAfter(string(text), "\n"), regexp.MustCompile(without).MatchString)
	if without == followerThread {
		renumber(lines)
	}
	path := filepath.Join(t.TempDir(), "x.trace")
	if err := os.WriteFile(path, []byte(strings.Join(lines, "")), 0o600); err != nil {
		t.Fatal(err)
	}
	return timelinetest.Recorded(t, path)
}

const followerThread = " 007102 "

// renumber numbers the machines without holes, as a process of its own does. A hole would mean lost lines.
func renumber(lines []string) {
	id, numbers := regexp.MustCompile(`(sm_| )id: \d+`), map[string]int{}
	for i := range lines {
		lines[i] = id.ReplaceAllStringFunc(lines[i], func(text string) string {
			key, old, _ := strings.Cut(text, ": ")
			if numbers[old] == 0 {
				numbers[old] = len(numbers) + 1
			}
			return fmt.Sprint(key, ": ", numbers[old])
		})
	}
}

// The path of a write has the leader's disk or the follower, whichever the commit waited for.
func TestTracedPaths(t *testing.T) {
	const viaFollower = "waiting to send 50, to n2 150, n2's raft 20, n2's disk 500, n2's raft 20, reply from n2 150"
	for _, c := range []struct {
		name, without string
		write         int
		want          string // in µs
	}{
		{"one voter", "^$", 1, "n1's disk 590"},
		{"the follower is last", "^$", 3, viaFollower},
		{"the leader is last", "^$", 4, "n1's disk 2000"},
		{"the leader never stores it", `27\.02070`, 3, viaFollower},
		{"the follower has no trace", followerThread, 3, "waiting to send 50, to n2 and back 840"},
	} {
		v := clusterTrace(t, c.without).View()
		var parts []string
		for _, p := range latency.Path(v, v.Nth(catalog.Exec, c.write).Machine) {
			if p.Stage >= latency.LeaderDisk && p.Stage < latency.ToCommit {
				parts = append(parts, fmt.Sprintf("%s %d", p.WritePart.Name(), p.Took/1000))
			}
		}
		if got := strings.Join(parts, ", "); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

// Whichever lines are missing, no sentence explains dqlite with hashicorp/raft, takes a gap for a failure, or has a number that is unknown.
func TestTracedWords(t *testing.T) {
	untrue := regexp.MustCompile(`(?i)hashicorp|goroutine|timeout|lease\b|backoff|FSM|simulated|went down|not started|is broken|(term|entry) 0`)
	for _, without := range []string{"^$", " 007101 ", " 007102 ", `27\.0[01]`, "recvAppendEntries", "convertSetState"} {
		run := clusterTrace(t, without)
		for i := range run.Events() {
			v := run.At(run.EndOfInstant(i))
			h, why := narrate.Describe(v, run.Machine(run.Event(i).Machine), nil)
			said := []string{h.Text, h.More, why, narrate.TellInstant(run, i, v.Events()), narrate.Notable(run, i), narrate.Brief(v, i), narrate.Explain(v, nil)}
			for _, node := range v.Roster() {
				said = append(said, narrate.ActivityOf(v, node).Text)
			}
			if k := slices.IndexFunc(said, untrue.MatchString); k >= 0 {
				t.Fatalf("without %q, at event %d: %s", without, i, said[k])
			}
		}
	}
}
