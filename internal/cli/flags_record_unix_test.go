//go:build unix

package cli

import (
	"bytes"
	"os"
	"strings"
	"sync"
	"testing"

	"raftscope/internal/testing/tier"
)

// onFirstWrite is an output that calls a function once a run has begun.
type onFirstWrite func()

func (do onFirstWrite) Write(b []byte) (int, error) {
	do()
	return len(b), nil
}

func TestRunHasItsRecordingOrFails(t *testing.T) {
	tier.Slow(t)
	const other = "another file"
	replaceFile := func(path string) {
		os.Remove(path)
		os.WriteFile(path, []byte(other), 0o600)
	}
	overwrite := func(path string) { os.WriteFile(path, []byte(other), 0o600) }
	remove := func(path string) { os.Remove(path) }
	rename := func(path string) { os.Rename(path, "moved") }

	for name, c := range map[string]struct {
		force     bool
		harm      func(path string)
		recording string // where it is in the end, or ""
	}{
		"removed":           {false, remove, "k.rsc"},
		"renamed":           {false, rename, "k.rsc"},
		"replaced":          {false, replaceFile, "k.new.rsc"},
		"overwritten":       {false, overwrite, ""},
		"draft removed":     {true, remove, "k.rsc"},
		"draft renamed":     {true, rename, "k.rsc"},
		"draft replaced":    {true, replaceFile, "k.rsc"},
		"draft overwritten": {true, overwrite, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			args, harmed := []string{"run", "--record", "k.rsc", "-"}, "k.rsc"
			if c.force {
				saveAs(t, "k.rsc", "old")
				args, harmed = append(args, "--force"), "k.new.rsc"
			}

			var errs bytes.Buffer
			out := onFirstWrite(sync.OnceFunc(func() { c.harm(harmed) }))
			status := executeBare(t.Context(), args, streams{in: strings.NewReader("run until leader\nadvance 1s\n"), out: out, err: &errs})
			want := statusInput
			if c.recording == "k.rsc" {
				want = statusOK
			}
			if status != want || !strings.Contains(errs.String(), harmed) {
				t.Errorf("got status %d and %q, want %d and the name %s", status, &errs, want, harmed)
			}

			if c.recording != "" {
				if status, _, errs := command(t, "check", c.recording); status != statusOK || errs != "" {
					t.Errorf("check %s: status %d, %s", c.recording, status, errs)
				}
			}
			hasOther := strings.HasSuffix(name, "replaced") || strings.HasSuffix(name, "overwritten")
			if text, _ := os.ReadFile(harmed); hasOther && string(text) != other {
				t.Errorf("the other file now has %.40q", text)
			}
			if text, _ := os.ReadFile("k.rsc"); c.force && c.recording == "" && string(text) != "old" {
				t.Errorf("the old file now has %.40q", text)
			}
		})
	}
}
