package tui

import (
	"context"
	"slices"
	"time"

	"raftscope/internal/base/memory"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/rundiff"
	"raftscope/tui/internal/background"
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

// unload takes a spare branch out of the memory, in the background.
func (m *Model) unload() {
	if m.unloading.Runs() {
		return
	}
	spare := slices.DeleteFunc(m.dbg.Unloadable(), m.mayNeed)
	if len(spare) == 0 {
		return
	}

	b := m.branches.of(spare[0])
	end := b.of.End()
	task := m.dbg.Unload(b.of)
	fork := b.of.Shared()
	writes := b.countedWrites()
	if b.isLimited() { // its span keeps that text
		writes = ""
	}
	isInMemory := b.isInMemory()
	m.unloading = m.startTask(background.Rules{}, func(ctx context.Context) func(bool) {
		if writes == "" && isInMemory { // otherwise the list of branches would have to read it again
			writes = rundiff.Writes(end, fork)
		}

		commit := task(ctx)
		return func(canceled bool) {
			commit(canceled || m.mayNeed(b.of)) // if the disk is full, it only stays in memory
			if b.of.Unread() {
				b.forgetRun(fork, writes)
			}
		}
	})
}

// mayNeed reports whether the list of branches needs the run of one, or a job may have found it read.
func (m *Model) mayNeed(b *debugger.Branch) bool {
	hasJobs := m.queue.blocked() || len(m.queue.waiting) > 0
	return hasJobs || slices.Contains(m.neededByList(), b)
}
