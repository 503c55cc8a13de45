package tui

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

// In tiny windows, a file opens with unread branches. The first input must do the same as if they were read.
func TestFirstInputOnUnreadBranches(t *testing.T) {
	tier.SlowSweep(t)
	t.Chdir(t.TempDir())
	p := player{cockpit: liveCockpit(t, "cluster seed=2", 140, 40, "run until leader", "client rate=20 set=1", "advance 3s")}
	for _, input := range []string{":note one", ":goto 3s ; crash follower ; note two", ":set x 1 wait", "u", ":set y 2 wait", ":save run.rsc"} {
		p.play(input)
	}
	file, err := os.ReadFile(ownFile)
	must(t, err)

	inputs := []string{
		"| up enter", "u", "U", "(", ":diff", ":diff 1", ":branch 1", ":branch 1 drop", ":branch 2 drop", ":notes", ":notes 1",
		":goto 2s ; set z 3", ":with disk=5ms", ":save other.rsc force", ":save story.txt force", ":break commit", "|",
	}
	for i, input := range inputs {
		for k, kind := range []runtest.Kind{runtest.Replayed, runtest.Resumed} {
			t.Run(fmt.Sprint(kind, " ", input), func(t *testing.T) {
				tier.Sample(t, i+k)
				runtest.Compare(t, func(s *runtest.Session) {
					must(s.T, os.WriteFile(ownFile, file, 0o600))
					p := player{cockpit: newCockpit(s.T, openedSource(s.T, kind, ownFile), 140, 40)}
					p.command("goto end")
					if p.hasUnreadBranch() != s.InWindows {
						s.Fatalf("a branch is unread: %t", p.hasUnreadBranch())
					}

					s.Sees(p.play(input))
					p.saveAndReplay()
				})
			})
		}
	}
}

// forkOfAnOverwrittenFile has no private copy of its long recording, because there is no place for one.
func forkOfAnOverwrittenFile(t *testing.T) *cockpit {
	windowtest.Tiny(t, runtest.TinyWindow)
	c := newCockpit(t, sourceOf(t, runtest.Replayed, nil, 2), 120, 36)
	t.Setenv(datadir.Env, t.TempDir())
	noDirectory, err := filepath.Abs(ownFile)
	must(t, err)
	for _, name := range []string{"XDG_CACHE_HOME", "TMPDIR", "TMP"} {
		t.Setenv(name, noDirectory)
	}

	c.command("goto 3s ; crash follower")
	must(t, os.WriteFile(ownFile, []byte("another file"), 0o600))
	return c
}
