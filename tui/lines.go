package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/history"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/resolve"
	"raftscope/internal/window"
	"raftscope/internal/window/keyframe"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// line runs a line of the prompt. It stops at the first command that fails.
func (m *Model) line(text string) tea.Cmd {
	all, err := m.parser().Line(text)
	if m.message.fail(err) {
		return nil
	}
	if m.parser().Rewords(text) {
		m.message.say(resolve.Line(all))
	}
	return m.carryOut(typedAs(text, command.WithBookmarks(all)), m.AtPresent(), nothing)
}

// typedAs pairs the commands of a line with the words that they come from.
func typedAs(line string, commands []command.Command) (all []debugger.Request) {
	runes, spans, last := []rune(line), command.Split(line), -1
	for _, c := range commands {
		i := max(0, slices.IndexFunc(spans, func(s command.Span) bool { return c.Position().Column <= s.To }))
		typed := strings.TrimSpace(string(runes[spans[i].From:spans[i].To]))
		all, last = append(all, debugger.Request{Command: c, Typed: typed, Continues: i == last}), i
	}
	return all
}

// carryOut runs commands in order and, if all succeed, calls then. If now is set,
// the commands are for the live cluster, even if the user looks at the past in the meantime.
func (m *Model) carryOut(all []debugger.Request, now bool, then func() tea.Cmd) tea.Cmd {
	for rest := all; len(rest) > 0; {
		all, c := rest, rest[0].Command
		if !now && m.paging.waits(m.neededSubject()) {
			return m.whenLoaded(func() tea.Cmd { return m.carryOut(all, m.AtPresent(), then) })
		}
		rest = rest[1:]
		if grammar.DependsOnState(c) && now && m.queue.busy { // the running command may change what it means
			return m.do(job{idle: func() tea.Cmd { return m.carryOut(all, true, then) }})
		}
		standard, err := all[0].Resolve(m.momentFor(now))
		if m.message.fail(err) {
			return nil
		}
		m.message.say(meaningOf(c, standard))
		c, rest = standard[0].Command, slices.Concat(standard[1:], rest)
		next := func() tea.Cmd { m.look(); return m.carryOut(rest, m.AtPresent(), then) }
		if m.OnWallClock() {
			if m.message.fail(commandNotOnWallClock(c, now)) {
				return nil
			}
		}
		if handled, ok := m.lookCommand(c); handled {
			if !ok {
				return nil
			}
			m.look()
			if _, moves := c.(command.GoTo); moves {
				now = m.AtPresent() && m.paging.trip.Far == nil
			}
			continue
		}
		if m.display.derived() && !worksOnLogs(c) {
			m.message.fail(debugger.ErrDerived)
			return nil
		}
		stay := m.staying(now, func() tea.Cmd { return m.carryOut(rest, now, then) }, len(rest))
		switch c.(type) {
		case command.Save, command.Draw, command.Share, command.Debug, command.Diff:
			next = stay
		}
		if cmd, handled := m.slow(c, next); handled {
			return cmd
		}
		if p, ok := c.(grammar.Print); ok {
			return m.print(p, m.momentFor(now), func(text string) tea.Cmd {
				m.display.dialogs.showText(p.String(), text)
				return stay()
			})
		}
		if e, ok := c.(grammar.Expect); ok && m.Whole().Long() {
			return m.expectLater(e, m.momentFor(now), stay)
		}
		switch handled, ok := m.ask(c, m.momentFor(now)); {
		case handled && ok:
			continue
		case handled:
			return nil
		}
		return m.forCluster(standard[0], all, rest, now, then)
	}
	return then()
}

// meaningOf returns what to say about the standard commands for another one, or "".
func meaningOf(c command.Command, standard []debugger.Request) string {
	var all []command.Command
	for _, r := range standard {
		all = append(all, r.Command)
	}
	if len(all) == 1 && all[0].String() == c.String() {
		return grammar.Remark(c)
	}
	return cmp.Or(grammar.Remark(all[0]), resolve.Line(all))
}

