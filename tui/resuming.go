package tui

import (
	"fmt"
	"time"

	"raftscope/internal/debugger"
)

// A large file opens at once. This file has what follows later: its cluster, and its other branches.

// resumingEvery is the time between two frames that only show how far the cluster is.
const resumingEvery = 500 * time.Millisecond

// resumeCluster starts the cluster of a resumed run, if that has none yet. It is no job, so no key waits for it.
func (m *Model) resumeCluster() {
	task := m.dbg.ResumeCluster()
	if task == nil {
		return
	}

	m.spawnUpkeep(offload(func() func() {
		commit := task(m.ctx)
		return func() { m.onResumed(commit) }
	}))
	m.showResuming()
}

func (m *Model) onResumed(commit debugger.TaskCommit) {
	said, err := commit(false)
	if m.message.text == "" { // good news must not cover the answer to a key
		m.message.say(said)
	}
	m.message.fail(err)
	m.spawn(collectGarbage) // the run has a new timeline
}

// showResuming asks for frames until the cluster has resumed.
func (m *Model) showResuming() {
	if _, ok := m.dbg.Resuming(); ok {
		m.sendAfter(resumingEvery, resumeMsg(m.showResuming))
	}
}

// resumingText says for the header how far the cluster is. It is empty if none is resuming.
func (m *Model) resumingText() string {
	if percent, ok := m.dbg.Resuming(); ok {
		return fmt.Sprintf("re-executing: %d%%", percent)
	}
	return ""
}

// whenRead calls then once a branch is read, which may be nil. Keys wait meanwhile, and esc stops.
func (m *Model) whenRead(then restOfLine, b *debugger.Branch) {
	if b == nil || !b.Unread() {
		then()
		return
	}

	next := func() {
		m.updateBranchList()
		then()
	}
	m.whenIdle(func() {
		if !b.Unread() { // the list of branches was quicker
			next()
			return
		}
		m.runJob(queuedJob{label: fmt.Sprint("reading branch ", b.Number()), holdsKeys: true, task: m.dbg.Read(b), then: next})
	})
}
