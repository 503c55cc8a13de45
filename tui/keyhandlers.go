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

// with is the handler for a method with one argument.
func with[T any](do func(*Model, T), arg T) handler {
	return func(m *Model) { do(m, arg) }
}

func goes(seek func(debugger.Cursor) debugger.Seek) handler {
	return func(m *Model) { m.take(seek(m.cursor())) }
}

// hops is the asker for a step through the past. Under load, the next stop can be thousands of instants away.
func hops(dir int) asker {
	return func(m *Model) intent {
		c := m.cursor()
		return seekIntent(c.IsNearEdge(dir), func() debugger.Seek { return c.Hop(dir) }, m.take)
	}
}

func prompts(text string) handler { return with((*Model).prompt, text) }

func shows(v view) handler { return with((*Model).show, v) }

func focuses(by int) handler {
	return func(m *Model) {
		if !m.leaveQuestion() {
			m.display.moveFocus(by, m.status())
		}
	}
}

// offers is the handler that opens a menu of commands.
func offers(build func(*Model) *dialog.Menu) handler {
	return func(m *Model) {
		menu := build(m)
		menu.Notice = m.dbg.ForkNotice()
		m.pace.stopInPast() // the moment stays while the user chooses
		m.display.dialogs.open(menu)
	}
}

func loadKey(m *Model) *dialog.Menu {
	return loadMenu(m.branch().clients.Demand(m.scene.View).Exists(), m.display.frame.nodes, m.current().Run().App() != "")
}

func faultsKey(m *Model) *dialog.Menu {
	m.display.selectCursor()
	return dialog.FaultMenu(&m.scene)
}

func variablesKey(m *Model) *dialog.Menu {
	s := &m.scene
	return dialog.VariableMenu(s, resolve.NodeOfVariables(s.View, cmp.Or(m.display.sourceNode(), s.Node)))
}

func stepKey(m *Model) intent {
	c := m.cursor()
	if m.bugView().before && !c.Present { // the damage can be that nothing happens
		return intent{do: func() { m.take(c.ToTime(m.bug.After.Now())) }}
	}
	return seekIntent(!c.Present && c.IsNearEdge(1), c.Step, m.take)
}

// spaceKey runs or stops the clock, or continues a scenario.
func spaceKey(m *Model) intent {
	s, w := m.stage(), m.walk()
	in := intent{do: func() {
		if !m.pace.on {
			m.leaveEndedPage()
		}
		m.goOn()
	}}
	switch {
	case m.spaceTurns():
		return intent{refuses: m.isOnLastSlide() && !m.display.hasMoreToRead(m.status()), do: m.goOn}
	case s.Answering() && (m.pace.on || !m.display.hasMoreToRead(m.status())):
		return intent{refuses: true, do: func() { m.play(w, s.HowToAnswer()) }}
	case s.Playing:
		in.words = "skip"
	case m.pace.on, m.cursor().Follows && s.End:
		in.words = "stop"
	case w == nil && m.isAtEndOfRange():
		return intent{words: "play", do: m.playRange}
	case w == nil && m.current().AtPresent() && m.queue.blocked():
		in.refuses = m.queue.doing() != "" // a command that is over in a moment would only make it flicker
	case w == nil && m.isPlayedOut():
		return m.declines(seekText(m.cursor().Edge(true)))
	case s.Question() != nil && !s.Answering(): // the user has looked around
		in.words = "question"
	case s.Task() != nil, w != nil && w.Over() && s.End:
		in.words = "run"
	case w == nil && !m.current().AtPresent():
		in.words = "play"
	}
	return in
}

func notableKey(m *Model) intent {
	if m.current().AtPresent() {
		return intent{do: func() { m.whenIdle(m.runToNotable) }} // else what an earlier command does would stop it
	}

	t := m.cursor().ToNotable(1)
	return intent{refuses: t.Stays(), do: func() { m.take(t) }}
}

// undoKey waits for running commands, which can give it something to undo. So a press always tries.
func undoKey(m *Model) intent {
	return intent{refuses: m.dbg.HasNothingToUndo(), do: func() {
		if m.agrees("u") {
			m.undo(1, nothing)
		}
	}}
}

func adviceKey(m *Model) intent {
	in := intent{do: func() { m.display.dialogs.open(m.bugView().advice()) }}
	if b := m.bugView(); b.adviceShown() {
		in.words = "details"
	}
	return in
}

func markKey(m *Model) {
	m.prompt("expect " + strings.Join(describe(m.scene.View, m.scene.Node, m.scene.Machine()), " and "))
}

func inspectKey(m *Model) intent {
	in := intent{do: func() {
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
	if m.current().Run().App() == "" {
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
	case m.hits.list != nil || !m.scene.Found.Empty() || !m.scene.Filter.Empty():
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
	m.act(pane.Copy{Text: text})
}

const releaseWords = "release"

// holdKey holds or releases the operation under the cursor.
func holdKey(m *Model) intent {
	selected := m.display.underCursor()
	if !selected.Known() {
		return m.declines("no operation is selected")
	}

	s := &m.scene
	if t, last := s.View.Timeline(), s.View.Events()-1; !m.current().AtPresent() && !narrate.EndsStep(t, last) {
		s = &pane.Scene{View: t.At(narrate.EndOfStep(t, last))} // a branch can only begin after the step
	}

	target := dialog.HoldTarget(s, s.View.Of(selected.Machine))
	if !target.Known() {
		return m.declines("there is nothing to hold on the selected row. Select a message, disk write or truncation in flight")
	}

	verb := "hold"
	if target.IsHeld() {
		verb = releaseWords
	}
	return intent{words: verb, refuses: m.dbg.CanAct() != nil, do: func() {
		m.display.selectCursor()
		if m.agrees("H") {
			m.line(verb + " " + target.Name())
		}
	}}
}

func earlierKey(m *Model) intent {
	isOnFirstPage := m.slides() != nil && m.slides().IsOnFirstPage(m.scene.View.Events()) && !m.scenarioComesBefore()
	return intent{refuses: isOnFirstPage, do: func() { m.turn(-1) }}
}

func laterKey(m *Model) intent {
	s := m.stage()
	if m.current().AtPresent() && s.CanSkip() {
		return intent{do: func() { m.play(m.walk(), s.Skip()) }}
	}

	isOnLastPage := s.Walk != nil && (s.End || s.Walk.IsOnStill()) && s.Walk.IsOnLastPage(s.View.Events())
	return intent{refuses: isOnLastPage && !s.Walk.RunsOnTurn() && !m.notesComeNext(), do: func() { m.turn(1) }}
}
