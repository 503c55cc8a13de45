package forge_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/internal/forge"
	"raftscope/internal/testing/enginetest"
	"raftscope/replay/grammar"
)

// build runs a forge command for n1, which has no files yet.
func build(t *testing.T, dir, line string) (*forge.Files, error) {
	t.Helper()
	members := raft.Configuration{Servers: []raft.Server{{ID: "n1", Address: "n1"}, {ID: "n2", Address: "n2"}}}
	cmd := enginetest.Commands(t, line)[0].(grammar.Forge)
	return forge.New(dir, []string{"n1", "n2"}, members).Build(t.Context(), forge.Node{Name: "n1", Dir: filepath.Join(dir, "n1")}, cmd)
}

func TestBuild(t *testing.T) {
	f, err := build(t, t.TempDir(), "forge n1 terms=1,1,2,4 snapshot=3 from-index=3 vote=n2")
	if err != nil {
		t.Fatal(err)
	}
	if want := "entries 3..4 of terms 2,4, a snapshot up to 3, term 4, vote for n2 in term 4"; f.Text != want {
		t.Errorf("got %q, want %q", f.Text, want)
	}
	db, err := nodedir.Unsynced.Open(f.Dir)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	index, term, err := nodedir.LastEntry(db, f.Dir)
	if index != 4 || term != 4 || err != nil {
		t.Errorf("the last entry is %d of term %d, %v", index, term, err)
	}
	if index, term, err := nodedir.NewestSnapshot(f.Dir); index != 3 || term != 2 || err != nil {
		t.Errorf("the snapshot ends at entry %d of term %d, %v", index, term, err)
	}
	if term, err := nodedir.Term(db, nodedir.KeyVoteTerm); term != 4 || err != nil {
		t.Errorf("the vote is in term %d, %v", term, err)
	}
}

// A refused command leaves no files.
func TestBuildRefuses(t *testing.T) {
	for _, line := range []string{"forge n1 term=4", "forge n1 from=no/such.db"} {
		dir := t.TempDir()
		if _, err := build(t, dir, line); !errors.As(err, new(forge.RefusedError)) {
			t.Errorf("%s: got error %v, want a refusal", line, err)
		}
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("%s: %v is left", line, left)
		}
	}
}
