package debugger

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/grammar"
	"raftscope/internal/save"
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

func TestAutosaveFollowsTheBranch(t *testing.T) {
	b := &autosave{path: filepath.Join(t.TempDir(), "run.rsc"), from: &Saver{}, bytesMax: KeptBytesMax}
	for _, branch := range []string{"first", "second"} {
		s, err := engine.Start(grammar.Recorded("cluster nodes=1").(grammar.Cluster), engine.SessionOptions{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		for _, note := range []string{branch + " begins", branch + " continues"} {
			if err := s.Do(grammar.Note{Text: note}); err != nil {
				t.Fatal(err)
			}
			if b.update(t.Context(), save.InvestigationOf(s.Timeline().View())); !hasNote(t, b.path, note) {
				t.Errorf("the copy lacks %q", note)
			}
		}
	}
	if b.file.Close(); hasNote(t, b.path, "first") {
		t.Error("the copy mixes both branches")
	}
}

// interruption is a context that calls a function while the backup copies a branch.
type interruption struct {
	context.Context
	err func() error
}

func (i interruption) Err() error { return i.err() }

func TestAutosaveWhileTheBranchChanges(t *testing.T) {
	dir, crashed := t.TempDir(), t.TempDir()
	b := &autosave{path: filepath.Join(dir, "run.rsc"), from: &Saver{}, bytesMax: KeptBytesMax}
	change := func(note string, meanwhile func() error) {
		s, err := engine.Start(grammar.Recorded("cluster nodes=1").(grammar.Cluster), engine.SessionOptions{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if err := s.Do(grammar.Note{Text: note}); err != nil {
			t.Fatal(err)
		}
		b.update(interruption{t.Context(), meanwhile}, save.InvestigationOf(s.Timeline().View()))
	}
	change("first", func() error {
		if _, err := os.Stat(b.path); err != nil {
			t.Errorf("the open copy lacks its final name, and Windows cannot rename it: %v", err)
		}
		return nil
	})
	change("second", func() error {
		if err := os.CopyFS(crashed, os.DirFS(dir)); err != nil {
			t.Error(err)
		}
		return context.Canceled
	})
	RestoreBackup(filepath.Join(crashed, "run.rsc"))
	for after, dir := range map[string]string{"canceling": dir, "a crash": crashed} {
		if files, _ := os.ReadDir(dir); len(files) != 1 || !hasNote(t, filepath.Join(dir, "run.rsc"), "first") {
			t.Errorf("after %s: got %v, want only the first branch", after, files)
		}
	}
}
