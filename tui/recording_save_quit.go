package tui

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/tui/internal/background"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// autosave tells the debugger what is on the screen, and has it keep the investigation.
func (m *Model) autosave() {
	m.noteFocus()
	m.dbg.Keep()

	if m.display.dialogs.top() != nil { // it would hide the message
		return
	}
	if err := m.dbg.TakeAutosaveError(); err != nil {
		m.message.fail(fmt.Errorf("the run is lost if the terminal closes before you save it: %w", err))
	}
}

func (m *Model) noteFocus() {
	m.noteWalk()
	if m.shown != m.branch() { // the selection still belongs to the branch that the user has left
		return
	}
	m.dbg.Remember(int(m.display.view), save.Focus{Subject: m.subjects().chosen, Selected: m.scene.Selected, Node: m.scene.Node})
}

// restore shows a saved investigation as the user left it, as soon as its events are read.
func (m *Model) restore() {
	m.noteFocus()
	b := m.currentBranch()
	moment, focus := b.Moment(), b.Focus()
	done, err := m.dbg.Restore()
	if m.message.fail(err); !done {
		return
	}

	m.opening = m.opening && b.Moment() == moment
	if b.Focus() != focus && b == m.currentBranch() {
		m.showFocus()
	}
	m.showBreaks()
	if shown := viewNumber(m.dbg.View()); shown != m.display.view && viewTree < shown && shown < viewsEnd {
		m.updateScene()
		m.showView(shown)
	}
}

// save writes files in the background.
func (m *Model) save(c debugger.SaveRequest, then restOfLine) {
	m.runTaskWhenIdle(queuedJob{label: c.String()}, func() (debugger.Task, error) {
		m.noteWalk()
		return m.dbg.Save(c)
	}, func() {
		if c.IsScenario() {
			m.message.say(m.src.despitePayload(m.message.text))
		}
		if m.walk().IsLesson() {
			m.whenChecked(func(debugger.SaveStatus) {})
		}
		then()
	})
}

// shareCommand shows the line that opens the moment on the screen, and copies it.
func shareCommand(m *Model, then restOfLine) {
	var line, about string
	m.runTaskWhenIdle(queuedJob{label: "share"}, func() (debugger.Task, error) {
		if m.src.Pool == nil {
			return nil, errors.New("share: there is no run here")
		}
		at, noted := m.scene.View, m.currentBranch().Notes()
		if m.walk().IsTalk() { // its slides were notes
			m.noteWalk()
			noted = m.currentBranch().Slides().With(noted...)
		}
		about = "copied, and printed when you quit. It opens " + human.Rounded(at.Now(), 3)
		if later := len(noted) - len(noted.Until(notes.MomentOf(at))); later > 0 {
			about = "copied. It ends at " + human.Rounded(at.Now(), 3) + ", so it lacks " + human.Count(later, "later note")
		}
		return readOnlyTask(func(ctx context.Context) (err error) {
			line, err = m.src.Pool.Share(ctx, at, noted...)
			return err
		}), nil
	}, func() {
		m.display.dialogs.open(dialog.NewLine("share", m.src.despitePayload(about), line))
		m.spawn(tea.SetClipboard(line))
		then()
	})
}

// whenChecked calls then with what the files have of the investigation. If they take long to read, keys wait, and esc stops.
func (m *Model) whenChecked(then func(debugger.SaveStatus)) {
	m.noteFocus()
	check := m.dbg.CheckFiles()
	if check.IsQuick() {
		m.checked = check.Run(m.ctx)
		then(m.checked)
		return
	}

	m.playback.stop()
	const checking = "checking what is saved, esc stops"
	m.message.say(checking)

	rules := background.Rules{Hold: constantHold(background.Stoppable), Stopped: nothing} // what is not found by then counts as unsaved
	m.startTask(rules, func(ctx context.Context) func(bool) {
		saved := check.Run(ctx)
		return func(bool) {
			m.checked = saved
			if m.message.text == checking {
				m.message.clear()
			}
			then(saved)
		}
	})
}

// lacksRun reports whether a branch has events that are worth saving and in no file, or will soon have them.
func (m *Model) lacksRun(saved debugger.SaveStatus, b *debugger.Branch) bool {
	switch lesson := m.branches.of(b).walk; {
	case saved.Recorded(b):
		return false
	case lesson.IsLesson(): // only work on a task is worth keeping
		return lesson.Unsaved(saved.Events(b), b.Events(), m.walk())
	}
	return saved.LacksEvents(b) || b == m.currentBranch() && m.queue.isRunningCommand()
}

