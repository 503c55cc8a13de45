package tui

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/grammar/synonym"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// Moving through time only looks. This file has what happens if the user acts in the past.

var errMoved = errors.New("you have left the moment that your commands were for, so they did not run")

// lineNotice is the notice of the branches for a line at the prompt. It is empty if the line begins with a command that only looks.
func (m *Model) lineNotice(line string) string {
	if m.display.files.alone {
		return "all others need a run, and these are only files"
	}
	if useOf(line) == toLook {
		return ""
	}
	return m.dbg.ForkNotice()
}

// lineUse is what the first command of a line at the prompt is for.
type lineUse uint8

const (
	notYetKnown lineUse = iota // its verb is incomplete
	toLook
	toAct
)

func useOf(line string) lineUse {
	word, _, isComplete := strings.Cut(strings.TrimLeft(line, " "), " ")
	if !isComplete {
		return notYetKnown
	}

	name := cmp.Or(synonym.Verb(word), word)
	isOfLanguage := grammar.ClassOf(name) != grammar.UnknownClass
	if isOfLanguage && languageVerbs.named(name).has(acts) {
		return toAct
	}
	return toLook
}

// confirmKey reports whether a key that has no dialog may act. In a recording, it takes a second press.
func (m *Model) confirmKey(key string) bool {
	return !m.currentBranch().IsRecording() || m.dbg.CanAct() != nil ||
		m.message.confirmWarning("this is a recording. To continue live from here, press "+key+" again")
}

// actAtCursor calls act in a cluster that stands at the moment on the screen. In the past, that is a new branch.
func (m *Model) actAtCursor(act func()) {
	if m.message.fail(m.dbg.CanAct()) {
		return
	}
	if m.currentBranch().AtPresent() {
		act()
		return
	}
	from, at := m.branch(), m.scene.View
	m.runTaskWhenIdle(goingBack(from), func() (debugger.Task, error) {
		if m.branch() != from {
			return nil, errMoved
		}
		return m.dbg.Fork(at)
	}, func() {
		m.message.say(fmt.Sprintf("you are on branch %d now. Press | to see all branches", m.currentBranch().Number()))
		act()
	})
}

// goingBack describes a task that starts a branch in another one.
func goingBack(from *branchState) queuedJob {
	return queuedJob{label: "going back", forks: true, from: from}
}

// undo starts a branch before the last n actions up to the moment on the screen.
func (m *Model) undo(n int, then restOfLine) {
	from := m.branch()
	var left sm.Time
	var endsDetour bool
	begin := func() (debugger.Task, error) {
		left, endsDetour = m.scene.View.Now(), m.dbg.EndsDetour(n)
		return m.dbg.Undo(n)
	}

	undone := func() {
		if endsDetour {
			m.message.say(m.message.text + ". Press U to redo")
		} else {
			m.recoverSubject(&from.subjects)
			m.message.say(m.message.text + rewindWords(left, m.scene.End.Now()) + ". Press U to redo" + m.wayToLeftRun(from.of))
		}
		then()
	}
	m.whenRead(func() { m.runTaskWhenIdle(goingBack(from), begin, undone) }, m.dbg.DetourOrigin())
}

// noticeableRewind is how far an undo must turn the clock back for its message to say so.
const noticeableRewind = sm.Time(time.Second)

// rewindWords says where an undo has led, if that is noticeably earlier. Else it is empty.
func rewindWords(from, to sm.Time) string {
	if from-to < noticeableRewind {
		return ""
	}
	return ", back at " + human.Rounded(to, 2)
}

// wayToLeftRun says where the rest of the run is, if an undo has led back to the moment at which a branch began. Else it is empty.
func (m *Model) wayToLeftRun(undone *debugger.Branch) string {
	isAtFork := m.currentBranch().Shared() >= undone.Shared() && m.scene.End.Now() <= undone.Began()
	if undone.Parent() == nil || !isAtFork || m.isGuided() {
		return ""
	}
	return fmt.Sprintf(", or | to return to branch %d, which you left here", undone.Parent().Number())
}

