package tui

import (
	"context"
	"slices"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/rundiff"
	"raftscope/tui/internal/background"
)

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
