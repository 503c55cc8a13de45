package tui

import (
	"errors"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/rundiff"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/prompt"
)

// listBranches opens the list of branches.
func (m *Model) listBranches() {
	m.playback.stop()
	parting := func(number int) string {
		c, err := m.dbg.Compare(number)
		if errors.Is(err, debugger.ErrUnread) {
			return m.unreadText(number)
		}
		if err != nil {
			return "This is the only branch. To start another one, go back with [ and act there, or undo with u."
		}
		return m.scene.Alias.In(rundiff.Parting(c.Old, c.New, c.Fork.Events))
	}
	m.whenChecked(func(saved debugger.SaveStatus) {
		m.display.dialogs.open(dialog.NewBranchList(m.branchRows(saved, nil, 0), parting))
	})
}

// branchRows returns the rows for the descendants of a branch, each before its own children.
func (m *Model) branchRows(saved debugger.SaveStatus, below *debugger.Branch, depth int) (rows []dialog.BranchRow) {
	for _, b := range m.dbg.Children(below) {
		if below == nil {
			m.limitFirstRow(m.branches.of(b))
		}
		rows = append(rows, dialog.BranchRow{
			Number: b.Number(), Depth: depth, Here: b == m.currentBranch(),
			Began: human.Rounded(b.Began(), 3), Until: human.Rounded(b.Until(), 3),
			With: b.BeganWith(m.src.Name), Writes: m.branches.of(b).writesText(),
			Unsaved: m.lacksRun(saved, b) || saved.LacksMarks(b) || saved.LacksNotes(b.Notes()),
		})
		rows = append(rows, m.branchRows(saved, b, depth+1)...)
	}
	return rows
}

// updateBranchList updates the list of branches, if that is open.
func (m *Model) updateBranchList() {
	if list, isOpen := m.display.dialogs.top().(*dialog.BranchList); isOpen {
		list.Set(m.branchRows(m.checked, nil, 0))
	}
}

// unreadText says why the list cannot compare a branch with the current one.
func (m *Model) unreadText(number int) string {
	if b, err := m.dbg.Branch(number); err == nil && m.branches.of(b).unreadable != nil {
		return human.Sentence(human.Capital(m.branches.of(b).unreadable.Error()))
	}
	return "Reading the branch. You can already choose it."
}

// branchName returns the current branch as the header of a screen shows it. It is empty if there is only one.
func branchName(d *debugger.Debugger, width int) string {
	all := d.Branches()
	switch n := len(all); {
	case n == 1:
		return ""
	case all[n-1].Number() == n && width >= widthCount:
		return fmt.Sprintf("branch %d of %d", d.Current().Number(), n)
	}
	return fmt.Sprintf("branch %d", d.Current().Number())
}

// branchCommand goes to the end of a branch, or drops it.
func branchCommand(m *Model, c prompt.BranchArgs, then restOfLine) {
	m.whenIdle(func() {
		if c.Drop {
			if dropped, ok := m.dbg.DropMissing(c.Number); ok {
				m.message.say("dropped " + dropped.String())
				then()
				return
			}
		}
		b, err := m.dbg.Branch(c.Number)
		if m.message.fail(err) {
			return
		}

		next := b // the one on the screen afterward
		if c.Drop {
			next = m.dbg.AfterDrop(b)
		}
		if next != nil && next.Unread() {
			m.whenRead(func() { branchCommand(m, c, then) }, next)
			return
		}

		if !c.Drop {
			m.switchToEnd(b) // its past is mostly the one that the user has just seen
			then()
			return
		}
		dropped, err := m.dbg.Drop(b)
		if m.message.fail(err) {
			return
		}
		m.updateScene()
		if d, ok := m.display.dialogs.top().(*dialog.BranchList); ok {
			m.whenChecked(func(saved debugger.SaveStatus) { d.Set(m.branchRows(saved, nil, 0)) })
			if len(dropped.Notes) > 0 { // the list shows no notes, and would cover a message
				m.display.dialogs.showText("dropped", human.Indent("", dropped.String(), max(m.display.size.W-4, 40)))
			}
		} else {
			m.message.say("dropped " + dropped.String())
		}
		then()
	})
}
