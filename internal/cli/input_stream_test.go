//go:build slow

package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
)

// troubled has all kinds of calls, a lost write, a crash, snapshots and wrong data. In the middle, a known bug breaks a safety rule
// and a liveness rule. At the end, a disk hangs.
const troubled = `cluster seed=2 SnapshotInterval=20s SnapshotThreshold=100 TrailingLogs=100 leader=n3
run until leader
client rate=25 set=3 get=2 incr=1 append=1 cas=1 retry=on
advance 4s
crash n1
advance 2s
restart n1
advance 3s
cut n3 | n1 n2
write n3 set a 1
write n3 set b 2
write n3 set c 3
run until leader n1 or leader n2
write leader set x 1 wait
fail append n3 count=1
heal
run until violation follower-catches-up
crash n3
restart n3
advance 3s
fail apply n3 count=1
advance 2s
hold append n1
advance 8s
`

func recordTroubled(t *testing.T) (path string) {
	t.Helper()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	path = filepath.Join(t.TempDir(), "troubled.rsc")
	if status, out, errs := call(t.Context(), troubled, "run", "--record", path, "-"); status != statusFailed {
		t.Fatalf("status %d\n%s%s", status, out, errs)
	}
	return path
}

// allOutput returns all that a command gives. With --server-logs, that includes the files.
func allOutput(t *testing.T, path, line string) string {
	dir := filepath.Join(filepath.Dir(path), "logs")
	defer os.RemoveAll(dir)
	status, out, errs := command(t, append(strings.Fields(strings.ReplaceAll(line, "DIR", dir)), path)...)
	files, _ := filepath.Glob(filepath.Join(dir, "*"))
	for _, name := range files {
		text, _ := os.ReadFile(name)
		out += string(text)
	}
	return fmt.Sprintf("%s%sstatus %d", out, errs, status)
}

func TestStreamsAreTheSameInTinyWindows(t *testing.T) {
	tier.FullOnly(t)
	path := recordTroubled(t)
	// The first check has no index yet. The other commands leave one in the cache.
	lines := []struct{ line, has, want string }{
		{line: "check", has: "see raftscope bug stuck-follower"},
		{line: "history", has: "is lost"},
		{line: "check", has: "stuck at the end"},
		{line: "check --json", has: `"follower-catches-up"`},
		{line: "check --from 13s --to -9s", has: "1 violation;"},
		{line: "check --to 8s", has: "no invariant is broken;"},
		{line: "history --json --from 5s --at 20s", has: `"may take effect"`},
		{line: "events", has: "COMPACTED"},
		{line: "events --json --from 12s --to 13s", has: `"TRUNCATED"`},
		{line: "events --notable", has: "leader"},
		{line: "events --explain", has: "> heal"},
		{line: "events --filter slow>5ms --at 30000", has: "exec#"},
		{line: "events --filter state:COMPACTED", has: "entry#"},
		{line: "logs --server-logs DIR --from 3s", has: "entering leader state"},
		{line: "export --to ndjson -o - --from 9s --to 10s", has: `"kind":"node"`},
	}
	if !tier.Full() {
		lines = lines[:3] // without an index, to build it, and to use it
	}
	for i, c := range lines {
		if lines[i].want = allOutput(t, path, c.line); !strings.Contains(lines[i].want, c.has) {
			t.Errorf("%s lacks %q:\n%.2000s", c.line, c.has, lines[i].want)
		}
	}
	windowtest.Tiny(t, 2000)
	for _, c := range lines {
		got, want := strings.Split(allOutput(t, path, c.line), "\n"), strings.Split(c.want, "\n")
		for i := range got { // both end with the status
			if got[i] != want[i] {
				t.Errorf("%s, line %d:\n got %s\nwant %s", c.line, i+1, got[i], want[i])
				break
			}
		}
	}
	r, err := readRecording(t.Context(), []string{path}, readFlags{}, os.Stderr)
	if err != nil || len(r.run.Windows()) < 10 || window.ExactFrom(r.timeline) == 0 {
		t.Errorf("the run is not long: %v", err)
	}
}

func TestExportOfAPart(t *testing.T) {
	tier.FullOnly(t)
	path := recordTroubled(t)
	windowtest.Tiny(t, 2000)
	for _, f := range exportFormats() {
		out := filepath.Join(t.TempDir(), f.example)
		status, says, errs := command(t, "export", path, "--to", f.name, "-o", out, "--from", "30s", "--to", "31s")
		if f.name == "recording" { // it needs the beginning
			if status != statusInput {
				t.Errorf("a recording without its beginning: status %d", status)
			}
			status, says, errs = command(t, "export", path, "--to", f.name, "-o", out, "--to", "31s")
		}
		if status != statusOK || strings.Contains(errs, "warning") {
			t.Errorf("%s: status %d\n%s%s", f.name, status, says, errs)
		}
		if page, _ := os.ReadFile(out); f.name == "html" && !strings.Contains(string(page), "a part of a run. Its table, metrics and trees leave out what had ended before 30") {
			t.Error("the page does not say that it has only a part")
		}
	}
	numbers := func(args ...string) (all []uint64) {
		_, out, _ := command(t, append(args, path, "--from", "30s", "--to", "31s")...)
		for line := range strings.Lines(out) {
			var e struct{ Seq, At uint64 }
			if json.Unmarshal([]byte(line), &e); e.At >= 30e9 && e.Seq > 0 {
				all = append(all, e.Seq)
			}
		}
		return all
	}
	if got, want := numbers("export", "--to", "ndjson", "-o", "-"), numbers("events", "--json", "--real"); len(want) == 0 || !slices.Equal(got, want) {
		t.Errorf("the part has %d events, and the export %d", len(want), len(got))
	}
}
