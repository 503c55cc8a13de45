package tui

import (
	"cmp"
	"strconv"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/replay/resolve"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// handlerWith is the handler for a method with one argument.
func handlerWith[T any](do func(*Model, T), arg T) keyHandler {
	return func(m *Model) { do(m, arg) }
}

func seekHandler(seek func(debugger.Cursor) debugger.Seek) keyHandler {
	return func(m *Model) { m.runSeek(seek(m.cursor())) }
}

// hopIntent returns the intentFunc for a step through the past. Under load, the next stop can be thousands of instants away.
func hopIntent(dir int) intentFunc {
	return func(m *Model) keyIntent {
		c := m.cursor()
		return seekIntent(c.IsNearEdge(dir), func() debugger.Seek { return c.HopToStop(dir) }, m.runSeek)
	}
}

func promptHandler(text string) keyHandler { return handlerWith((*Model).prompt, text) }

func viewHandler(v viewNumber) keyHandler { return handlerWith((*Model).showView, v) }

func focusHandler(by int) keyHandler {
	return func(m *Model) {
		if !m.leaveQuestion() {
			m.display.moveFocus(by, m.status())
		}
	}
}

// menuHandler is the handler that opens a menu of commands.
func menuHandler(build func(*Model) *dialog.Menu) keyHandler {
	return func(m *Model) {
		menu := build(m)
		menu.Notice = m.dbg.ForkNotice()
		m.playback.stopInPast() // the moment stays while the user chooses
		m.display.dialogs.open(menu)
	}
}

func loadKey(m *Model) *dialog.Menu {
	return loadMenu(m.branch().clients.Demand(m.scene.View).Exists(), m.display.frame.nodes, m.currentBranch().Run().App() != "")
}

func faultsKey(m *Model) *dialog.Menu {
	m.display.selectCursor()
	return dialog.FaultMenu(&m.scene)
}

func variablesKey(m *Model) *dialog.Menu {
	s := &m.scene
	return dialog.VariableMenu(s, resolve.NodeOfVariables(s.View, cmp.Or(m.display.sourceNode(), s.Node)))
}

func stepKey(m *Model) keyIntent {
	c := m.cursor()
	if m.bugView().before && !c.Present { // the damage can be that nothing happens
		return keyIntent{do: func() { m.runSeek(c.ToTime(m.bug.After.Now())) }}
	}
	return seekIntent(!c.Present && c.IsNearEdge(1), c.Step, m.runSeek)
}

// spaceKey runs or stops the clock, or continues a scenario.
func spaceKey(m *Model) keyIntent {
	s, w := m.walkState(), m.walk()
	in := keyIntent{do: func() {
		if !m.playback.on {
			m.leaveEndedPage()
		}
		m.goOn()
	}}
	switch {
	case m.spaceTurns():
		return keyIntent{refuses: m.isOnLastSlide() && !m.display.hasMoreToRead(m.status()), do: m.goOn}
	case s.Answering() && (m.playback.on || !m.display.hasMoreToRead(m.status())):
		return keyIntent{refuses: true, do: func() { m.runWalkActions(w, s.HowToAnswer()) }}
	case s.Playing:
		in.words = "skip"
	case m.playback.on, m.cursor().Follows && s.End:
		in.words = "stop"
	case w == nil && m.isAtEndOfRange():
		return keyIntent{words: "play", do: m.playRange}
	case w == nil && m.currentBranch().AtPresent() && m.queue.blocked():
		in.refuses = m.queue.headerText() != "" // a command that is over in a moment would only make it flicker
	case w == nil && m.isPlayedOut():
		return m.declineIntent(seekText(m.cursor().Edge(true)))
	case s.Question() != nil && !s.Answering(): // the user has looked around
		in.words = "question"
	case s.Task() != nil, w != nil && w.Over() && s.End:
		in.words = "run"
	case w == nil && !m.currentBranch().AtPresent():
		in.words = "play"
	}
	return in
}

func notableKey(m *Model) keyIntent {
	if m.currentBranch().AtPresent() {
		return keyIntent{do: func() { m.whenIdle(m.runToNotable) }} // else what an earlier command does would stop it
	}

	t := m.cursor().ToNotable(1)
	return keyIntent{refuses: t.Stays(), do: func() { m.runSeek(t) }}
}

// undoKey waits for running commands, which can give it something to undo. So a press always tries.
func undoKey(m *Model) keyIntent {
	return keyIntent{refuses: m.dbg.HasNothingToUndo(), do: func() {
		if m.confirmKey("u") {
			m.undo(1, nothing)
		}
	}}
}

func adviceKey(m *Model) keyIntent {
	in := keyIntent{do: func() { m.display.dialogs.open(m.bugView().advice()) }}
	if b := m.bugView(); b.adviceShown() {
		in.words = "details"
	}
	return in
}

func markKey(m *Model) {
	m.prompt("expect " + strings.Join(conditionsFor(m.scene.View, m.scene.Node, m.scene.Machine()), " and "))
}

func inspectKey(m *Model) keyIntent {
	in := keyIntent{do: func() {
		m.leaveQuestion()
		m.display.inspect()
	}}
	if m.display.focus == regionExplain {
		in.words = "close"
	}
	return in
}

func interruptKey(m *Model) {
	if !m.interrupt() {
		m.quit()
	}
}

// writeKey opens the prompt with a write that enter completes.
func writeKey(m *Model) {
	if m.currentBranch().Run().App() == "" {
		value := m.scene.View.Calls() + 1 // a new one, so that you can tell the writes apart in the logs
		m.promptOr("write leader set ", "x "+strconv.FormatUint(value, 10))
	} else if drawn, err := debugger.AppCommand(m.scene.View, m.src.Seed); !m.message.fail(err) {
		m.promptOr("write leader apply ", words.Quote(string(drawn)))
	}
}

// closeKey ends the first of these that is active: a running command, a search, the inspector, a zoom. Otherwise it is like backspace.
func closeKey(m *Model) {
	isOnSlide := (m.isGuided() || m.slides().IsOnStill()) && m.history().Len() == 0 // a second esc must not take its picture away
	switch {
	case m.interrupt():
	case m.searchCursor.list != nil || !m.scene.Found.Empty() || !m.scene.Filter.Empty():
		m.setFilter(replay.Filter{})
	case m.display.focus == regionExplain:
		m.display.inspect()
	case m.display.zoom:
		m.display.endZoom()
	case !isOnSlide && !m.display.derived():
		m.back()
	}
}

// copyKey copies the selection to the terminal's clipboard (OSC 52).
func copyKey(m *Model) {
	text := m.display.focused().Copy(&m.scene)
	if text == "" {
		m.message.say("there is nothing to copy here")
		return
	}
	m.runAction(pane.CopyText{Text: text})
}

const releaseWords = "release"

// holdKey holds or releases the operation under the cursor.
func holdKey(m *Model) keyIntent {
	selected := m.display.underCursor()
	if !selected.Known() {
		return m.declineIntent("no operation is selected")
	}

	s := &m.scene
	if t, last := s.View.Timeline(), s.View.Events()-1; !m.currentBranch().AtPresent() && !narrate.EndsStep(t, last) {
		s = &pane.Scene{View: t.At(narrate.EndOfStep(t, last))} // a branch can only begin after the step
	}

	target := dialog.HoldTarget(s, s.View.Of(selected.Machine))
	if !target.Known() {
		return m.declineIntent("there is nothing to hold on the selected row. Select a message, disk write or truncation in flight")
	}

	verb := "hold"
	if target.IsHeld() {
		verb = releaseWords
	}
	return keyIntent{words: verb, refuses: m.dbg.CanAct() != nil, do: func() {
		m.display.selectCursor()
		if m.confirmKey("H") {
			m.runLine(verb + " " + target.Name())
		}
	}}
}

func earlierKey(m *Model) keyIntent {
	isOnFirstPage := m.slides() != nil && m.slides().IsOnFirstPage(m.scene.View.Events()) && !m.scenarioComesBefore()
	return keyIntent{refuses: isOnFirstPage, do: func() { m.turnRequest(-1) }}
}

func laterKey(m *Model) keyIntent {
	s := m.walkState()
	if m.currentBranch().AtPresent() && s.CanSkip() {
		return keyIntent{do: func() { m.runWalkActions(m.walk(), s.Skip()) }}
	}

	isOnLastPage := s.Walk != nil && (s.End || s.Walk.IsOnStill()) && s.Walk.IsOnLastPage(s.View.Events())
	return keyIntent{refuses: isOnLastPage && !s.Walk.RunsOnTurn() && !m.notesComeNext(), do: func() { m.turnRequest(1) }}
}

// suspendKey returns to the shell, or says that there is none.
func suspendKey(m *Model) {
	suspend, err := pane.Suspend()
	if err != nil {
		m.message.fail(err)
		return
	}
	m.spawn(suspend)
}

// toSeeTheShell says how to read what another program has left on the terminal.
func toSeeTheShell() string {
	if _, err := pane.Suspend(); err != nil {
		return "You see its message after you quit"
	}
	return "Press ctrl+z to see its message"
}
