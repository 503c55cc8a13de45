package readback

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/repo"
	"raftscope/replay"
	"raftscope/replay/load"
)

// folder has the program and the recordings, while the tests run.
var folder string

// recordings are a small simulated run, one with crashes and snapshots, and one of real servers.
var recordings = []string{"truncation", "stress", "servers"}

func TestMain(m *testing.M) {
	if err := runTests(m); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func runTests(m *testing.M) (err error) {
	if folder, err = os.MkdirTemp("", "readback"); err != nil {
		return err
	}
	defer os.RemoveAll(folder)
	for _, line := range [][]string{
		{"go", "build", "-C", repo.Root, "-o", program(), "./cmd/raftscope"},
		{program(), "run", "--record", recording("truncation"), "truncation"},
		{program(), "run", "--record", recording("stress"), "stress"},
		{program(), "merge", repo.Root + "/testdata/recordings/servers", "-o", recording("servers")},
	} {
		if out, err := exec.Command(line[0], line[1:]...).CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w\n%s", strings.Join(line, " "), err, out)
		}
	}
	m.Run()
	return nil
}

func program() string              { return filepath.Join(folder, "raftscope.exe") }
func recording(name string) string { return filepath.Join(folder, name+".rsc") }

// raftscope runs the program, and returns its standard output.
func raftscope(t *testing.T, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	c := exec.Command(program(), args...)
	c.Stderr = &stderr
	out, err := c.Output()
	if err != nil {
		t.Fatalf("raftscope %s: %v\n%s", strings.Join(args, " "), err, &stderr)
	}
	return string(out)
}

// eachExport exports each recording to a new path that ends in name. check gets that path, and the run as the cockpit sees it.
func eachExport(t *testing.T, format, name string, check func(t *testing.T, path string, want *replay.Timeline)) {
	for _, r := range recordings {
		t.Run(r, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), name)
			raftscope(t, "export", recording(r), "--to", format, "-o", path)
			check(t, path, timeline(t, recording(r)))
		})
	}
}

func timeline(t *testing.T, path string) *replay.Timeline {
	t.Helper()
	l, err := load.Open(path, load.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l.Timeline()
}
