package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/habit"
	"raftscope/replay"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/pane"
)

// Moving through time only looks. This file has what happens if the user acts in the past.

var errMoved = errors.New("you have left the moment that your commands were for, so they did not run")

// canAct says why the user cannot act at the moment on the screen, or returns nil.
func (m *Model) canAct() error { return m.branches.canAct(m.branch, m.scene.View) }

// lineNotice is the notice of the branches for a line at the prompt. It is empty if the line begins with a command that only looks.
func (m *Model) lineNotice(line string) string {
	if m.display.files.alone {
		return "all others need a run, and these are only files"
	}
	word, _, complete := strings.Cut(strings.TrimLeft(line, " "), " ")
	if word = cmp.Or(habit.Verb(word), word); complete && !slices.Contains(clusterVerbs(), word) && !(word == "break" && m.live()) {
		return ""
	}
	return m.branches.notice(m.branch, m.scene.View)
}

// agrees reports whether a key that has no dialog may act. In a recording, it takes a second press.
func (m *Model) agrees(key string) bool {
	return m.controller != nil || m.canAct() != nil || m.message.insists("this is a recording. To continue live from here, press "+key+" again")
}

// here calls act in a cluster that stands at the moment on the screen. In the past, that is a new branch.
func (m *Model) here(act func() tea.Cmd) tea.Cmd {
	if m.message.fail(m.canAct()) {
		return nil
	}
	if m.atNow() {
		return act()
	}
	from, at := m.branch, m.scene.View
	return m.whenIdle(func() tea.Cmd {
		if m.branch != from {
			m.message.fail(errMoved)
			return nil
		}
		return m.fork(from, at, func() tea.Cmd {
			more := "Press | to see all branches"
			if len(from.last.Breaks) > len(m.last.Breaks) {
				more = fmt.Sprintf("Later breakpoints stay on branch %d", from.number)
			}
			m.message.say(fmt.Sprintf("you are on branch %d now. %s", m.number, more))
			if m.parent == from {
				m.branches.forked = m.branch
			}
			return act()
		})
	})
}

// fitToMoment adapts commands to a moment before a node was added. The prompt knows the nodes of the whole run.
func fitToMoment(all []command.Command, v, end replay.View) (err error) {
	nodes, later := v.Roster(), end.Roster()
	for i := 0; i < len(all) && err == nil && len(v.Roster()) < len(later); i++ {
		all[i], err = grammar.ForNodes(all[i], nodes)
		nodes = grammar.NodesAfter(all[i], nodes)
	}
	return err
}

// fork starts a branch at a moment of another one, and shows it. Then it calls then.
func (m *Model) fork(from *branch, at replay.View, then func() tea.Cmd) tea.Cmd {
	if m.message.fail(m.branches.canFork(m.branch, at)) {
		return nil
	}
	number, brancher := m.branches.next(m.branch), m.branches.brancher
	return m.do(job{cmd: command.GoTo{Place: command.Place{Form: command.AtTime, Time: at.Now()}}, forks: true,
		task: func(ctx context.Context) finish {
			at, err := loaded(ctx, at)
			if err != nil {
				return followedBy(err, nil)
			}
			run, c, err := brancher.Branch(ctx, at, number)
			return func(stopped bool) (func() tea.Cmd, error) {
				switch {
				case err != nil:
				case stopped:
					brancher.Drop(c)
				default:
					m.selected = m.scene.Selection()
					m.switchTo(m.branches.add(from.sprout(number, run, c)))
				}
				return then, err
			}
		}})
}

// switchTo shows another branch, as the user left it.
func (m *Model) switchTo(b *branch) {
	m.selected = m.scene.Selection()
	m.branches.leave(m.branch, b)
	if !slices.Equal(m.run.View().Roster(), b.run.View().Roster()) {
		m.scene.Alias = nil
	}
	m.branch = b
	m.pace.on, m.opening, m.queue.later = false, false, nil
	m.search.stop()
	m.paging.reset()
	m.watch.pane.Follow()
	m.watch.move(b.run)
	s := &m.scene
	*s = pane.Scene{
		Filter: s.Filter, Found: s.Found, Names: s.Names, Theme: s.Theme, Alias: s.Alias, Version: s.Version + 1,
		RealTime: s.RealTime,
	}
	m.display.panes, m.hits, m.display.looked = newPanes(), &hits{}, looked{}
	m.scene.Matches = nil
	m.look()
	if b.selected.Node != "" || s.View.Machine(b.selected.Machine).Known() {
		m.scene.Choose(b.selected)
	}
	if m.live() {
		m.local.sync(m.last.Breaks, s.View)
	}
	m.showBreaks()
}

// prepare tells the Brancher where the user may act soon. It runs nothing for a user who only looks at a recording.
func (m *Model) prepare() {
	var at replay.View
	if !m.atNow() && !m.pace.on && (m.controller != nil || m.display.dialogs.offered()) && m.canAct() == nil {
		at = m.scene.View
	}
	if m.branches.brancher != nil && !m.queue.forking() {
		m.branches.brancher.Prepare(at)
	}
}
