package tui

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/pane"
)

// Moving through time only looks. This file has what happens if the user acts in the past.

var errNoBranches = errors.New("this run cannot continue from an earlier moment")

var errMoved = errors.New("you have left the moment that your commands were for, so they did not run")

// canAct says why the user cannot act at the moment on the screen, or returns nil.
func (m *Model) canAct() error {
	switch {
	case m.atNow():
		return nil
	case m.last.Dead != nil && m.moment.end:
		return errDead
	}
	return m.canFork(m.scene.View)
}

func (m *Model) canFork(at replay.View) error {
	switch {
	case m.derived():
		return errDerived
	case m.onWallClock():
		return errWallPast
	case m.src.Brancher == nil:
		return errNoBranches
	case len(m.branches) >= branchesMax && !m.empty():
		return fmt.Errorf("there are %d branches already. Press | to drop one", len(m.branches))
	}
	return m.src.Brancher.Check(at)
}

// offer calls open, which opens a dialog whose commands act at the moment on the screen.
func (m *Model) offer(open func()) {
	if err := m.canAct(); err != nil {
		m.fail(err)
		return
	}
	open()
}

// lineNotice is forkNotice for a line at the prompt. It is empty if the line begins with a command that only looks.
func (m *Model) lineNotice(line string) string {
	if m.files.alone {
		return "all others need a run, and these are only files"
	}
	word, _, complete := strings.Cut(strings.TrimLeft(line, " "), " ")
	if complete && !slices.Contains(clusterVerbs(), word) && !(word == "break" && m.live()) {
		return ""
	}
	return m.forkNotice()
}

// forkNotice says what happens if the user acts now. It is empty in the present.
func (m *Model) forkNotice() string {
	switch n := m.branches.next(m.branch); {
	case m.atNow() || m.canAct() != nil || m.empty():
		return ""
	case m.controller == nil:
		return fmt.Sprintf("acting continues live, as branch %d", n)
	default:
		return fmt.Sprintf("acting starts branch %d; branch %d stays", n, m.number)
	}
}

// agrees reports whether a key that has no dialog may act. In a recording, it takes a second press.
func (m *Model) agrees(key string) bool {
	return m.controller != nil || m.canAct() != nil || m.insists("this is a recording. To continue live from here, press "+key+" again")
}

// here calls act in a cluster that stands at the moment on the screen. In the past, that is a new branch.
func (m *Model) here(act func() tea.Cmd) tea.Cmd {
	if err := m.canAct(); err != nil {
		m.fail(err)
		return nil
	}
	if m.atNow() {
		return act()
	}
	from, at := m.branch, m.scene.View
	return m.whenIdle(func() tea.Cmd {
		if m.branch != from {
			m.fail(errMoved)
			return nil
		}
		return m.fork(from, at, func() tea.Cmd {
			m.say(fmt.Sprintf("you are on branch %d now. Press | to see all branches", m.number))
			if m.parent == from {
				m.work.forked = m.branch
			}
			return act()
		})
	})
}

// fork starts a branch at a moment of another one, and shows it. Then it calls then.
func (m *Model) fork(from *branch, at replay.View, then func() tea.Cmd) tea.Cmd {
	if err := m.canFork(at); err != nil {
		m.fail(err)
		return nil
	}
	number, brancher := m.branches.next(m.branch), m.src.Brancher
	return m.do(job{cmd: command.GoTo{Place: command.Place{Form: command.AtTime, Time: at.Now()}}, forks: true,
		task: func(ctx context.Context) finish {
			run, c, err := brancher.Branch(ctx, at, number)
			return func() (func() tea.Cmd, error) {
				switch {
				case err != nil:
				case m.work.stopped:
					brancher.Drop(c)
				default:
					m.selected = m.selection()
					m.branches = append(m.branches, from.sprout(number, run, c))
					m.switchTo(m.branches[len(m.branches)-1])
				}
				return then, err
			}
		}})
}

// unfork takes back a branch whose first command was refused. The user is where the command was typed.
func (m *Model) unfork() {
	if b := m.branch; m.work.forked == b && b.run.Events() == b.shared+1 {
		m.switchTo(b.parent)
		m.forget(b)
	}
}

// switchTo shows another branch, as the user left it. An empty branch ends when the user leaves it.
func (m *Model) switchTo(b *branch) {
	old := m.branch
	old.selected = m.selection()
	if w := m.lesson(); w != nil && len(b.walks) > 0 {
		b.walks[0].result = w.result // it belongs to the learner
	}
	m.branch = b
	if old != b && old.empty() {
		old.parent.keepMarks(old)
		m.forget(old)
	}
	slices.SortStableFunc(m.branches, func(a, b *branch) int { return a.number - b.number })
	m.pace.on, m.opening, m.work.later = false, false, nil
	m.search.stop()
	s := &m.scene
	*s = pane.Scene{
		Filter: s.Filter, Found: s.Found, Names: s.Names, Theme: s.Theme, Alias: s.Alias, Version: s.Version + 1,
	}
	m.panes, m.hits, m.looked = newPanes(), &hits{}, looked{}
	m.look()
	if b.selected.Node != "" || s.View.Machine(b.selected.Machine).Known() {
		m.choose(b.selected)
	}
	if m.live() {
		m.syncBreaks()
	} else {
		m.listBreaks()
	}
}

// forget removes a branch that is not on the screen, and stops its cluster.
func (m *Model) forget(b *branch) {
	m.branches = m.branches.without(b)
	if b.controller != nil {
		m.src.Brancher.Drop(b.controller)
	}
	m.touch()
}

// insists reports whether the last key has shown a warning. If not, it shows the warning.
func (m *Model) insists(text string) bool {
	if m.warned == text {
		return true
	}
	m.warned = text
	m.say(text)
	return false
}

// prepare tells the Brancher where the user may act soon. It runs nothing for a user who only looks at a recording.
func (m *Model) prepare() {
	var at replay.View
	if !m.atNow() && !m.pace.on && (m.controller != nil || m.offered()) && m.canAct() == nil {
		at = m.scene.View
	}
	if m.src.Brancher != nil && !(m.work.busy && m.work.job.forks) {
		m.src.Brancher.Prepare(at)
	}
}
