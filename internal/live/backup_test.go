package live

import (
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/replay/load"
)

func hasNote(t *testing.T, path, note string) bool {
	t.Helper()
	l, err := load.Open(path, load.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	for i := range l.Timeline().Events() {
		if strings.Contains(l.Timeline().Event(i).Text, note) {
			return true
		}
	}
	return false
}

func TestBackupFollowsTheBranch(t *testing.T) {
	var newest *replay.Timeline
	b := &backup{path: filepath.Join(t.TempDir(), "run.rsc"), newest: func() *replay.Timeline { return newest }}
	for _, branch := range []string{"first", "second"} {
		s, err := engine.Start(grammar.Recorded("cluster nodes=1").(grammar.Cluster), engine.SessionOptions{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		newest = s.Timeline()
		for _, note := range []string{branch + " begins", branch + " continues"} {
			if err := s.Do(grammar.Note{Text: note}); err != nil {
				t.Fatal(err)
			}
			if b.update(t.Context()); !hasNote(t, b.path, note) {
				t.Errorf("the copy lacks %q", note)
			}
		}
	}
	if b.file.Close(); hasNote(t, b.path, "first") {
		t.Error("the copy mixes both branches")
	}
}
