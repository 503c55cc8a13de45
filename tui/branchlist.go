package tui

import (
	"context"
	"errors"
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/diff"
	"raftscope/internal/save"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
)

// listBranches opens the list of branches.
func (m *Model) listBranches() {
	m.pace.on = false
	parting := func(number int) string { return m.scene.Alias.In(m.branches.parting(m.branch, number)) }
	m.display.dialogs.open(dialog.NewBranches(m.branches.rows(m.branch, m.src.Name, m.queue.commanding()), parting))
}

const seeAll = "To list all differences, type :save run.rsc all, and compare the files with raftscope diff --json."

// compare shows what differs between a branch and the current one.
func (m *Model) compare(c command.Diff, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		a, b, err := m.branches.pair(m.branch, c.Number)
		if m.message.fail(err) {
			return nil
		}
		return m.showDiff(c, a.named(), b.named(), misfitsOf(a, b), then)
	})
}

// showDiff compares two runs in the background. The misfits come first, because they say how far the figures compare.
func (m *Model) showDiff(c command.Diff, left, right diff.Run, misfits []string, then func() tea.Cmd) tea.Cmd {
	width, text := m.display.size.W-4, ""
	for _, line := range misfits {
		text += human.Indent("", line, max(width, 40))
	}
	if text != "" {
		text += "\n"
	}
	return m.do(job{cmd: c, task: func(ctx context.Context) finish {
		d, err := diff.Of(ctx, left, right)
		if err != nil {
			return followedBy(err, then)
		}
		text += strings.TrimRight(d.Text(width, human.Advice(seeAll)), "\n")
		return followedBy(nil, func() tea.Cmd {
			m.display.dialogs.showText(fmt.Sprintf("diff of %s and %s", left.Name, right.Name), text)
			return then()
		})
	}})
}

// branchCommand goes to the end of a branch, or drops it.
func (m *Model) branchCommand(c command.Branch, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		b, err := m.branches.find(c.Number)
		switch {
		case m.message.fail(err):
			return nil
		case !c.Drop:
			b.moment = moment{end: true} // its past is mostly the one that the user has just seen
			m.switchTo(b)
			return then()
		case len(m.branches.all) == 1:
			m.message.fail(errors.New("this is the only branch, so it cannot be dropped"))
			return nil
		case b == m.branch:
			m.switchTo(m.branches.relative(b))
		}
		m.branches.drop(b)
		m.scene.Touch()
		dropped := save.Inventory{Branches: []int{b.number}, Notes: b.notes.Without(m.branches.allNotes()...)}
		if d, ok := m.display.dialogs.top().(*dialog.Branches); ok {
			d.Set(m.branches.rows(m.branch, m.src.Name, m.queue.commanding()))
			if len(dropped.Notes) > 0 { // the list shows no notes, and would cover a message
				m.display.dialogs.showText("dropped", human.Indent("", dropped.String(), max(m.display.size.W-4, 40)))
			}
		} else {
			m.message.say("dropped " + dropped.String())
		}
		return then()
	})
}
