package main

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/recordertest"
)

func TestExportTables(t *testing.T) {
	t.Chdir(t.TempDir())
	writeHistory(t, "run.rsc", recordertest.Workload(100))
	writeHistory(t, "runs.csv", nil)
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	if status, _, _ := call(canceled, "", "export", "run.rsc", "--to", "csv", "-o", "out"); status == 0 {
		t.Error("an interrupted export has succeeded")
	}
	if left, _ := os.ReadDir("."); len(left) != 2 {
		t.Errorf("an interrupted export has left %v", left)
	}
	for _, c := range []struct {
		line   string
		status int
		says   string
	}{
		{"run.rsc --to csv -o -", 2, "expected a folder"},
		{"runs.csv --to csv -o . --force", 2, "runs.csv is the recording"},
		{"run.rsc --to csv -o run.rsc --force", 2, "write run.rsc: not a folder"},
		{"run.rsc --to csv -o out", 0, "type: duckdb "},
		{"run.rsc --to parquet -o out", 0, "machines.parquet"},
		{"run.rsc --to csv -o out", 2, "out: machines.csv: file already exists. To overwrite the tables, add --force"},
		{"run.rsc --to csv -o out --force", 0, "machines.csv"},
	} {
		status, out, err := call(t.Context(), "", strings.Fields("export "+c.line)...)
		if status != c.status || !strings.Contains(out+err, c.says) {
			t.Errorf("%s: got status %d and %q, want %d and %q", c.line, status, out+err, c.status, c.says)
		}
	}
	if files, _ := filepath.Glob("out/*"); len(files) != 12 {
		t.Errorf("got %v, want 6 tables in 2 formats", files)
	}
}
