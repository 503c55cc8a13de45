package tui

import (
	"runtime"
	"slices"
	"strings"
	"testing"
	"weak"

	"raftscope/internal/debugger"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
)

func (c *cockpit) readBranches() int {
	return len(c.m.dbg.BranchesWhere(func(b *debugger.Branch) bool { return !b.Unread() }))
}

// triedWrites returns a cockpit that has undone some writes, and the timelines of the branches that it has left.
func triedWrites(t *testing.T, writes int) (c *cockpit, left []weak.Pointer[replay.Timeline]) {
	c = seven(t, 120, 36).types("client rate=20 set=1 ; advance 2s")
	for range writes {
		c.types("set a 1 ; advance 100ms").keys("2", "3", "4", "5", "1", "[", "end")
		left = append(left, weak.Make(c.m.currentBranch().Run()))
		c.keys("u")
	}
	return c, left
}

func TestLeftBranchesLeaveTheMemory(t *testing.T) {
	for name, size := range map[string]int{"short": 0, "long": 1000} {
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, size > 0)
			tier.SlowAfterFirst(t)
			if size > 0 {
				windowtest.Tiny(t, size)
			}
			c, left := triedWrites(t, 7)

			c.keys("|", "up", "up", "up", "up", "up")
			if text := c.dialogText(); strings.Contains(text, "not read yet") || strings.Count(text, "set a 1") < 6 {
				t.Errorf("the list is incomplete:\n%s", text)
			}
			c.keys("esc")

			runtime.GC()
			isFreed := func(run weak.Pointer[replay.Timeline]) bool { return run.Value() == nil }
			if kept := len(slices.DeleteFunc(left[1:5], isFreed)); kept > 1 { // the source has the first run, and a standby may have another
				t.Errorf("%d old branches are still in memory", kept)
			}
			if read := c.readBranches(); read != debugger.RecentMax {
				t.Errorf("%d branches are read", read)
			}
		})
	}
}

func TestEveryWayToALeftBranch(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir())
	for _, line := range []string{"branch 2", "branch 2 ; advance 10ms", "branch 3 ; undo ; redo", "diff 2", "save all.rsc all", "branch 2 drop"} {
		t.Run(line, func(t *testing.T) {
			c, _ := triedWrites(t, 6)
			c.types(line)
			if strings.Contains(c.message(), "not read") || strings.Contains(c.message(), "cannot") {
				t.Errorf("it says %q", c.message())
			}

			c.rest()
			if read := c.readBranches(); read > debugger.RecentMax+2 || c.m.currentBranch().Unread() {
				t.Errorf("%d branches are read", read)
			}
		})
	}
}

// writesInList returns what the list of branches says about the writes of each.
func (c *cockpit) writesInList() (all []string) {
	c.keys("|")
	for _, row := range c.m.branchRows(c.m.checked, nil, 0) {
		all = append(all, row.Writes)
	}
	c.keys("esc")
	return all
}

func TestListCountsFromEachFork(t *testing.T) {
	for name, size := range map[string]int{"short": 0, "long": 300} {
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, size > 0)
			tier.SlowAfterFirst(t)
			if size > 0 {
				windowtest.Tiny(t, size)
			}

			c := seven(t, 120, 36).types("set a 1 ; advance 3s ; crash follower")
			for range 5 { // each is a branch of the one before, and the first ones are unloaded
				c.types("undo ; set b 1 ; set b 2 ; advance 6s ; crash follower")
			}
			if got, want := c.writesInList(), []string{"1 ok", "2 ok", "2 ok", "2 ok", "2 ok", "2 ok"}; !slices.Equal(got, want) {
				t.Errorf("got %q, want %q", got, want)
			}

			c.types("branch 2 drop")
			if got, want := c.writesInList(), []string{"1 ok", "4 ok", "2 ok", "2 ok", "2 ok"}; !slices.Equal(got, want) {
				t.Errorf("without branch 2: got %q, want %q", got, want)
			}
		})
	}
}

func TestFirstRowUnderLoadCountsTheTimeOfTheOthers(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36).types("client rate=400 set=1 ; advance 5s")
	if events := c.m.currentBranch().Events(); events <= quickEvents {
		t.Fatalf("the run only has %d events", events)
	}
	whole := c.writesInList()

	c.types("goto 3s ; heal")
	if got := c.writesInList(); got[0] != whole[0] {
		t.Errorf("the other branch covers no time: got %q, want %q", got[0], whole[0])
	}

	c.types("advance 500ms")
	if got := c.writesInList(); got[0] != "3.000–3.500 s: "+got[1] {
		t.Errorf("both have the same writes, but got %q", got)
	}

	c.types("branch 1 ; branch 2 drop")
	if got := c.writesInList(); !slices.Equal(got, whole) {
		t.Errorf("got %q, want %q", got, whole)
	}
}
