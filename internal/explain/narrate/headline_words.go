package narrate

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
)

// timeOf says how long a machine took.
func timeOf(m replay.MachineView) string {
	_, took := m.Motion()
	return human.Duration(took)
}

// JoinSentences joins those that are not empty.
func JoinSentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}
