//go:build slow

package engine

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
)

func TestChangedSourceIsNotReadAgain(t *testing.T) {
	tier.Slow(t)
	original, err := os.ReadFile("../testdata/stores/alpha.db")
	if err != nil {
		t.Fatal(err)
	}
	var warnings []string
	opt := SessionOptions{Base: t.TempDir(), Sources: new(SourceChecksums), Warn: func(text string) { warnings = append(warnings, text) }}
	write := func(data []byte) {
		if err := os.WriteFile(filepath.Join(opt.Base, "a.db"), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	write(original)
	s, err := Start(enginetest.Cluster(t, "cluster start=off"), opt)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	do(t, s, "forge n1 from=a.db")
	j, err := JournalOf(s.Timeline().View())
	if err != nil {
		t.Fatal(err)
	}

	write(append(original, make([]byte, 4096)...)) // no event shows that
	if _, err := j.Rerun(t.Context(), opt); err == nil || !strings.Contains(err.Error(), "a.db has changed since the run read it") {
		t.Errorf("with a changed file: got %v", err)
	}
	write(original)
	if _, err := j.Rerun(t.Context(), opt); err != nil || len(warnings) > 0 {
		t.Errorf("with the old file: got %v and the warnings %q", err, warnings)
	}

	opt.Sources = new(SourceChecksums) // as for a recording
	if _, err := j.Rerun(t.Context(), opt); err != nil || len(warnings) != 1 || !strings.Contains(warnings[0], "not checked") {
		t.Errorf("without a checksum: got %v and the warnings %q", err, warnings)
	}
}
