package tui

import (
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/finding"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// Verbs that only exist while the cockpit shows a bug.
const (
	verbAdvice keys.Verb = "advice"
	verbToBug  keys.Verb = "to the bug"
)

var bugKeys = keys.Map{Name: "raftscope bug", Bindings: []keys.Binding{
	{Verb: verbAdvice, Keys: []string{"a"}, Short: "what to do", Help: "say what causes the bug, and how to notice, repair and avoid it"},
	{Verb: verbToBug, Keys: []string{"!"}, Short: "to the bug", Help: "return to one step before the damage"},
}}

// bugPlace is where the scenario of a bug does its damage.
type bugPlace struct {
	branch *branch // nil until the scenario has come that far
	pages  int     // that have run by then
	finding.Step
	culprit *finding.Culprit // nil if the run does not reach it
}

// seekBug runs the pages of a bug's scenario until one does the damage.
func (m *Model) seekBug() tea.Cmd {
	w := m.walk()
	if m.src.Bug == nil || w == nil {
		return nil
	}
	if ran := w.Progress().Ran; ran > 0 {
		switch step, ok, err := m.src.Bug.StepIn(m.scene.End); {
		case m.message.fail(err):
			return nil
		case ok:
			m.bug, m.savedAt = bugPlace{branch: m.branch, pages: ran, Step: step}, m.run.Events()
			if culprit, err := m.src.Bug.CulpritIn(step); !m.message.fail(err) {
				m.bug.culprit = &culprit
			}
			return m.showBug()
		}
	}
	if w.Over() {
		m.message.fail(fmt.Errorf("the scenario has ended without %s", m.src.Bug.Damage))
		return nil
	}
	w.Hurry(walk.FindBug)
	return m.play(w, walk.Next{})
}

// showBug goes to one step before the damage.
func (m *Model) showBug() tea.Cmd {
	if !slices.Contains(m.branches.all, m.bug.branch) {
		m.message.say("no branch has the damage")
		return nil
	}
	return m.whenIdle(func() tea.Cmd {
		if m.branch != m.bug.branch {
			m.switchTo(m.bug.branch)
		}
		m.moveTo(moment{events: m.bug.Before.Events()})
		m.display.view, m.subjects.trail = viewTree, nil
		m.look()
		return m.line(m.src.Bug.Show)
	})
}

// offerCulprit lets the source view show the line at fault at the two moments around the damage, and the changes to raft.
func (m *Model) offerCulprit() {
	var culprit *finding.Culprit
	if b := m.bugView(); b.before || b.after {
		culprit = m.bug.culprit
	}
	if s := &m.scene; s.Culprit != culprit || s.Diff != m.src.Diff {
		s.Culprit, s.Diff = culprit, m.src.Diff
		s.Touch()
	}
}

// blame decides whether the source view shows the line at fault, or the selection.
func (d *display) blame(on bool) {
	if s := d.scene; s.Blames != on {
		s.Blames = on
		s.Touch()
	}
}

// bugView is how the moment on the screen relates to the damage of a bug. It is zero if there is no bug.
type bugView struct {
	*finding.Exhibit
	name          string
	source        bool      // the source view needs the room
	size          grid.Rect // of the screen
	seeking       bool      // the scenario is running toward the damage. A command of the user would change its way
	found         bool      // it has come that far, and is paused
	before, after bool      // the screen shows the moment before the damage, or the one after it
}

// bugView returns the bug at the moment on the screen. A later page of the scenario can begin right after the damage,
// and then has priority.
func (m *Model) bugView() bugView {
	if m.src.Bug == nil {
		return bugView{}
	}
	p, v := &m.bug, m.scene.View
	b := bugView{Exhibit: m.src.Bug, name: m.src.Name, source: m.display.view == viewSource, size: m.display.size, seeking: p.branch == nil && m.queue.busy, found: p.branch != nil && !m.pace.on}
	if b.found && m.branch == p.branch && len(m.walks) == 1 {
		b.before = v.Events() == p.Before.Events() && v.Now() < p.After.Now()
		b.after = v.Now() == p.After.Now() && (m.walk().Progress().Shown == p.pages || !m.moment.end)
	}
	return b
}

// withKeys puts the keys for a bug before the other keys of the last row.
func (b bugView) withKeys(others []keys.Binding) []keys.Binding {
	advice, toBug := bugKeys.Bindings[0], bugKeys.Bindings[1]
	if b.adviceShown() {
		advice.Short = "cause, details"
	}
	run := binding(verbRun)
	run.Short = "continue"
	fault := binding(verbSource)
	fault.Short = "line at fault"
	switch {
	case b.seeking:
		return bindings(verbQuit)
	case b.before:
		return append([]keys.Binding{binding(verbStep), advice, fault, run, bothWays}, bindings(verbFaults, verbWrite, verbQuit)...)
	case b.after:
		return append([]keys.Binding{advice, fault, run, bothWays}, bindings(verbStep, verbFaults, verbWrite, verbQuit)...)
	case b.found:
		return slices.Insert(others, min(2, len(others)), toBug, advice)
	}
	return others
}

// The advice stands next to the step from this size on, or below it on a screen that is only high.
const (
	bugWideW, bugWideH = 120, 36
	bugGap             = 3 // columns between them
)

// room reports where the screen has room for the advice.
func (b bugView) room() (wide, high bool) {
	if b.source {
		return false, false
	}
	return b.size.W >= bugWideW && b.size.H >= bugWideH, b.size.H >= heightHuge
}

// adviceShown reports whether the advice is on the screen without a dialog.
func (b bugView) adviceShown() bool {
	wide, high := b.room()
	return (b.before || b.after) && (wide || high)
}

// headline says what has just gone wrong, in the views whose own headline is about the whole
// cluster. At other times, it is empty.
func (b bugView) headline(v view) string {
	if !b.after || v != viewLogs && v != viewMessages {
		return ""
	}
	f, _ := finding.Named(b.name)
	return f.Title + "."
}

// rows returns what replaces the page of the scenario around the damage, or nil. It is equally
// high before and after the step, so that the picture above it stays in place.
func (b bugView) rows() [][]walk.Span {
	if !b.before && !b.after {
		return nil
	}
	e := b.Exhibit
	width := min(b.size.W-2, finding.LabelWidth+pane.ProseWidth)
	wide, high := b.room()
	if wide {
		width = min(width, (b.size.W-2-bugGap)/2)
	}
	rows := noteRows(width, theme.Strong, finding.Note{Label: "Look", Text: e.Look}, finding.Note{Label: "Press s", Text: e.Next})
	done := noteRows(width, theme.Strong, finding.Note{Label: "Damage", Text: e.After})
	height := max(len(rows), len(done))
	if b.after {
		rows = done
	}
	rows = append(rows, make([][]walk.Span, height-len(rows))...)
	advice, links, gap := noteRows(width, theme.Soft, e.Advice()...), noteRows(b.size.W-2, theme.Soft, append(e.Trial(), e.Links()...)...), [][]walk.Span{nil}
	switch {
	case wide:
		return slices.Concat(gap, sideBySide(rows, advice, width+bugGap), links)
	case high:
		return slices.Concat(gap, rows, gap, advice, links)
	}
	return rows
}

// noteRows wraps notes to the right of their labels, which get a style.
func noteRows(width int, label grid.Style, notes ...finding.Note) (rows [][]walk.Span) {
	for _, n := range notes {
		rows = append(rows, walk.Item(width, walk.Span{Text: fmt.Sprintf("%-*s", finding.LabelWidth, n.Label), Style: label}, walk.Span{Text: n.Text})...)
	}
	return rows
}

// sideBySide returns the rows of left, with those of right from column x on.
func sideBySide(left, right [][]walk.Span, x int) [][]walk.Span {
	for y, row := range right {
		if y == len(left) {
			left = append(left, nil)
		}
		left[y] = slices.Concat(left[y], []walk.Span{{Text: strings.Repeat(" ", max(1, x-grid.Width(plainRow(left[y]))))}}, row)
	}
	return left
}

func plainRow(row []walk.Span) (text string) {
	for _, s := range row {
		text += s.Text
	}
	return text
}

// advice returns a dialog with what the screen does not say yet about the bug.
func (b bugView) advice() dialog.Dialog {
	e := b.Exhibit
	f, _ := finding.Named(b.name)
	title, notes := "more about ", append([]finding.Note{{Label: "Cause", Text: f.Cause}}, e.Details...)
	if !b.adviceShown() {
		title, notes = "what to do about ", slices.Concat(e.Advice(), e.Trial(), e.Details, notes[:1], e.Links())
	}
	var lines []string
	for _, row := range noteRows(min(b.size.W-4, finding.LabelWidth+pane.ProseWidth), theme.Soft, notes...) {
		lines = append(lines, plainRow(row))
	}
	return dialog.NewText(title+b.name, strings.Join(lines, "\n"))
}
