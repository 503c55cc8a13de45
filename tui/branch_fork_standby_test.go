//go:build slow

package tui

import (
	"os"
	"runtime"
	"testing"
	"time"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/tier"
)

// Each cluster's process has a directory, so these show which processes there are.
func TestUndoTakesTheStandby(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	t.Setenv(datadir.Env, dir)
	t.Setenv("RAFTSCOPE_CHECKPOINTS", "off")
	processes := func() int {
		all, _ := os.ReadDir(dir)
		return len(all)
	}

	c := written(t, 120, 36)
	c.command("crash n1 ; crash n2 ; crash n3 ; advance 10m ; restart n1")
	for end := time.Now().Add(tier.Patience()); processes() < 2; runtime.Gosched() {
		if time.Now().After(end) {
			t.Fatal("no trailer has started")
		}
	}

	// The next standby only starts once the cockpit has the result.
	finish := c.undoWithoutResult()
	if got := processes(); got != 2 {
		t.Errorf("there are %d processes, want one for each branch", got)
	}
	finish()
}
