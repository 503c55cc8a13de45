package tui

import (
	"slices"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/injected"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
)

// runLine runs a line of the prompt. It stops at the first command that fails.
func (m *Model) runLine(text string) { m.runEnteredLine(text, false) }

// runEnteredLine is runLine for a text that the user may have picked from the menu of faults.
func (m *Model) runEnteredLine(text string, picked bool) {
	all, err := m.parser().Line(1, text)
	if m.message.fail(err) {
		return
	}
	if m.parser().Rewords(text) {
		m.message.say(resolve.Line(all))
	}
	m.carryOut(typedAs(text, picked, all), m.currentBranch().AtPresent(), nothing)
}

// typedAs pairs the commands of a line with the words that they come from. Its notes become bookmarks.
func typedAs(line string, picked bool, commands []grammar.Command) (all []debugger.CommandRequest) {
	runes, spans, last := []rune(line), prompt.SplitLine(line), -1
	for _, c := range commands {
		if note, ok := c.(grammar.Note); ok {
			c = verbCall{note.Pos, bookmarkVerb, note.String(), note}
		}
		i := max(0, slices.IndexFunc(spans, func(s prompt.CommandSpan) bool { return c.Position().Column <= s.To }))
		typed := strings.TrimSpace(string(runes[spans[i].From:spans[i].To]))
		all, last = append(all, debugger.CommandRequest{Command: c, Typed: typed, Continues: i == last, Picked: picked}), i
	}
	return all
}

// carryOut runs commands in order and, if all succeed, calls then. If now is set,
// the commands are for the live cluster, even if the user looks at the past in the meantime.
func (m *Model) carryOut(all []debugger.CommandRequest, now bool, then restOfLine) {
	at := m.scene.View
	switch {
	case len(all) == 0:
		then()
		return
	case now && m.queue.busy && grammar.DependsOnState(all[0].Command): // the running command may change what it means
		m.runJob(queuedJob{idle: func() { m.carryOut(all, true, then) }})
		return
	case now:
		at = m.scene.End
	case m.windowLoader.waits(m.neededSubject()):
		m.whenLoaded(func() { m.carryOut(all, m.currentBranch().AtPresent(), then) })
		return
	}
	standard, err := all[0].Resolve(at)
	if m.message.fail(err) {
		return
	}
	m.message.say(meaningOf(all[0].Command, standard))
	standard[0].Command = prompt.ExpandHome(standard[0].Command)
	c, rest := callOf(standard[0].Command), slices.Concat(standard[1:], all[1:])
	switch {
	case m.message.fail(c.refusal(m.currentBranch(), now)):
	case c.do.run == nil:
		m.forCluster(standard[0], all, rest, now, then)
	default:
		c.do.run(m, c.with, at, m.sequelOf(c, rest, now, then))
	}
}

// sequelOf returns what carries out the rest of a line after a command.
func (m *Model) sequelOf(c verbCall, rest []debugger.CommandRequest, now bool, then restOfLine) restOfLine {
	branch, moment := m.currentBranch(), m.currentBranch().Moment()
	return func() {
		m.updateScene()
		leftMoment := !now && m.currentBranch().Moment() != moment
		switch hasLeft := leftMoment || m.currentBranch() != branch; {
		case c.has(moves):
			now = m.currentBranch().AtPresent() && m.windowLoader.seek.Far == nil
		case c.has(inBackground) && hasLeft && len(rest) > 0:
			m.message.fail(errMoved)
			return
		}
		m.carryOut(rest, now, then)
	}
}

// meaningOf returns what to say about the standard commands for another one, or "".
func meaningOf(c grammar.Command, standard []debugger.CommandRequest) string {
	var all []grammar.Command
	for _, r := range standard {
		all = append(all, r.Command)
	}
	if len(all) == 1 && all[0].String() == c.String() {
		return ""
	}
	if grammar.CutsPower(c) && slices.ContainsFunc(all, func(done grammar.Command) bool { return !grammar.CutsPower(done) }) {
		return "on a disk that syncs, a power cut is only a crash: " + resolve.Line(all)
	}
	return resolve.Line(all)
}

