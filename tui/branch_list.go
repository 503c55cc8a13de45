package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/rundiff"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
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

// The list of branches fills in its rows in the background, one at a time. Each branch that it has read for that is unloaded again,
// and only the texts stay.

// writeCount says what became of the writes of a branch since its fork.
type writeCount struct {
	recent   momentCache[string]            // of those in memory
	all      pane.Scan[rundiff.BranchTally] // if that is not all of them
	unloaded string                         // while the branch is unread; empty if they are not counted
}

// countSince returns a count that has not begun.
func countSince(fork int) writeCount {
	return writeCount{all: pane.Scan[rundiff.BranchTally]{From: fork}}
}

// writes returns the count for the branch's fork. That moves when the user drops its parent.
func (b *branchState) writes() *writeCount {
	if fork := b.of.Shared(); fork != b.counted.all.From {
		b.counted = countSince(fork)
	}
	return &b.counted
}

// forkedSpan is the time from the first fork of all branches to the end of the last one, with the first branch's writes in it.
type forkedSpan struct {
	fork   rundiff.ForkPoint
	until  sm.Time // 0 if the row counts all of its branch
	events int     // of the whole branch, which can lose writes after the span
	writes string  // empty until they are counted
}

// limitFirstRow chooses the span of a branch without a parent. It has no fork of its own, and its totals under a long load cannot be
// compared with a what-if of a few seconds. So it counts the time that the other branches cover.
func (m *Model) limitFirstRow(root *branchState) {
	var span forkedSpan
	forks := m.dbg.BranchesWhere(func(b *debugger.Branch) bool { return b.Parent() != nil })
	if len(forks) > 0 && root.of.Events() > quickEvents {
		first := slices.MinFunc(forks, func(a, b *debugger.Branch) int { return cmp.Compare(a.Began(), b.Began()) })
		last := slices.MaxFunc(forks, func(a, b *debugger.Branch) int { return cmp.Compare(a.Until(), b.Until()) })
		span.fork = rundiff.ForkPoint{Events: min(first.Shared(), root.of.Events()), At: first.Began()}
		span.until = min(last.Until(), root.of.Until())
		span.events = root.of.Events()
	}
	if span.until <= span.fork.At { // as right after an undo
		span = forkedSpan{}
	}

	root.limitTo(span)
}

// limitTo lets the row count a span, or all of the branch for the zero value. The same span keeps its count.
func (b *branchState) limitTo(span forkedSpan) {
	if span.fork != b.span.fork || span.until != b.span.until || span.events != b.span.events {
		b.span = span
	}
}

// isLimited reports whether the row only counts the forkedSpan.
func (b *branchState) isLimited() bool { return b.span.until > 0 && b.of.Parent() == nil }

// countSpan returns the step that counts the writes of the forkedSpan, and then calls counted. It is zero if they are counted.
func (b *branchState) countSpan(counted func()) pane.ScanStep {
	if b.span.writes != "" {
		return pane.ScanStep{}
	}

	span, end := b.span, b.of.End()
	return pane.ScanStep{Of: &b.span, Loads: true, Run: func(ctx context.Context) func() error {
		writes, err := rundiff.WritesInSpan(ctx, end, span.fork, span.until)
		if err != nil {
			writes = "not counted"
		}
		return func() error {
			if b.span == span { // else the user has dropped a branch meanwhile
				b.span.writes = writes
				counted()
			}
			return err
		}
	}}
}

// isInMemory reports whether all events that its row needs are, so that the writes can be counted at once.
func (b *branchState) isInMemory() bool {
	return !b.of.Unread() && !b.isLimited() && rundiff.HasAllWrites(b.of.End(), b.of.Shared())
}

// writesText counts the writes of a branch. Until all of a long one is added up, it says since when.
func (b *branchState) writesText() string {
	counted := b.countedWrites()
	if b.of.Unread() || b.isLimited() || counted != "" {
		return cmp.Or(counted, "not read yet")
	}
	return b.recentWrites()
}

