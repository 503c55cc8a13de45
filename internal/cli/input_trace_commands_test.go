package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
)

// slowTrace leaves out the statement that failed before it wrote anything.
const slowTrace = `1 write: ok. exec#1 took 1.21 ms. At 0.051 s, a truncation removed entries from
t7102's log.

   when (s)  ok  failed
0.000–0.001   1       0
      0.051  t7102 has removed entries

the slowest    ms  longest part    ms
write        1.21  t7101's disk  0.49  exec#1

an average write, 0.000–0.001 s                                      ms
executing                        ▂▂▂▂▂▂▂▂▂▂                        0.16
queue                            ··                                0.05
t7101's disk                     ▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆▆  0.49
waiting for a majority           ················                  0.26
applying                         ▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂                  0.25
total                                                              1.21
`

// TestTraceCommands: commands open a trace of dqlite directly. Those that need more than it has say so.
func TestTraceCommands(t *testing.T) {
	const trace = "../../testdata/traces/dqlite.trace"
	imported := filepath.Join(t.TempDir(), "x.rsc")
	if status, _, errs := command(t, "import", "dqlite", trace, "-o", imported); status != 0 {
		t.Fatal(errs)
	}
	for _, name := range []string{"tree", "slow", "events"} {
		_, want, _ := command(t, name, imported)
		if status, out, errs := command(t, name, trace); status != 0 || errs != "" || out == "" || out != want {
			t.Errorf("%s: status %d, errors %q, output\n%s\nof the imported trace:\n%s", name, status, errs, out, want)
		}
	}
	if _, out, _ := command(t, "slow", trace); out != slowTrace {
		t.Errorf("slow: got\n%s\nwant\n%s", out, slowTrace)
	}
	for _, c := range []struct{ command, path, want string }{
		{"nodes", trace, "does not contain roles"}, {"logs", trace, "does not contain roles"}, {"history", trace, "does not contain roles"},
		{"draw --view logs", trace, "does not contain roles"}, {"draw --view messages", trace, "does not contain roles"},
		{"share", imported, "does not contain roles"},
	} {
		if status, out, errs := command(t, append(strings.Fields(c.command), c.path)...); status != 2 || out != "" || strings.Count(errs, "\n") != 1 || !strings.Contains(errs, c.want) {
			t.Errorf("%s %s: status %d, output %q, errors %q", c.command, c.path, status, out, errs)
		}
	}
}

// TestTraceRoot: without a ROOT, a test of dqlite's raft shows an operation that did something.
func TestTraceRoot(t *testing.T) {
	var b strings.Builder
	for i, move := range []string{"1 START", "1 BARRIER", "1 WORK", "1 LISTED", "1 REMOVED", "1 SYNCED", "1 DONE", "2 START", "2 BARRIER", "2 DONE"} {
		fmt.Fprintf(&b, "LIBDQLITE[005966] 2026-11-22T11:02:17.%09d 005990 DEBUG sm_obs src/lib/sm.c:25 trunc pid: 5990 sm_id: %s |\n", i*1_000_000, move)
	}
	path := filepath.Join(t.TempDir(), "x.trace")
	if err := os.WriteFile(path, []byte(b.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	_, tree, _ := command(t, "tree", path)
	if _, want, _ := command(t, "tree", path, "trunc#1"); tree == "" || tree != want {
		t.Errorf("got\n%s\nwant\n%s", tree, want)
	}
	want := "       7     0.006000s  p5990 removed entries from disk in 4.00 ms: trunc#1\n"
	if _, out, _ := command(t, "events", "--notable", path); out != want {
		t.Errorf("got %q, want %q", out, want)
	}
}

func TestDefaultRootOfTrace(t *testing.T) {
	const trace = "../../testdata/traces/dqlite.trace"
	text, err := os.ReadFile(trace)
	if err != nil {
		t.Fatal(err)
	}

	var follower, reads string
	for line := range strings.Lines(string(text)) {
		if !strings.Contains(line, " 007101 ") {
			follower += line
		}
	}
	for i := range 1200 {
		reads += fmt.Sprintf("LIBDQLITE[007100] 2026-11-22T11:04:28.%09d 007101 DEBUG sm_obs src/lib/sm.c:25 exec pid: 7100 sm_id: %d %s |\n", i*1000, 1000+i/2, []string{"START", "DONE"}[i%2])
	}

	for _, c := range []struct{ name, text, want string }{
		{"a write and many reads", string(text) + reads, "exec@1"},
		{"a truncation and reads", follower + reads, "append-follower@2"},
		{"only reads", reads, "exec@600"},
	} {
		path := filepath.Join(t.TempDir(), "x.trace")
		if err := os.WriteFile(path, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, got, errs := command(t, "tree", path)
		if _, want, _ := command(t, "tree", path, c.want); got == "" || got != want {
			t.Errorf("%s: got\n%s%s\nwant\n%s", c.name, got, errs, want)
		}
	}
}

// TestTraceViews prints the views of a trace with two nodes.
func TestTraceViews(t *testing.T) {
	var b strings.Builder
	for _, line := range []string{
		"tree FILE exec@3", "tree FILE exec@1", "nodes FILE", "logs FILE --at 20.8ms", "logs FILE --at 24.5ms", "events --notable FILE", "slow FILE",
		"check FILE", "history FILE", "logs --views FILE",
	} {
		status, out, errs := command(t, strings.Fields(strings.Replace(line, "FILE", "../../testdata/traces/dqlite-cluster.trace", 1))...)
		fmt.Fprintf(&b, "$ %s\n%s%sstatus %d\n\n", line, out, errs, status)
	}
	golden.Same(t, "testdata/trace-views.txt", b.String())
}
