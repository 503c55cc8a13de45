package tui

import (
	"cmp"
	"strconv"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/internal/grammar/resolve"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// with is the handler for a method with one argument.
func with[T any](do func(*Model, T), arg T) handler {
	return func(m *Model) { do(m, arg) }
}

func goes(trip func(debugger.Cursor) debugger.Trip) handler {
	return func(m *Model) { m.take(trip(m.cursor())) }
}

func toward(dir int, trip func(debugger.Cursor, int) debugger.Trip) handler {
	return func(m *Model) { m.take(trip(m.cursor(), dir)) }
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
		m.pace.on = m.pace.on && m.pace.live // the moment stays while the user chooses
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

func stepKey(m *Model) {
	if m.bugView().before && !m.current().AtPresent() { // the damage can be that nothing happens
		m.take(m.cursor().ToTime(m.bug.After.Now()))
		return
	}
	m.take(m.cursor().Step())
}

func finishKey(m *Model) {
	if m.finishesTruncation() {
		m.afterCommands(finishKey, func() { m.finish(m.cursor().FinishTruncation(m.display.truncation.Injection)) })
		return
	}
	m.finish(m.cursor().Finish())
}

// finish takes a trip to the end of what the user follows. A request that has begun meanwhile does not take its place.
func (m *Model) finish(t debugger.Trip) {
	subject, selection := m.scene.Subject, m.scene.Selection()
	if m.current().AtPresent() || !pane.IsWrite(m.scene.View.Machine(subject)) {
		m.take(t)
		return
	}

	m.travel(t, func() {
		m.look()
		if m.scene.Subject != subject {
			m.display.pick(subject)
			m.subjects().cameWithJump = true
			m.scene.Choose(selection)
		}
	})
}

func notableKey(m *Model) {
	if m.current().AtPresent() {
		m.whenIdle(m.runToNotable) // else what an earlier command does would stop it
		return
	}
	m.toNotable(1)
}

func undoKey(m *Model) {
	if m.agrees("u") {
		m.undo(1, nothing)
	}
}

func markKey(m *Model) {
	m.prompt("expect " + strings.Join(describe(m.scene.View, m.scene.Node, m.scene.Machine()), " and "))
}

func inspectKey(m *Model) {
	m.leaveQuestion()
	m.display.inspect()
}

func zoomKey(m *Model) { m.display.zoom = !m.display.zoom }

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

// closeKey ends the first of these that is active: a running command, a search, the inspector, the
// recap, a zoom, a look at the past.
func closeKey(m *Model) {
	switch {
	case m.interrupt():
	case m.hits.list != nil || !m.scene.Found.Empty() || !m.scene.Filter.Empty():
		m.setFilter(replay.Filter{})
	case m.display.focus == regionExplain:
		m.display.inspect()
	case m.display.page() == pageRecap:
		m.subjects().closeRecap(&m.scene)
	case m.display.zoom:
		m.display.zoom = false
	case !m.current().IsRecording() && !m.current().Moment().End:
		m.dbg.Travel(debugger.TripTo(debugger.Moment{End: true}))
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

// holdKey holds or releases the selected operation.
func holdKey(m *Model) {
	m.display.selectCursor()
	w := m.scene.Machine()
	if !w.Known() {
		m.message.say("no operation is selected")
		return
	}
	w = holdTarget(m.scene.View, w)
	if !w.Known() {
		m.message.say("no message, disk write or truncation of this is in flight, so there is nothing to hold")
		return
	}
	if !m.agrees("H") {
		return
	}
	verb := "hold "
	if w.IsHeld() {
		verb = "release "
	}
	m.line(verb + w.Name())
}

func laterKey(m *Model) {
	if a := m.stage().Skip(m.current().AtPresent()); a != nil {
		m.play(m.walk(), a)
		return
	}
	m.turn(1)
}
