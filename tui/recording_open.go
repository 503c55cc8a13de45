package tui

import (
	"errors"
	"fmt"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/omission"
	"raftscope/internal/sidejobs/join"
	"raftscope/tui/internal/background"
)

// smallRecording is the size in bytes up to which a recording is read in a moment. Keys wait for such a recording, so they do
// the same however early they come.
const smallRecording = 2 << 20

// mayNeedRows reports whether input can act on a row of the recap. In a small recording, it then waits for the recap too.
func mayNeedRows(msg tea.Msg) bool {
	press, isKey := msg.(tea.KeyPressMsg)
	if !isKey {
		return true
	}
	k := runKey(press.String())
	return k == nil || k.needsMoment() || k.looksAtMoment() || k == runKey("p")
}

// load starts to read the recording.
func (m *Model) load() {
	if m.src.Load == nil {
		return
	}
	if m.src.Loading != nil && !m.src.Follow {
		if size := m.src.Loading().Size; 0 < size && size <= smallRecording {
			m.firstRead = m.work.Start(m.ctx, background.Rules{Hold: constantHold(background.Brief)})
		}
	}
	m.spawnUpkeep(offload(func() func() {
		err := m.src.Load(m.ctx)
		return func() { m.onLoaded(err) }
	}))
	m.requestFrames()
}

// onLoaded records how reading ended.
func (m *Model) onLoaded(err error) {
	if m.src.Loading != nil {
		m.loading = m.src.Loading()
	}
	m.checkTail() // a hit among the last events keeps the user in an outdated run
	m.dbg.FinishReading()
	m.noteOutdated()
	m.checkTail()
	switch {
	case err != nil && m.ctx.Err() == nil && m.currentBranch().Run().Events() == 0 && m.src.QuitIfEmpty:
		m.quits = true
	case err != nil && m.ctx.Err() == nil:
		m.loading.Err = err
		m.message.fail(fmt.Errorf("cannot read the rest of the recording: %w", err))
	case len(m.loading.Damage.Reasons()) > 0:
		m.message.fail(damaged(m.loading.Damage.Reasons()))
	}
}

// inputFlaws returns the flaws of the file behind the current branch. Until it is read to its end, the screen says that it is loading.
func (m *Model) inputFlaws() (read omission.Input) {
	b := m.currentBranch()
	if !b.IsRecording() || m.dbg.Reading() {
		return read
	}
	read = omission.Loaded(m.loading)
	read.DamagedServer = join.HasDamage(b.Run().Join())
	return read
}

// damaged returns an error with the first damage and the number of others.
func damaged(reasons []string) error {
	if len(reasons) == 1 {
		return errors.New(reasons[0])
	}
	return fmt.Errorf("%s, and %s. To list them, type: raftscope info FILE", reasons[0], human.Count(len(reasons)-1, "more problem"))
}

// findOpening moves a new recording to where it opens, unless the user has already moved. Server logs open at their findings.
func (m *Model) findOpening() {
	b := m.currentBranch()
	switch d := &m.display; {
	case b.Run().Events() == 0:
	case m.src.OpenOn != nil && !d.derived():
		if !m.dbg.Reading() {
			m.opening = false
			m.travel(m.cursor().ToPlace(*m.src.OpenOn), func() {
				m.placed = m.currentBranch().Moment()
				m.message.say(m.src.Notice)
			})
		}
	case m.src.OpenAt != nil && !d.derived():
		if at := *m.src.OpenAt; !m.dbg.Reading() || b.Run().Now() > at {
			m.opening = false
			m.runSeek(m.cursor().ToTime(at))
		}
	case !d.derived():
		t, final := m.cursor().Opening()
		if m.opening = !final; t.Moves {
			m.dbg.Travel(t)
			m.placed = t.To
		}
	case !m.dbg.Reading(): // the most important finding can be the last one
		files := d.onFiles()
		m.jump(d.showFindings(b.Run()))
		if files && (d.files.First || !d.logged.story.HasChronology()) { // they stay on the screen
			d.switchView(viewLogs)
		}
	}
}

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
