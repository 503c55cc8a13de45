package tui

import (
	"context"
	"errors"
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/diff"
	"raftscope/internal/human"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
)

// listBranches opens the list of branches.
func (m *Model) listBranches() {
	m.pace.on = false
	m.open(dialog.NewBranches(m.branchRows(nil, 0), m.parting))
}

// branchRows returns the rows of the branches below one, each before its own children.
func (m *Model) branchRows(below *branch, depth int) (rows []dialog.Branch) {
	for _, b := range m.branches.children(below) {
		rows = append(rows, dialog.Branch{
			Number: b.number, Depth: depth, Began: milliseconds(b.began), With: m.beganWith(b), Writes: b.writes.of(b.end(), diff.Writes),
			Until: milliseconds(b.end().Now()), Here: b == m.branch, Unsaved: m.unsavedIn(b) || b.newMarks > 0,
		})
		rows = append(rows, m.branchRows(b, depth+1)...)
	}
	return rows
}

// beganWith returns the first thing that makes a branch differ from its parent.
func (m *Model) beganWith(b *branch) string {
	own, all := b.actionsAfter(b.shared, 1), b.run.View().Commands()
	switch {
	case b.controller == nil:
		return "the recording " + m.src.Name
	case b.parent == nil && len(all) > 0:
		return b.run.Event(int(all[0])).Text
	case b.again > 0: // its first commands are the same as those of its parent
		return fmt.Sprintf("page %d again", b.again)
	case len(own) > 0:
		return own[0].cmd.String()
	case b.undone:
		return "undo " + b.parent.actionsAfter(b.shared, 1)[0].cmd.String()
	case b.run.Events() > b.shared:
		return b.run.Event(b.shared).Text
	}
	return "nothing yet"
}

// pair returns the two branches to compare if the user names one: that one and the current one. For the current one
// or zero, the other one is its nearest relative. The older one is first.
func (m *Model) pair(number int) (a, b *branch, err error) {
	a, b = m.branches.find(number), m.branch
	switch {
	case number > 0 && a == nil:
		return nil, nil, m.noBranch(number)
	case len(m.branches) == 1:
		return nil, nil, errors.New("there is only one branch. To start another one, go back with [ and act there")
	case a == nil || a == b:
		a = m.relative()
	}
	if a.number > b.number {
		return b, a, nil
	}
	return a, b, nil
}

// relative returns the parent of the current branch, or else the newest other one.
func (m *Model) relative() *branch {
	if m.parent != nil {
		return m.parent
	}
	all := m.branches
	if newest := all[len(all)-1]; newest != m.branch {
		return newest
	}
	return all[len(all)-2]
}

func (m *Model) noBranch(number int) error {
	var all []int
	for _, b := range m.branches {
		all = append(all, b.number)
	}
	return fmt.Errorf("there is no branch %d, only %s", number, human.JoinNumbers(all))
}

func (b *branch) named() diff.Run {
	return diff.Run{Name: fmt.Sprintf("branch %d", b.number), View: b.end()}
}

// parting says where a branch and the current one part.
func (m *Model) parting(number int) string {
	a, b, err := m.pair(number)
	if err != nil {
		return "This is the only branch. To start another one, go back with [ and act there, or undo with u."
	}
	return m.scene.Alias.In(diff.Parting(a.named(), b.named(), a.sharedWith(b)))
}

const seeAll = "To list all differences, type :save run.rsc all, and compare the files with raftscope diff --json."

// compare shows what differs between a branch and the current one.
func (m *Model) compare(c command.Diff, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		a, b, err := m.pair(c.Number)
		if err != nil {
			m.fail(err)
			return nil
		}
		left, right, width := a.named(), b.named(), m.size.W-4
		return m.do(job{cmd: c, task: func(context.Context) finish {
			text := strings.TrimRight(diff.Of(left, right).Text(width, seeAll), "\n")
			return followedBy(nil, func() tea.Cmd {
				m.showText(fmt.Sprintf("diff of %s and %s", left.Name, right.Name), text)
				return then()
			})
		}})
	})
}

// branchCommand goes to the end of a branch, or drops it.
func (m *Model) branchCommand(c command.Branch, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		b := m.branches.find(c.Number)
		switch {
		case b == nil:
			m.fail(m.noBranch(c.Number))
			return nil
		case !c.Drop:
			b.moment = moment{end: true} // its past is mostly the one that the user has just seen
			m.switchTo(b)
			return then()
		case len(m.branches) == 1:
			m.fail(errors.New("this is the only branch, so it cannot be dropped"))
			return nil
		case b == m.branch:
			m.switchTo(m.relative())
		}
		if m.branches.find(c.Number) == b { // an empty one is gone already
			m.forget(b)
		}
		if d, ok := m.top().(*dialog.Branches); ok {
			d.Set(m.branchRows(nil, 0))
		} else {
			m.say(fmt.Sprintf("dropped branch %d", c.Number))
		}
		return then()
	})
}

// branchName returns the current branch as the header shows it. It is empty if there is only one.
func (m *Model) branchName() string {
	switch n := len(m.branches); {
	case n == 1:
		return ""
	case m.branches[n-1].number == n && m.size.W >= widthCount:
		return fmt.Sprintf("branch %d of %d", m.number, n)
	}
	return fmt.Sprintf("branch %d", m.number)
}
