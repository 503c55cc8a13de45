package history

import (
	"context"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
)

// Expect judges the condition of an expect command, and says what is the case. Unlike View.Holds,
// it knows cond.NotLinearizable.
func Expect(v replay.View, c cond.Cond) (holds bool, saw string) {
	if c != cond.NotLinearizable() {
		return v.Holds(c), v.Saw(c)
	}
	verdict := CheckRun(context.Background(), v)
	if verdict.Calls == 0 {
		return false, "no client has made a call"
	}
	return !verdict.OK(), strings.Join(verdict.Lines(), ". ")
}
