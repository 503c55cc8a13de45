package history

import (
	"context"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
)

// Expect judges the condition of an expect command, and says what is the case. Unlike View.Holds,
// it knows cond.NotLinearizable. For that, it reads a long run again, and fails like window.Scan.
func Expect(ctx context.Context, v replay.View, c cond.Cond) (holds bool, saw string, err error) {
	if c != cond.NotLinearizable() {
		return v.Holds(c), v.DescribeActual(c), nil
	}
	verdict, err := Check(ScanOf(ctx, v))
	switch {
	case err != nil:
		return false, "", err
	case verdict.Calls == 0:
		return false, "no client has made a call", nil
	}
	return !verdict.OK(), strings.Join(verdict.Lines(), ". "), nil
}
