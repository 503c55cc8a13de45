package health_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/timelinetest"
)

// The tests of dqlite's raft propose entries, but run no SQL.
func TestTraceWithoutStatementsDeniesNoWrite(t *testing.T) {
	whole, err := os.ReadFile(repo.Root + "/testdata/traces/dqlite.trace")
	if err != nil {
		t.Fatal(err)
	}
	lines := slices.DeleteFunc(slices.Collect(bytes.Lines(whole)), func(line []byte) bool { return bytes.Contains(line, []byte("exec")) })
	path := filepath.Join(t.TempDir(), "raft.trace")
	if err := os.WriteFile(path, bytes.Join(lines, nil), 0o600); err != nil {
		t.Fatal(err)
	}

	s := surveyOfView(t, timelinetest.Recorded(t, path).View())
	if got, want := s.Outcome.Totals(), "The trace has no SQL statement."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
