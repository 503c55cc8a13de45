package cli

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/recorder"
	"raftscope/sm"
	"raftscope/sm/catalog"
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
		{"run.rsc --to csv -o -", 2, "expected a directory"},
		{"runs.csv --to csv -o . --force", 2, "runs.csv is the recording"},
		{"run.rsc --to csv -o run.rsc --force", 2, "write run.rsc: not a directory"},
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

func TestExportHasTheDateOfServerLogs(t *testing.T) {
	t.Chdir(t.TempDir())
	rec, err := recorder.Create("logs.rsc", recorder.FileOptions{Header: recorder.Header{Versions: map[string]string{sourceKey: sourceLogs}}})
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(rec.WriteKinds(catalog.DerivedSpecs()), rec.Take([]sm.Event{
		{Seq: 1, Type: sm.Born, Machine: 1, Kind: catalog.LoggedStory.Name()},
		{Seq: 2, Type: sm.Attributed, Machine: 1, Key: catalog.AttrStart, IsText: true, Text: "2021-03-04T05:06:07+01:00"},
	}), rec.Close()); err != nil {
		t.Fatal(err)
	}
	_, _, says := call(t.Context(), "", "export", "logs.rsc", "--to", "csv", "-o", "out")
	if runs, _ := os.ReadFile("out/runs.csv"); !strings.Contains(string(runs), ",2021-03-04T04:06:07.000000Z,") {
		t.Errorf("got %q and %q", runs, says)
	}
}
