//go:build unix

package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/tier"
)

// cleaner is an output that empties a directory when it gets a text.
type cleaner struct{ text, dir string }

func (c cleaner) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte(c.text)) {
		all, _ := filepath.Glob(filepath.Join(c.dir, "*"))
		for _, path := range all {
			os.RemoveAll(path)
		}
	}
	return len(b), nil
}

func TestRunFailsIfTheNodesFilesVanish(t *testing.T) {
	tier.Slow(t)
	data := t.TempDir()
	t.Setenv(datadir.Env, data)
	story := strings.NewReader("run until leader\nwrite leader set x 1 wait\nadvance 1s\nsnapshot leader wait\nadvance 1s\n")

	var errs bytes.Buffer
	status := executeBare(t.Context(), []string{"run", "-"}, streams{in: story, out: cleaner{"> advance 1s", data}, err: &errs})
	if text := errs.String(); status != statusInput || !strings.Contains(text, "have vanished") || !strings.Contains(text, data) {
		t.Errorf("got status %d and %q", status, text)
	}
}