func (b *branchState) recentWrites() string {
	return b.writes().recent.of(b.of.End(), func(end replay.View) string { return rundiff.Writes(end, b.of.Shared()) })
}

// countedWrites is writesText if all writes of the branch are counted, and else empty.
func (b *branchState) countedWrites() string {
	switch w := b.writes(); {
	case b.isLimited():
		return b.span.writes
	case b.of.Unread():
		return w.unloaded
	case b.isInMemory():
		return w.recent.ifAt(b.of.End())
	case b.countWrites().Of != nil:
		return ""
	case w.all.Err() != nil:
		return b.recentWrites()
	default:
		return w.all.Result().String()
	}
}

// countWrites returns the next step toward the writes of a long branch.
func (b *branchState) countWrites() pane.ScanStep { return b.writes().all.Toward(b.of.End()) }

// neededByList returns the branches whose runs the list needs now, the most urgent one first.
func (m *Model) neededByList() (all []*debugger.Branch) {
	list, isOpen := m.display.dialogs.top().(*dialog.BranchList)
	if !isOpen {
		return nil
	}

	if compared := m.dbg.Compared(list.Selected()); compared != nil {
		all = append(all, compared)
	}
	for _, b := range slices.Insert(m.dbg.Branches(), 0, m.currentBranch()) {
		if missing := m.neededByRow(b); len(missing) > 0 {
			return append(all, missing...)
		}
	}
	return all
}

// neededByRow returns the branches whose runs the row of one still needs.
func (m *Model) neededByRow(b *debugger.Branch) []*debugger.Branch {
	row := m.branches.of(b)
	lacksBeginning := b.BeganWith(m.src.Name) == ""
	switch {
	case row.unreadable != nil:
	case lacksBeginning && b.Unread():
		return []*debugger.Branch{b}
	case lacksBeginning && b.Parent() != nil && m.branches.of(b.Parent()).unreadable == nil && b.Parent().Unread():
		return []*debugger.Branch{b, b.Parent()}
	case !row.isInMemory() && row.countedWrites() == "":
		return []*debugger.Branch{b}
	}
	return nil
}

// scanBranches returns the next step for the list of branches, if that is open. It shows what is counted so far.
func (m *Model) scanBranches() pane.ScanStep {
	list, isOpen := m.display.dialogs.top().(*dialog.BranchList)
	if !isOpen {
		return pane.ScanStep{}
	}
	for _, b := range m.dbg.BranchesWhere(func(b *debugger.Branch) bool { return !b.Unread() && b.Whole().Long() }) {
		list.SetWrites(b.Number(), m.branches.of(b).writesText())
	}

	for _, b := range m.neededByList() {
		if step := m.stepForRow(m.branches.of(b)); step.Of != nil {
			return step
		}
	}
	return pane.ScanStep{}
}

// stepForRow returns the step that reads a branch or counts its writes. It is zero if neither is due.
func (m *Model) stepForRow(b *branchState) pane.ScanStep {
	switch {
	case b.unreadable != nil:
		return pane.ScanStep{}
	case b.of.Unread():
		return m.readForList(b)
	case b.isLimited():
		return b.countSpan(m.updateBranchList)
	case b.isInMemory():
		return pane.ScanStep{}
	}
	return b.countWrites()
}

// finishReading takes the result of reading the branch, and remembers if that has failed.
func (b *branchState) finishReading(commit debugger.TaskCommit) { _, b.unreadable = commit(false) }

// readForList returns the step that reads a branch, and fills in its row.
func (m *Model) readForList(b *branchState) pane.ScanStep {
	task := m.dbg.Read(b.of)
	return pane.ScanStep{Of: b, Loads: true, Run: func(ctx context.Context) func() error {
		commit := task(ctx)
		return func() error {
			b.finishReading(commit)
			m.updateBranchList()
			return nil
		}
	}}
}
