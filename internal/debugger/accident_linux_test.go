package debugger

import (
	"fmt"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"raftscope/internal/grammar"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// A limit on the size of files stands for a full disk. The next process does not have it.
func TestFullDiskEndsNoBranch(t *testing.T) {
	skipWithoutEqualRuns(t)
	for i, load := range []string{"client rate=200 size=4000", "disk all nosync ; client rate=200 size=4000", "client rate=200 ; crash n1 for=1s"} {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			tier.SlowIf(t, i > 0)
			u := newUser(t, 1)
			u.enter(load)
			full := &unix.Rlimit{Cur: 16, Max: 16}
			u.must(unix.Prlimit(pidOf(clusterIn(u.d.current.process)), unix.RLIMIT_FSIZE, full, nil))

			u.mustHaveAccident(grammar.Advance{Duration: time.Minute}, "the next command starts it again")
			if n := u.d.current.End().Count(catalog.Append, catalog.Append.States()[catalog.AppendFailed].Name); n > 0 {
				t.Errorf("%d appends have failed in the run", n)
			}
			u.enter("set x 2 wait")
			u.must(u.d.current.report.Err)
			u.mustRepeat()
		})
	}
}
