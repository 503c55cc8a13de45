package debugger

import (
	"fmt"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// A limit on the size of files stands for a full disk. The next process does not have it.
func TestFullDiskEndsNoBranch(t *testing.T) {
	skipWithoutEqualRuns(t)
	advance := grammar.Advance{Duration: time.Minute}
	for i, c := range []struct {
		before string
		fails  grammar.Command
		after  string
	}{
		{"client rate=200 size=4000", advance, "set x 2 wait"},
		{"disk all nosync ; client rate=200 size=4000", advance, "set x 2 wait"},
		{"set x 1 wait ; advance 1s", grammar.Recorded("snapshot n1 wait"), "advance 1s"},
		{"set x 1 wait ; crash n1 ; advance 1s", grammar.Recorded("recover n1"), "advance 1s"},
	} {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			tier.SlowIf(t, i > 0)
			u := newUser(t, 1)
			u.enter(c.before)
			full := &unix.Rlimit{Cur: 16, Max: 16}
			u.must(unix.Prlimit(pidOf(clusterIn(u.d.current.process)), unix.RLIMIT_FSIZE, full, nil))

			u.mustHaveAccident(c.fails, "the next command starts it again")
			if n := u.d.current.End().Count(catalog.Append, catalog.Append.States()[catalog.AppendFailed].Name); n > 0 {
				t.Errorf("%d appends have failed in the run", n)
			}
			u.enter(c.after)
			u.must(u.d.current.report.Err)
			u.mustRepeat()
		})
	}
}
