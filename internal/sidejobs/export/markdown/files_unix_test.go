//go:build unix

package markdown_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/sidejobs/export/markdown"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

func TestFilesArePrivateAndSpareRecordings(t *testing.T) {
	tier.Slow(t)
	end := scenariotest.Run(t, "truncation").View()
	src := sourceOf(end, noteAt(end, "logs", grammar.PageLogs, cond.Ref{}))
	t.Chdir(t.TempDir())

	written, err := markdown.Write(t.Context(), "run.md", false, src)
	if want := (markdown.Written{About: "exec#56", Pictures: 2}); written != want || err != nil {
		t.Fatalf("got %+v, %v", written, err)
	}
	for path, want := range map[string]fs.FileMode{"run.md": 0o600, "run-exec56.png": 0o600, "run-notes": 0o700, filepath.Join("run-notes", "1.svg"): 0o600} {
		info, err := os.Stat(path)
		if must(t, err); info.Mode().Perm() != want {
			t.Errorf("%s has the mode %v", path, info.Mode())
		}
	}

	must(t, os.WriteFile("run.rsc", []byte("mine"), 0o600))
	must(t, os.Symlink("run.rsc", "link.md"))
	if _, err := markdown.Write(t.Context(), "link.md", true, src); err == nil || read(t, "run.rsc") != "mine" {
		t.Errorf("a link to a recording gives %v", err)
	}
}
