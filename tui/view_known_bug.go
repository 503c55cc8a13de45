package tui

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/source"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"

	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// bugPlace is where the scenario of a bug does its damage.
type bugPlace struct {
	branch *debugger.Branch // nil until the scenario has come that far
	pages  int              // that have run by then
	knownbugs.CockpitStep
	culprit *knownbugs.FaultyCode // nil if the run does not reach it
}

// reach notes the step in which the scenario has done the damage, after some pages.
func (p *bugPlace) reach(b *debugger.Branch, pages int, step knownbugs.CockpitStep) {
	*p = bugPlace{branch: b, pages: pages, CockpitStep: step}
}

// blame notes the line at fault.
func (p *bugPlace) blame(culprit knownbugs.FaultyCode) { p.culprit = &culprit }

// seekBug runs the pages of a bug's scenario until one does the damage.
func (m *Model) seekBug() {
	w := m.walk()
	if m.src.Bug == nil || w == nil {
		return
	}
	if ran := w.Progress().Ran; ran > 0 {
		switch step, ok, err := m.src.Bug.StepIn(m.scene.End); {
		case m.message.fail(err):
			return
		case ok:
			m.bug.reach(m.currentBranch(), ran, step)
			m.currentBranch().MarkReproducible()
			if culprit, err := m.src.Bug.CulpritIn(step); !m.message.fail(err) {
				m.bug.blame(culprit)
			}
			m.showBug()
			return
		}
	}
	if w.Over() {
		m.message.fail(fmt.Errorf("the scenario has ended without %s", m.src.Bug.Damage))
		return
	}
	w.Hurry(walk.FindBug)
	m.runWalkActions(w, walk.BeginPage{})
}

// showBug goes to one step before the damage.
func (m *Model) showBug() {
	if !slices.Contains(m.dbg.Branches(), m.bug.branch) {
		m.message.say("no branch has the damage")
		return
	}
	show := func() {
		m.switchTo(m.bug.branch)
		m.moveTo(debugger.Moment{Events: m.bug.Before.Events()})
		m.display.switchView(viewTree)
		m.subjects().forgetWayBack()
		m.updateScene()
		m.runLine(m.src.Bug.Show)
	}
	m.whenIdle(func() { m.whenRead(show, m.bug.branch) })
}

// offerCulprit lets the source view show the line at fault at the two moments around the damage, and the changes to raft.
func (d *display) offerCulprit(b bugView, changes *source.Diff) {
	if !b.before && !b.after {
		b.culprit = nil
	}
	d.scene.Culprit, d.scene.Diff = b.culprit, changes
}

// showCulprit decides whether the source view shows the line at fault, or the selection.
func (d *display) showCulprit(on bool) { d.scene.Blames = on }

// bugView is how the moment on the screen relates to the damage of a bug. It is zero if there is no bug.
type bugView struct {
	*knownbugs.GalleryEntry
	name          string
	culprit       *knownbugs.FaultyCode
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
	b := bugView{
		GalleryEntry: m.src.Bug, name: m.src.Name, culprit: p.culprit, source: m.display.view == viewSource, size: m.display.size,
		seeking: p.branch == nil && m.queue.busy, found: p.branch != nil && !m.playback.on,
	}
	if b.found && m.currentBranch() == p.branch && m.walk() != nil {
		b.before = v.Events() == p.Before.Events() && v.Now() < p.After.Now()
		b.after = v.Now() == p.After.Now() && (m.walk().Progress().Shown == p.pages || !m.currentBranch().Moment().End)
	}
	return b
}

// keys returns the candidates for the last place of the row.
func (b bugView) keys() []keyHint {
	switch {
	case b.seeking:
		return []keyHint{hintFor("q")}
	case b.before, b.after:
		return []keyHint{hintFor("6"), {"6", "source"}}
	case b.found:
		return []keyHint{hintFor("!")}
	}
	return nil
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
func (b bugView) headline(v viewNumber) string {
	if !b.after || v != viewLogs && v != viewMessages {
		return ""
	}
	f, _ := knownbugs.Named(b.name)
	return f.Title + "."
}

// rows returns what replaces the page of the scenario around the damage, or nil. It is equally
// high before and after the step, so that the picture above it stays in place.
func (b bugView) rows() [][]walk.TextSpan {
	if !b.before && !b.after {
		return nil
	}
	e := b.GalleryEntry
	width := min(b.size.W-2, knownbugs.LabelWidth+pane.ProseWidth)
	wide, high := b.room()
	if wide {
		width = min(width, (b.size.W-2-bugGap)/2)
	}
	rows := noteRows(width, theme.Strong, knownbugs.LabeledText{Label: "Look", Text: e.Look}, knownbugs.LabeledText{Label: "Press s", Text: e.Next})
	done := noteRows(width, theme.Strong, knownbugs.LabeledText{Label: "Damage", Text: e.After})
	height := max(len(rows), len(done))
	if b.after {
		rows = done
	}
	rows = append(rows, make([][]walk.TextSpan, height-len(rows))...)
	advice, links, gap := noteRows(width, theme.Soft, e.Advice()...), noteRows(b.size.W-2, theme.Soft, append(e.Trial(), e.Links()...)...), [][]walk.TextSpan{nil}
	switch {
	case wide:
		return slices.Concat(gap, sideBySide(rows, advice, width+bugGap), links)
	case high:
		return slices.Concat(gap, rows, gap, advice, links)
	}
	return rows
}

// noteRows wraps notes to the right of their labels, which get a style.
func noteRows(width int, label grid.Style, notes ...knownbugs.LabeledText) (rows [][]walk.TextSpan) {
	for _, n := range notes {
		rows = append(rows, walk.Item(width, walk.TextSpan{Text: fmt.Sprintf("%-*s", knownbugs.LabelWidth, n.Label), Style: label}, walk.TextSpan{Text: n.Text})...)
	}
	return rows
}

// sideBySide returns the rows of left, with those of right from column x on.
func sideBySide(left, right [][]walk.TextSpan, x int) [][]walk.TextSpan {
	for y, row := range right {
		if y == len(left) {
			left = append(left, nil)
		}
		left[y] = slices.Concat(left[y], []walk.TextSpan{{Text: strings.Repeat(" ", max(1, x-grid.Width(plainRow(left[y]))))}}, row)
	}
	return left
}

func plainRow(row []walk.TextSpan) (text string) {
	for _, s := range row {
		text += s.Text
	}
	return text
}

// advice returns a dialog with what the screen does not say yet about the bug.
func (b bugView) advice() dialog.Dialog {
	e := b.GalleryEntry
	f, _ := knownbugs.Named(b.name)
	title, notes := "more about ", append([]knownbugs.LabeledText{{Label: "Cause", Text: f.Cause}}, e.Details...)
	if !b.adviceShown() {
		title, notes = "what to do about ", slices.Concat(e.Advice(), e.Trial(), e.Details, notes[:1], e.Links())
	}
	var lines []string
	for _, row := range noteRows(min(b.size.W-4, knownbugs.LabelWidth+pane.ProseWidth), theme.Soft, notes...) {
		lines = append(lines, plainRow(row))
	}
	return dialog.NewTextViewer(title+b.name, strings.Join(lines, "\n"))
}
