package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestDiff(t *testing.T) {
	kept, err := os.ReadFile(keptRecording)
	if err != nil {
		t.Fatal(err)
	}
	cut := filepath.Join(t.TempDir(), "cut\x1b[2J.rsc")
	if err := os.WriteFile(cut, kept[:len(kept)*2/3], 0o600); err != nil {
		t.Fatal(err)
	}
	const trace = "../../testdata/traces/dqlite.trace"
	for _, tt := range []struct {
		args      []string
		status    int
		out, errs string
	}{
		{[]string{keptRecording, keptRecording}, statusOK, "Both runs are the same.\n", ""},
		{[]string{"--json", trace, trace}, statusOK, `"same": true`, ""},
		{[]string{"--json", keptRecording, trace}, statusFailed, `"same": false`, ""},
		{[]string{keptRecording, cut}, statusInput, "not decided whether the runs differ", "ends too early"},
		{[]string{keptRecording, "none.rsc"}, statusInput, "", "none.rsc"},
		{[]string{"diff.go", keptRecording}, statusInput, "", "diff.go"},
		{[]string{keptRecording}, statusInput, "", "expected two recordings"},
	} {
		status, out, errs := command(t, append([]string{"diff"}, tt.args...)...)
		if status != tt.status || !strings.Contains(out, tt.out) || !strings.Contains(errs, tt.errs) || strings.Contains(out+errs, "\x1b") {
			t.Errorf("%q: status %d, errors %q, output:\n%.500s", tt.args, status, errs, out)
		}
	}
}

func TestDiffNames(t *testing.T) {
	for _, tt := range [][3]string{
		{"x/a.rsc", "y/b.rsc", "a.rsc"},
		{"/tmp/old/1/a.rsc", "/tmp/new/1/a.rsc", "old/1/a.rsc"},
		{"x/a.rsc", "a.rsc", "x/a.rsc"},
		{"a.rsc", "x/a.rsc", "a.rsc"},
		{"/a.rsc", "//a.rsc", "a.rsc"},
		{"./a.rsc", "a.rsc", "a.rsc"},
	} {
		if got := filepath.ToSlash(shortPath(tt[0], tt[1])); got != tt[2] {
			t.Errorf("%s next to %s: got %s, want %s", tt[0], tt[1], got, tt[2])
		}
	}
}