// forCluster is carryOut for a command that needs the cluster, or its past. all is r as it was typed, and the rest.
func (m *Model) forCluster(r debugger.CommandRequest, all, rest []debugger.CommandRequest, now bool, then restOfLine) {
	c := r.Command
	next := func() { m.updateScene(); m.carryOut(rest, m.currentBranch().AtPresent(), then) }
	run, _ := c.(grammar.Run)
	switch endless := run.Timeout == grammar.DefaultTimeout && !m.dbg.HasEnabledBreakpoint() && len(rest) == 0; {
	case endless && m.cursor().Follows:
		m.moveTo(debugger.Moment{End: true})
		m.message.say("no breakpoint is enabled. Press space to stop")
	case endless && !m.queue.blocked(): // as in other debuggers, it runs until the user stops it
		m.message.say("no breakpoint is enabled. Press space to stop")
		m.playback.stop()
		m.runOrStop()
	case now:
		goal, truncates := c.(grammar.Truncate)
		after := func(result debugger.CommandResult) {
			m.updateScene()
			if goal.Plan {
				m.showPlan(goal, result.From)
			}
			if m.queue.stopped && len(rest) > 0 {
				return
			}
			m.carryOut(rest, true, then)
		}
		if truncates && !goal.Plan {
			m.truncate(goal, func() { after(debugger.CommandResult{}) })
			return
		}
		m.runJob(queuedJob{CommandRequest: r, after: after})
	case grammar.Waits(c):
		var unrecorded grammar.Command
		m.travelToStop(m.dbg.Replay(c, &unrecorded), func() {
			if unrecorded == nil {
				next()
				return
			}
			m.forCluster(debugger.CommandRequest{Command: unrecorded}, all, rest, true, then)
		})
	case grammar.AboutBreakpoints(c):
		said, err := m.dbg.AmendBreakpoints(r, m.scene.View)
		if m.showBreaks(); m.message.fail(err) {
			return
		}
		m.message.say(said)
		next()
	case m.message.fail(fitToMoment(all, m.scene.View, m.scene.End)):
	default:
		m.actAtCursor(func() { m.carryOut(all, true, then) })
	}
}

// nothing is for callers that have nothing to do after a command.
func nothing() {}

// lineOrChoice runs a line, once the user has chosen a meaning for each of its commands that has two.
func (m *Model) lineOrChoice(a pane.RunCommand) {
	if m.dbg.CanAct() != nil { // every second meaning acts
		m.runEnteredLine(a.Line, a.Picked)
		return
	}
	all, _ := m.parser().Line(1, a.Line)
	keyed := m.parser().Keyed(a.Line)
	for i, c := range all {
		other, ok := resolve.OtherMeaning(m.scene.View, c, keyed, m.display.sourceNode())
		if !ok || c.Position().Column <= a.Chosen {
			continue
		}
		usual := slices.DeleteFunc(all, func(o grammar.Command) bool { return o.Position() != c.Position() })
		if i == 0 && len(usual) == 1 { // the state for later commands is not known yet
			if standard, err := resolve.Command(m.scene.View, c); err == nil {
				usual = standard
			}
		}
		m.display.dialogs.open(meaningsMenu(a.Line, c.Position().Column, resolve.Line(usual), other))
		return
	}
	m.runEnteredLine(a.Line, a.Picked)
}

// meaningsMenu offers both meanings of the command at a column of a line.
func meaningsMenu(line string, column int, usual string, other resolve.Meaning) *dialog.Menu {
	runes, spans := []rune(line), prompt.SplitLine(line)
	span := spans[max(0, slices.IndexFunc(spans, func(s prompt.CommandSpan) bool { return column <= s.To }))]
	item := func(key, label, line, effect string) dialog.MenuItem {
		action := pane.RunCommand{Line: line, Chosen: column}
		return dialog.MenuItem{Key: key, Label: grid.Clean(label), Command: grid.Clean(line), Effect: effect, Action: action}
	}
	replaced := string(runes[:span.Words[0].From]) + other.Line + " " + string(runes[span.To:])
	return dialog.NewMenu(dialog.MenuPage{
		Title: "Which one do you mean?",
		Columns: []dialog.MenuColumn{{Items: []dialog.MenuItem{
			item("1", usual, line, other.Usual),
			item("2", other.Line, strings.TrimSpace(replaced), "Choose this to "+other.Purpose+"."),
		}}},
	})
}

// sayUnhealed names the faults that heal has left. It keeps that message true while the rest of the line ends them.
func (m *Model) sayUnhealed(done grammar.Command) {
	outdated := grammar.Acts(done) && m.message.unhealed
	if outdated {
		m.message.clear()
	}
	typedHeal := injected.HealsAll(done) && !m.walk().Busy()
	if outdated || typedHeal {
		m.message.sayUnhealed(injected.Unhealed(m.scene.End))
	}
}