// hasUnsavedTask reports whether a lesson should remind the learner to save. No frame may read files, so it goes by the last check.
func (m *Model) hasUnsavedTask() bool {
	return m.src.Saver != nil && slices.ContainsFunc(m.dbg.Branches(), func(b *debugger.Branch) bool {
		return !b.IsRecording() && !b.Report().Recorded() && m.lacksRun(m.checked, b)
	})
}

// quit ends the cockpit. If something is not saved, it asks first.
func (m *Model) quit() {
	if m.queue.busy && !m.queue.isRunningCommand() { // a file may be half written
		m.whenIdle(m.quit)
		return
	}
	m.whenChecked(m.quitOrAsk)
}

func (m *Model) quitOrAsk(saved debugger.SaveStatus) {
	unsaved := m.dbg.BranchesWhere(func(b *debugger.Branch) bool { return m.lacksRun(saved, b) })
	name, about := m.src.fileName(), "This run is not saved."
	if m.src.FromFiles { // the files give the same run again
		unsaved = slices.DeleteFunc(unsaved, func(b *debugger.Branch) bool { return !saved.LacksActions(b) })
	}
	switch {
	case len(unsaved) == 0 && (saved.LacksNotes(m.dbg.Notes()) || saved.HasRemovedNotes()):
		unsaved, about = m.dbg.Branches(), "Your notes are not saved."
		if m.currentBranch().IsRecording() {
			name = "notes.rsc"
		}
	case len(unsaved) == 0:
		unsaved = m.dbg.BranchesWhere(func(b *debugger.Branch) bool { return saved.LacksMarks(b) && m.src.Pool != nil })
		name, about = "story"+debugger.ScenarioEnd, "Only a scenario keeps what you have marked."
	case m.walk().IsLesson():
		name, about = m.src.Lesson.Name+".rsc", "You only need to save this run if you hand it in."
	case len(unsaved) > 1:
		about = fmt.Sprintf("%d branches are not saved.", len(unsaved))
	case len(m.dbg.Branches()) > 1:
		about = fmt.Sprintf("Branch %d is not saved.", unsaved[0].Number())
	}
	if m.quits = len(unsaved) == 0; !m.quits {
		m.playback.stop()
		story := strings.HasSuffix(name, debugger.ScenarioEnd)
		oneBranchEach := story || m.src.redacted() || m.walk().IsLesson() // homework is checked by the events of a file
		c := m.dbg.WithUnusedName(debugger.SaveRequest{File: name, All: oneBranchEach && (len(unsaved) > 1 || unsaved[0] != m.currentBranch())})
		if !story && m.src.File != "" && m.dbg.SavesInPlace() {
			c.File = m.src.File
		}
		d := dialog.NewQuitQuestion(c, about)
		d.Returns = m.src.FromFiles
		m.display.dialogs.open(d)
	}
}

// answerQuit carries out the user's answer to the question of quitOrAsk.
func (m *Model) answerQuit(a pane.Quit) {
	switch {
	case a.Save != "":
		m.save(debugger.SaveRequest{File: a.Save, All: a.All}, m.quit) // which looks again, because waiting commands may have run
	case a.Keep && a.Anyway: // the last autosave tries again, and names what is lost
		m.leaveUnsaved()
	case a.Keep:
		m.keepAndQuit()
	default:
		m.quits = true
		m.dbg.Discard()
	}
}

// keepAndQuit writes the automatic copy while the question about quitting is open. If that fails, the question says why.
func (m *Model) keepAndQuit() {
	question, isOpen := m.display.dialogs.top().(*dialog.QuitQuestion)
	if !isOpen {
		return
	}

	m.noteFocus()
	write := m.dbg.KeepNow()
	rules := background.Rules{Hold: constantHold(background.Stoppable), Left: nothing} // esc and ctrl+c still reach the question
	m.startTask(rules, func(ctx context.Context) func(bool) {
		err := write(ctx)
		return func(canceled bool) {
			switch {
			case canceled:
			case err != nil:
				m.typed = nil // they are no answer to the failure, and a d would discard the run
				question.CannotKeep(err)
			default:
				m.leaveUnsaved()
			}
		}
	})
}

func (m *Model) leaveUnsaved() {
	m.quits = true
	m.dbg.LeaveUnsaved()
}
