package tui

import (
	"time"

	"raftscope/internal/base/memory"
	"raftscope/internal/debugger"
)

// memoryUse watches how much memory the cockpit takes.
type memoryUse struct {
	limit   memory.Limit
	checked time.Time
}

// check measures the memory, at most once per second.
func (u *memoryUse) check(now time.Time) {
	if now.Sub(u.checked) >= time.Second {
		u.limit, u.checked = memory.Tightest(0), now
	}
}

// warning says what is full, or how much memory the run takes if that is more than is left. Else it is empty.
func (u *memoryUse) warning(last debugger.ClusterReport) string {
	switch {
	case last.DiskFull():
		return "the past is not on disk"
	case last.Full:
		return memory.ErrFull.Error()
	case u.limit.Used > u.limit.Left:
		return "uses " + memory.Size(u.limit.Used) + " of memory"
	}
	return ""
}
