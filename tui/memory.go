package tui

import (
	"fmt"
	"time"

	"raftscope/internal/memory"
	"raftscope/tui/internal/command"
)

// memoryUse watches how much memory the cockpit takes.
type memoryUse struct {
	limit   memory.Limit
	checked time.Time
}

// check measures the memory, at most once per second.
func (u *memoryUse) check() {
	if time.Since(u.checked) >= time.Second {
		u.limit, u.checked = memory.Tightest(0), time.Now()
	}
}

// warning says how much memory the run takes if that is more than is left, else it is empty.
func (u *memoryUse) warning(full bool) string {
	switch {
	case full:
		return memory.ErrFull.Error()
	case u.limit.Used > u.limit.Left:
		return "uses " + memory.Size(u.limit.Used) + " of memory"
	}
	return ""
}

// outOfMemory says why the run has stopped, and offers to save it. It opens no dialog, in which a key
// that the user is just typing could discard the run.
func (m *Model) outOfMemory() {
	m.halt()
	what, next := "paused", "The run is recorded in "+m.last.Recording
	if m.onWallClock() {
		what = "the cluster has ended"
	}
	if m.last.Recording == "" || m.last.Unrecorded != "" {
		next = fmt.Sprintf("Press q to save the run and quit, or type: %s", m.withUnusedName(command.Save{File: m.src.fileName()}))
	}
	m.fail(fmt.Errorf("%s, because %w. %s", what, m.last.Err, next))
}
