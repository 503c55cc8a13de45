//go:build unix

package debugger

import (
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func TestVanishedFilesEndNoBranch(t *testing.T) {
	skipWithoutEqualRuns(t)
	for _, c := range []struct{ removed, fails string }{
		{".", "snapshot n1 wait"},
		{".", "restart n2"},
		{"..", "restart n2"},
		{"n2", "restart n2"},
		{"n2/raft.db", "restart n2"},
		{"n1/snapshots", "snapshot n1 wait"},
	} {
		t.Run(c.removed+" "+c.fails, func(t *testing.T) {
			tier.Slow(t)
			t.Chdir(t.TempDir())
			t.Setenv(datadir.Env, t.TempDir())
			const before = "set x 1 wait ; advance 1s ; snapshot n1 wait ; set x 2 wait ; advance 1s ; crash n2 ; advance 1ms"
			continueAndUndo := func(u *user) {
				u.enter(c.fails + " ; advance 1s ; crash n3")
				u.must(u.d.current.report.Err)
				u.try(u.d.Undo(1))
				u.enter("advance 1s")
			}
			want := newUser(t, 1)
			want.enter(before)
			continueAndUndo(want)
			runs := want.runs()

			u := newUser(t, 1)
			u.enter(before)
			u.must(os.RemoveAll(filepath.Join(clusterIn(u.d.current.process).session.Status().Dir, c.removed)))
			u.mustHaveAccident(grammar.Recorded(c.fails), "have vanished")
			continueAndUndo(u)
			if got := u.runs(); got != runs || len(u.d.branches) != 2 {
				t.Errorf("got\n%swant\n%s", got, runs)
			}

			u.saveAs("run.rsc")
			u.must(u.resume("run.rsc"))
			u.enter("advance 1s")
			u.must(u.d.current.report.Err)
			u.mustRepeat()
		})
	}
}
