package debugger

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// forkedUser returns a user on branch 2, whose first branch has run a line that the second one lacks.
func forkedUser(t *testing.T, line string) *user {
	if race.Enabled {
		t.Skip("going back needs equal runs")
	}

	u := newUser(t, 7)
	u.enter("set x 1 wait")
	fork := u.d.current.End()
	u.enter(line)
	u.try(u.d.Fork(fork))
	u.enter("set y 2 wait")
	return u
}

func (u *user) saveAs(path string) (size int64) {
	u.try(u.d.Save(SaveRequest{File: path, Force: true}))
	info, err := os.Stat(path)
	u.must(err)
	return info.Size()
}

func TestCostOfASavedBranch(t *testing.T) {
	tier.Slow(t)
	const fixedBytes = 512 // for its entry in the list and its commands. Only a short branch notices them
	for line, allowed := range map[string]int64{"set x 2 wait": fixedBytes, "truncate ; run until idle": fixedBytes, "client rate=200 ; advance 2s": 0} {
		u := forkedUser(t, line)
		first := u.d.branches[0]
		events := first.run.Events() - u.d.current.shared

		with := u.saveAs(filepath.Join(t.TempDir(), "with.rsc"))
		u.d.Drop(first)
		without := u.saveAs(filepath.Join(t.TempDir(), "without.rsc"))

		t.Logf("%s: %d bytes for %d events", line, with-without, events)
		if with-without > allowed+12*int64(events) {
			t.Errorf("%s: the branch costs more than 12 bytes for each event", line)
		}
	}
}

// A branch of a file needs no cluster until its first command, and then runs as it would have without the file.
func TestSavedBranchContinues(t *testing.T) {
	tier.Slow(t)
	const before, after = "hold append n3 ; break kind:truncate ; set x 2 wait", "clear 1 ; set x 3 wait ; advance 1s"
	want := forkedUser(t, before)
	want.d.Switch(want.d.branches[0])
	want.enter(after)

	u := forkedUser(t, before)
	path := filepath.Join(t.TempDir(), "run.rsc")
	u.saveAs(path)
	u.must(u.resume(path))
	u.d.Switch(u.d.branches[0])
	if b := u.d.current; !b.OnlyRead() || len(b.report.Rules) != 1 || len(u.d.pool.all) != 1 {
		t.Fatalf("it has the rules %v, and %d clusters have started", b.report.Rules, len(u.d.pool.all))
	}

	u.enter(after)
	if got := u.runs(); got != want.runs() {
		t.Errorf("got\n%swant\n%s", got, want.runs())
	}
}

// Releases up to 0.5.0 only stored the commands of the other branches.
func TestBranchThatDoesNotRepeatKeepsItsNotes(t *testing.T) {
	tier.Slow(t)
	u := forkedUser(t, "set x 2 wait")
	work := u.d.saver.Options(u.d.Snapshot()).Investigation
	first := work.Branches[0].WithoutEvents()
	first.Journal = []byte(strings.Replace(string(first.Journal), "set x 2", "set x 3", 1))
	first.Notes = notes.List{{Moment: first.End, Text: "late finding"}}
	work.Branches[0] = first

	dir := t.TempDir()
	path := filepath.Join(dir, "run.rsc")
	u.must(save.Write(t.Context(), path, work.Main().Run, save.Options{Investigation: work}))
	for range 2 { // it survives a save
		u.must(u.resume(path))
		if _, err := u.d.Branch(1); !errors.Is(err, engine.ErrDiverged) || !slices.Equal(u.d.Notes(), first.Notes) {
			t.Fatalf("got %v and the notes %v", err, u.d.Notes())
		}

		u.enter("set z 1 wait")
		u.saveAs(path)
		if files, _ := os.ReadDir(dir); len(files) != 1 {
			t.Fatalf("got the files %v", files)
		}
	}

	if gone, _ := u.d.DropMissing(1); !slices.Equal(gone.Notes, first.Notes) || len(u.d.Notes()) > 0 {
		t.Errorf("dropping it names %v, and leaves %v", gone, u.d.Notes())
	}
}