// redo repeats the next action that was undone.
func (m *Model) redo(then restOfLine) {
	m.whenRead(func() { m.runTaskWhenIdle(goingBack(m.branches[m.currentBranch().Parent()]), m.dbg.Redo, then) }, m.dbg.Undone())
}

// fitToMoment adapts commands to a moment before a node was added. The prompt knows the nodes of the whole run.
func fitToMoment(all []debugger.CommandRequest, v, end replay.View) (err error) {
	nodes, later := v.Roster(), end.Roster()
	for i := 0; i < len(all) && err == nil && len(v.Roster()) < len(later); i++ {
		all[i].Command, err = grammar.ForNodes(all[i].Command, nodes)
		nodes = grammar.NodesAfter(all[i].Command, nodes)
	}
	return err
}

// switchTo shows another branch, as the user left it.
func (m *Model) switchTo(b *debugger.Branch) {
	m.noteFocus()
	m.dbg.Switch(b)
	m.updateScene()
}

// switchToEnd shows a branch at its end.
func (m *Model) switchToEnd(b *debugger.Branch) {
	m.noteFocus()
	m.dbg.Switch(b)
	m.dbg.Travel(debugger.SeekTo(debugger.Moment{End: true}))
	m.updateScene()
	m.display.busyPane() // the view must notice the switch now, or it takes a move on the same line for a part of it
}

// followBranch notices that the debugger has switched or dropped a branch, and resets what was about the old one. Only look calls it.
func (m *Model) followBranch() {
	from, to := m.shown, m.branch()
	all := m.dbg.Branches()
	maps.DeleteFunc(m.branches, func(b *debugger.Branch, _ *branchState) bool { return !slices.Contains(all, b) })
	if from == to {
		return
	}

	m.shown = to // showFocus looks again
	if w := from.walk; w.IsLesson() && to.walk != nil {
		to.walk.TakeResult(w)
	}
	s := &m.scene
	if !slices.Equal(from.of.End().Roster(), to.of.End().Roster()) {
		s.Alias = nil
	}
	*s = pane.Scene{
		Pages:  s.Pages,
		Filter: s.Filter, Found: s.Found, Names: s.Names, Theme: s.Theme, Alias: s.Alias,
		RealTime: s.RealTime,
	}
	m.setHits(m.searchCursor.onBranch(to.of.End()))
	m.changed.forget()
	m.opening = false
	m.playback.stop()
	m.queue.dropKeys()
	from.subjects.history.Stay()
	m.display.showBranch(&to.subjects, to.of.Whole())
	m.windowLoader.reset()
	m.liveView.pane.Follow()
	m.liveView.move(to.of.Run())
	m.showFocus()
	m.showBreaks()
}

// showFocus shows what the debugger remembers of the screen.
func (m *Model) showFocus() {
	focus := m.currentBranch().Focus()
	m.subjects().resume(focus.Subject)
	m.updateScene()

	m.whenLoaded(func() {
		exists := m.scene.View.Machine(focus.Selected).Known() || m.dbg.Window().Lacks(focus.Selected)
		if focus.Node != "" || exists {
			m.scene.Choose(pane.Select{Machine: focus.Selected, Node: focus.Node})
		}
	})
}

// prepareCluster tells the pool where the user may act soon.
func (m *Model) prepareCluster() {
	if m.src.Pool != nil && !m.queue.forking() {
		m.src.Pool.Prepare(m.momentToPrepare())
		m.dbg.UpdateStandby()
	}
}

// momentToPrepare returns the moment at which a branch may soon begin, or the zero View.
func (m *Model) momentToPrepare() replay.View {
	if m.currentBranch().AtPresent() || m.playback.on {
		return replay.View{}
	}

	// Looking at a file runs nothing. Late in a long run, each step would cost seconds of work.
	needsSign := m.currentBranch().OnlyRead() || m.scene.View.Timeline().FirstEvent() > 0
	if needsSign && !m.display.dialogs.aboutToAct() || m.dbg.CanAct() != nil {
		return replay.View{}
	}
	return m.scene.View
}