// forCluster is carryOut for a command that needs the cluster, or its past. all is r as it was typed, and the rest.
func (m *Model) forCluster(r debugger.Request, all, rest []debugger.Request, now bool, then func() tea.Cmd) tea.Cmd {
	c := r.Command
	next := func() tea.Cmd { m.look(); return m.carryOut(rest, m.AtPresent(), then) }
	run, _ := c.(grammar.Run)
	switch endless := run.Timeout == grammar.DefaultTimeout && !m.dbg.Breakpoints.Active() && len(rest) == 0; {
	case endless && !m.queue.blocked(): // as in other debuggers, it runs until the user stops it
		m.message.say("no breakpoint is enabled. Press space to stop")
		m.pace.on = false
		return m.runOrStop()
	case now:
		after := func(debugger.Result) tea.Cmd {
			m.look()
			if m.queue.stopped && len(rest) > 0 {
				return nil
			}
			return m.carryOut(rest, true, then)
		}
		if goal, ok := c.(grammar.Truncate); ok && !goal.Plan {
			return m.truncate(goal, after)
		}
		return m.do(job{Request: r, after: after})
	case grammar.Waits(c):
		return m.travel(m.dbg.Replay(c), next)
	case debugger.IsAboutBreakpoints(c):
		said, err := m.dbg.Breakpoints.Amend(r, m.scene.View)
		if m.showBreaks(); m.message.fail(err) {
			return nil
		}
		m.message.say(said)
		return next()
	case m.message.fail(fitToMoment(all, m.scene.View, m.scene.End)):
		return nil
	}
	return m.here(func() tea.Cmd { return m.carryOut(all, true, then) })
}

// staying returns a function that calls rest, which runs n commands, after work in the background. If the user has left the
// branch or the moment of these commands by then, it does not.
func (m *Model) staying(now bool, rest func() tea.Cmd, n int) func() tea.Cmd {
	branch, moment := m.branch, m.Moment
	return func() tea.Cmd {
		if m.look(); n > 0 && (m.branch != branch || !now && m.Moment != moment) {
			m.message.fail(errMoved)
			return nil
		}
		return rest()
	}
}

// nothing is for callers that have nothing to do after a command.
func nothing() tea.Cmd { return nil }

// lookCommand runs a command that only changes the view. ok is false if it failed.
func (m *Model) lookCommand(c command.Command) (handled, ok bool) {
	switch c := c.(type) {
	case command.GoTo:
		return true, m.place(c.Place)
	case command.Filter:
		m.setFilter(c.What)
	case command.View:
		for _, v := range command.Views() {
			if v.Name == c.Name {
				m.show(view(v.Number))
			}
		}
	case command.Root, command.Select:
		return true, m.machineCommand(c)
	case command.Theme:
		m.display.chooseTheme(c.Name)
		m.settings.keep(c)
	case command.Pace:
		m.pace.set(c)
		m.message.say("pace: " + m.pace.about())
	case command.Labels:
		m.showNames(c.Names)
	case command.Branches:
		m.listBranches()
	case command.Recover:
		m.show(viewLogs)
		m.display.files.view.Recover(c.Keep)
	case command.Zoom:
		m.display.zoom = !m.display.zoom
	case command.Help:
		m.help(cmp.Or(c.About, dialog.CommandsPage))
	default:
		return false, false
	}
	return true, true
}

// slow runs commands of the cockpit that take longer.
func (m *Model) slow(c command.Command, then func() tea.Cmd) (cmd tea.Cmd, handled bool) {
	switch c := c.(type) {
	case command.Quit:
		return m.quit(), true
	case command.Save:
		return m.save(debugger.SaveRequest{File: c.File, All: c.All, Force: c.Force}, then), true
	case command.Notes:
		return m.notesCommand(c, then), true
	case command.Share:
		return m.share(then), true
	case command.Debug:
		return m.debug(then), true
	case command.Undo:
		return m.undo(c.N, then), true
	case command.Redo:
		return m.redo(then), true
	case command.Branch:
		return m.branchCommand(c, then), true
	case command.Diff:
		return m.compare(func() (debugger.Comparison, error) { return m.dbg.Compare(c.Number) }, then), true
	case command.With:
		return m.with(c.Options, then), true
	case command.Draw:
		return m.drawPicture(c, then), true
	case command.Again:
		return m.again(), true
	case command.Solution:
		return m.solve(walk.SolveStepwise), true
	case command.RunBack:
		return m.travel(m.cursor().Rewind(c.Cond), then), true
	case command.Changed:
		return m.fieldChanged(c, then), true
	case command.Find:
		return m.find(m.hits.next(m.scene.View, c.What, 1), then), true
	}
	return nil, false
}

