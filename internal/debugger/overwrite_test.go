package debugger

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"raftscope/engine"
	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/recorder"
	"raftscope/replay"
)

func runOf(t *testing.T, cluster, line string) replay.View {
	t.Helper()
	c, do := startLive(t, cluster)
	do(line)
	return c.session.Load().Timeline().View()
}

func newSaver() *Saver { return &Saver{Header: recorder.Header{Versions: engine.Versions()}} }

// Cockpits with some branches of one run save over the same file. It must have each branch once, with the notes of all cockpits.
func TestSavingOverAFileLosesNothing(t *testing.T) {
	var runs []replay.View
	for i := range 5 {
		runs = append(runs, runOf(t, "cluster nodes=1", fmt.Sprint("note run ", i))) // they all end at the same moment
	}
	for seed := range uint64(5) {
		rnd, path := rand.New(rand.NewPCG(seed, 0)), filepath.Join(t.TempDir(), "run.rsc")
		want := map[string]notes.List{} // by journal
		for cockpit := range 5 {
			var work save.Investigation
			for i, pick := range rnd.Perm(len(runs))[:1+rnd.IntN(3)] {
				run := runs[pick]
				note := notes.Note{Moment: notes.Moment{Seq: uint64(cockpit)}, Text: fmt.Sprint("on run ", pick)}
				b := save.Branch{Number: i + 1, Parent: rnd.IntN(i + 1), Run: run, End: notes.MomentOf(run), Notes: notes.List{note}}
				work.Branches = append(work.Branches, b)
				journal := string(journalText(run))
				want[journal] = want[journal].With(note)
			}
			work.Recorded = 1 + rnd.IntN(len(work.Branches))
			if err := newSaver().Save(t.Context(), work, path, true); err != nil {
				t.Fatal(err)
			}
			file, err := save.Open(path)
			if err != nil || file.Unreadable != nil || !readAllJournals(t.Context(), file) {
				t.Fatalf("seed %d: cannot read %+v: %v", seed, file, err)
			}
			got := map[string]notes.List{}
			for _, b := range file.Investigation.Branches {
				got[string(b.Journal)] = b.Notes
			}
			if len(file.Investigation.Branches) != len(want) || !maps.EqualFunc(got, want, slices.Equal) {
				t.Fatalf("seed %d, cockpit %d: got %s: %v, want %v", seed, cockpit, file.Inventory(), got, want)
			}
		}
	}
}

func TestBranchesThatCannotRunSurviveSaving(t *testing.T) {
	old, other := runOf(t, "cluster nodes=1", "note old"), runOf(t, "cluster nodes=1", "note other")
	off, _ := recorder.ParsePayload("off")
	for name, c := range map[string]struct {
		run      replay.View
		payload  recorder.Payload
		branches int
		wantIn   string
	}{
		"same run":          {run: old, branches: 2, wantIn: "run.rsc"},
		"another seed":      {run: runOf(t, "cluster nodes=1 seed=99", "note old"), branches: 2, wantIn: "run.old.rsc"},
		"without payload":   {run: old, payload: off, branches: 2, wantIn: "run.old.rsc"},
		"too many branches": {run: other, branches: save.BranchesMax, wantIn: "run.old.rsc"},
	} {
		dir, s, stored := t.TempDir(), newSaver(), save.InvestigationOf(old)
		for n := 2; n <= c.branches; n++ {
			stored.Branches = append(stored.Branches, save.Branch{Number: n, Journal: []byte("from the future"), Notes: notes.List{{Text: "keep me"}}})
		}
		path := filepath.Join(dir, "run.rsc")
		if err := save.Write(t.Context(), path, old, save.Options{Header: s.Header, Investigation: stored}); err != nil {
			t.Fatal(err)
		}
		s.payload = c.payload
		if err := s.Save(t.Context(), save.InvestigationOf(c.run), path, true); err != nil {
			t.Fatal(err)
		}
		got, said := save.InventoryAt(filepath.Join(dir, c.wantIn)), s.remarks
		if got.String() != stored.Inventory().String() || len(said) != 1 {
			t.Errorf("%s: %s has %q, and the cockpit says %q", name, c.wantIn, got, said)
		}
	}
}
