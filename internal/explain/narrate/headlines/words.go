package headlines

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/replay"
)

func itoa(n uint64) string { return strconv.FormatUint(n, 10) }

// timeOf says how long a machine took.
func timeOf(m replay.MachineView) string {
	_, took := m.Motion()
	return human.Duration(took)
}