// machineCommand runs the commands select and root. If the machine is born later, it goes to when the machine had
// ended.
func (m *Model) machineCommand(c command.Command) bool {
	r, isRoot := c.(command.Root)
	which := r.Machine
	if s, ok := c.(command.Select); ok {
		which = s.Machine
	}
	w := m.scene.View.Find(which)
	show := func(id sm.ID) {
		if isRoot {
			m.openSubject(id)
		} else {
			m.scene.Choose(pane.Select{Machine: id})
			m.display.showSelected()
		}
	}
	isOldEntry := which.Form == cond.EntryAt && w.Known() && w.BornEvent() < keyframe.First(m.dbg.Window.Part) // another copy may be meant
	if m.Whole().Long() && (!w.Known() || isOldEntry) {
		m.take(m.cursor().ToMachine(which, show))
		return true
	}
	if !w.Known() {
		if w = m.Run.View().Find(which); !w.Known() {
			m.message.fail(debugger.NoMachine(which))
			return false
		}
		m.jump(debugger.Ended(m.Run, w.Machine))
		m.look()
	}
	show(w.ID())
	return true
}

// momentFor returns the moment that a command is about.
func (m *Model) momentFor(now bool) replay.View {
	if now {
		return m.scene.End
	}
	return m.scene.View
}

// ask runs commands that only ask about a moment. ok is false if the answer is no.
func (m *Model) ask(c grammar.Command, v replay.View) (handled, ok bool) {
	switch c := c.(type) {
	case grammar.Cluster:
		m.message.fail(errors.New("cluster: this cluster is already running. " + c.Instead(m.dbg.CanFork(m.End()) == nil)))
		return true, false
	case command.Bookmark:
		note, err := m.dbg.AddNote(c.Text, v)
		m.message.say("noted at " + note.Clock(m.Run) + ". ( and ) go from note to note, and :notes lists them")
		return true, !m.message.fail(err)
	case grammar.Expect:
		holds, saw, err := history.Expect(m.ctx, v, c.Cond)
		return true, !m.message.fail(err) && m.expected(c, v, holds, saw, &m.message)
	}
	return false, false
}

// expectLater is ask for an expectation about a long run, which may have to read all of it.
func (m *Model) expectLater(c grammar.Expect, v replay.View, then func() tea.Cmd) tea.Cmd {
	var holds bool
	var saw string
	b := m.branch
	return m.await(func(ctx context.Context) error {
		with, err := window.ForCondition(ctx, v, window.NamedIn(c.Cond)...)
		if err == nil {
			holds, saw, err = history.Expect(ctx, with, c.Cond)
		}
		return err
	}, func() tea.Cmd {
		if b.expected(c, v, holds, saw, &m.message) {
			return then()
		}
		return nil
	})
}

// expected says whether an expectation holds, and returns that. If so, it becomes a mark.
func (b *branch) expected(c grammar.Expect, v replay.View, holds bool, saw string, g *message) bool {
	switch {
	case !holds:
		g.fail(fmt.Errorf("%s: no, %s", c, saw))
	case b.Run.WallClock(): // no scenario can keep it
		g.say(fmt.Sprintf("%s: yes, %s", c, saw))
	default:
		b.Expect(c.Cond, v)
		g.say(fmt.Sprintf("%s: yes, %s. :save story.txt keeps this", c, saw))
	}
	return holds
}
