package cli

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// dqliteTrace has a write, a line that was cut off, and states whose lines are lost.
const dqliteTrace = `LIBDQLITE[007529] 2026-11-22T11:04:27.362994000 007530 DEBUG   leader__exec         src/leader.c:477 leader exec id:1
LIBDQLITE[007529] 2026-11-22T11:04:27.362997000 007530 DEBUG   sm_obs               src/lib/sm.c:25  exec pid: 7529 sm_id: 2 START |
LIBDQLITE[007529] 2026-11-22T11:04:27.363172000 007530 DEBUG   sm_obs               src/lib/sm.c:25  exec pid: 7529 sm_id: 2 POLLED |
LIBDQLITE[007529] 2026-11-22T11:04:27.363201000 007530 DEBUG   sm_obs               src/lib/sm.c:25  apply-request pid: 7529 sm_id: 3 START |
LIBDQLITE[007529] 2026-11-22T11:04:27.363207000 007530 DEBUG   sm_obs               src/lib/sm.c:25  entry pid: 7529 sm_id: 4 CREATED |
LIBDQLITE[007529] 2026-11-22T11:04:27.363211000 007530 DEBUG   sm_relate            src/lib/sm.c:31  apply-request-to-entry opid: 7529 dpid: 7529 id: 3 id: 4 |
LIBDQLITE[007529] 2026-11-22T11:04:27.364407000 007530 DEBUG   sm_obs               src/lib/sm.c:25  apply-request pid: 7529 sm_id: 3 COMPLETE |
LIBDQLITE[007529] 2026-11-22T11:04:27.364425000 007530 DEBUG   sm_obs               src/lib/sm.c:25  exec pid: 7529 sm_id: 2 DONE |
LIBDQLITE[007529] 2026-11-22T11:04:27.3644`

// An imported trace is a recording like any other.
func TestImport(t *testing.T) {
	path := filepath.Join(t.TempDir(), "x.rsc")
	status, out, errs := call(context.Background(), dqliteTrace, "import", "dqlite", "-", "-o", path)
	want := `Imported 3 operations on 1 node, with 1 link and 1 inferred, from 7 of 9 lines.
It has 1 damaged line and 2 gaps. To see what that means, type: raftscope help import
To look at it, type: raftscope replay ` + path + "\n"
	if status != 0 || out != want || errs != "raftscope: warning: stdin has 1 damaged line, at line 9\n" {
		t.Errorf("status %d, errors %q, output\n%s", status, errs, out)
	}
	want = `The SQL statement took 1.42 ms; most of it was t7530's disk.
operation      node   state      start     took  id
SQL statement  t7530  done          +0  1.428ms  exec#2
│  start +0  polled +175µs  done +1.428ms
└─ proposal    t7530  complete  +204µs  1.206ms  apply-request#3  (inferred link) (1 below)
      start +0  complete +1.206ms
The recording is damaged, so events can be missing.
`
	const warning = "it was made from a damaged input"
	if _, out, errs = command(t, "tree", path, "exec@1", "--moves", "--depth", "1"); out != want || !strings.Contains(errs, warning) {
		t.Errorf("errors %q, output\n%s", errs, out)
	}
	if _, out, errs = command(t, "events", path, "--filter", "type:violation"); out != "" || !strings.Contains(errs, warning) {
		t.Errorf("errors %q, output\n%s", errs, out)
	}
}

// If an import fails, there is no new file, and an old one stays as it was.
func TestImportFails(t *testing.T) {
	dir := t.TempDir()
	file := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	trace, old, silent, to := file("trace", dqliteTrace), file("old.rsc", "old"), file("silent", "Running test suite\n"), filepath.Join(dir, "new.rsc")
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{silent, "-o", to}, silent + ": there are no lines about state machines here. To make dqlite print them, set LIBDQLITE_TRACE=1. For dqlite's own tests, also add --show-stderr"},
		{[]string{silent, "--force", "-o", old}, "there are no lines about state machines here"},
		{[]string{t.TempDir(), "-o", to}, " is a directory, expected a trace of dqlite"},
		{[]string{trace, "-o", old}, old + " already exists. To overwrite it, add --force"},
		{[]string{trace, "-o", trace, "--force"}, "--output: " + trace + " is the trace, expected another file"},
		{[]string{trace, "-o", dir}, "write " + dir + ": not a regular file"},
		{[]string{trace, "-o", filepath.Join(dir, "no", "folder.rsc")}, "write " + filepath.Join(dir, "no", "folder.rsc") + ": "},
		{[]string{trace}, "missing -o FILE: where to write the recording"},
	} {
		status, out, errs := command(t, append([]string{"import", "dqlite"}, c.args...)...)
		if status != statusInput || out != "" || !strings.Contains(errs, c.want) {
			t.Errorf("%v: status %d, output %q, errors %q", c.args, status, out, errs)
		}
	}
	if text, _ := os.ReadFile(old); string(text) != "old" {
		t.Errorf("the old file is now %q", text)
	}
	if left, _ := os.ReadDir(dir); len(left) != 3 {
		t.Errorf("files are left: %v", left)
	}
}

// An interrupt ends an import that waits for more of the trace.
func TestImportInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	in, writer := io.Pipe()
	defer writer.Close()
	go func() {
		io.WriteString(writer, dqliteTrace)
		cancel()
	}()
	dir := t.TempDir()
	status := executeBare(ctx, []string{"import", "dqlite", "-", "-o", filepath.Join(dir, "x.rsc")}, streams{in: in, out: io.Discard, err: io.Discard})
	if left, _ := os.ReadDir(dir); status != statusInterrupted || len(left) != 0 {
		t.Errorf("status %d, files %v", status, left)
	}
}
