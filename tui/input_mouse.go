package tui

import (
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/pane"
)

// doubleClick is the longest time between the two clicks of a double click.
const doubleClick = 400 * time.Millisecond

// onClick selects what is under the mouse, and the right button opens its faults.
//
// A double click opens what its first click has hit, or nothing. That click may have scrolled the rows or changed the page, so the
// second one never asks what is under the mouse now.
func (m *Model) onClick(at tea.Mouse) {
	if m.display.tooSmall() || at.Button != tea.MouseLeft && at.Button != tea.MouseRight {
		return
	}

	again := at == m.lastClick.at && m.clock.Now().Sub(m.lastClick.when) < doubleClick
	switch {
	case m.display.layout.keys.Contains(at.X, at.Y):
		m.clickKey(at, again)
	case again:
		m.lastClick.clickAgain()
	default:
		m.lastClick.begin(at, m.clock.Now(), "")
		m.clickFirst(at)
	}
}

// clickAgain handles the second click of a double click. A third one does nothing.
func (c *lastClick) clickAgain() {
	second := c.second
	c.second = nil
	if second != nil {
		second()
	}
}

// clickFirst handles any other click above the last row.
func (m *Model) clickFirst(at tea.Mouse) {
	if top := m.display.dialogs.top(); top != nil {
		m.clickDialog(top, at)
		return
	}

	m.message.clear()
	l := &m.display.layout
	switch {
	case m.display.onFiles() && (l.timeline.Contains(at.X, at.Y) || l.words.Contains(at.X, at.Y)):
		return
	case l.timeline.Contains(at.X, at.Y):
		m.lastClick.beginDrag()
		m.lastClick.onSecond(m.lastClick.beginDrag)
		m.dragTo(at.X)
		return
	case l.header.Contains(at.X, at.Y):
		for v := viewsEnd - 1; v >= viewTree; v-- {
			if at.X >= m.display.frame.views[v] {
				m.press(runKey(strconv.Itoa(int(v))))
				break
			}
		}
		return
	case l.crumbs.Contains(at.X, at.Y):
		m.clickCrumb(at.X)
		return
	case l.tree.Contains(at.X, at.Y):
		action, _ := m.display.subjectPane().Click(at.X, at.Y-l.tree.Y, &m.scene) // the cursor stays in the source
		m.runAction(action)
		return
	case l.page.Contains(at.X, at.Y):
		st := m.status()
		if choice, ok := m.display.lessonPageLayout(st).ChoiceAt(at.X, at.Y-l.page.Y, l.page.H); ok {
			m.runWalkActions(m.walk(), st.stage.Pick(choice))
		}
		return
	}
	r, ok := l.at(at.X, at.Y)
	if !ok {
		return
	}
	m.leaveQuestion()
	if r == regionExplain && m.display.focus != r {
		m.display.inspect()
		return
	}
	m.clickPane(at, r)
}

// clickPane moves the cursor into a region, and passes a click to its pane.
func (m *Model) clickPane(at tea.Mouse, r screenRegion) {
	wasOnRecap := m.display.page() == pageRecap
	wasElsewhere := m.display.focus != r
	m.display.focusOn(r)

	hit, in := m.display.focused(), m.display.layout.region(r)
	action, canOpen := hit.Click(at.X-in.X, at.Y-in.Y, &m.scene)
	m.runAction(action)
	if action == nil && wasElsewhere { // it has hit no row, but keys must act on the one that is marked now
		m.display.enterRegion(r)
	}

	_, hasMovedClock := action.(pane.GoToTime)
	switch {
	case at.Button == tea.MouseRight && !m.display.onFiles() && !wasOnRecap && !hasMovedClock:
		m.press(runKey("x"))
	case at.Button == tea.MouseLeft && canOpen:
		m.lastClick.onSecond(func() { m.openClicked(hit, action) })
	}
}

// openClicked opens the row on which a click has put a pane's cursor. A run or a command can move the cursor between two clicks,
// and then it opens nothing.
func (m *Model) openClicked(hit pane.Pane, first pane.Action) {
	chosen, hasSelected := first.(pane.Select)
	hasMoved := m.display.focused() != hit || hasSelected && chosen != m.scene.Selection()
	if hasMoved || m.display.dialogs.top() != nil {
		return
	}
	m.message.clear()
	m.doVerb(pane.Open)
}

// clickDialog passes a click to the uppermost dialog.
func (m *Model) clickDialog(top dialog.Dialog, at tea.Mouse) {
	r := top.Click(at.X, at.Y)
	m.onDialogResult(r)
	if !r.Marked {
		return
	}

	m.lastClick.onSecond(func() {
		if m.display.dialogs.top() == top {
			m.onDialogResult(top.(dialog.Opener).Open())
		}
	})
}

// lastClick is the last click.
type lastClick struct {
	at     tea.Mouse
	when   time.Time
	second func() // what a second click does; nil: nothing
	drags  bool   // it was on the timeline, and the button is still down
	column int    // that the drag has reached
	key    string // that it has pressed in the last row, or empty
}

// begin notes a new click. key is the one that it presses in the last row, or empty.
func (c *lastClick) begin(at tea.Mouse, now time.Time, key string) {
	*c = lastClick{at: at, when: now, key: key}
}

// onSecond says what happens if the click becomes a double click.
func (c *lastClick) onSecond(do func()) { c.second = do }

func (c *lastClick) beginDrag()        { c.drags = true }
func (c *lastClick) dragTo(column int) { c.column = column }
func (c *lastClick) endDrag()          { c.drags = false }

// interrupt makes the next click a first one, because other input has come in between.
func (c *lastClick) interrupt() { c.at = tea.Mouse{} }

// onDrag moves through the run while you drag from the timeline. The mouse may leave its row.
func (m *Model) onDrag(at tea.Mouse) {
	if at.Button != tea.MouseLeft || !m.drags() {
		m.display.frame.keep()
		return
	}
	m.dragTo(at.X)
}

// onRelease ends a drag where the mouse is, because calm may have dropped its last motions.
func (m *Model) onRelease(at tea.Mouse) {
	if m.drags() && at.X != m.lastClick.column {
		m.dragTo(at.X)
	}
	m.lastClick.endDrag()
}

func (m *Model) drags() bool {
	return m.lastClick.drags && m.display.dialogs.top() == nil && !m.display.onFiles()
}

func (m *Model) dragTo(column int) {
	m.lastClick.dragTo(column)
	m.history().Step()
	m.runAction(m.display.panes.timeline.Click(column))
}

// wheelLines is the number of lines per turn of the wheel.
const wheelLines = 3

func (m *Model) onWheel(at tea.Mouse) {
	lines, hop := wheelLines, "]"
	if at.Button == tea.MouseWheelUp {
		lines, hop = -wheelLines, "["
	} else if at.Button != tea.MouseWheelDown {
		return
	}
	d := &m.display
	switch r, inRegion := d.layout.at(at.X, at.Y); {
	case d.dialogs.top() != nil:
		d.dialogs.top().Wheel(lines)
	case d.onFiles():
		m.runAction(d.files.view.Wheel(lines, &m.scene))
	case d.layout.timeline.Contains(at.X, at.Y):
		m.press(runKey(hop))
	case inRegion && !d.tooSmall():
		m.runAction(d.paneIn(r).Wheel(lines, &m.scene))
	}
}

// mouseEvery is the smallest time between two mouse events. Terminals may send hundreds per
// frame, and keys would have to wait.
const mouseEvery = 16 * time.Millisecond

// throttleMouse drops mouse events that come too soon after the last one.
func throttleMouse(c realClock) func(tea.Model, tea.Msg) tea.Msg {
	var moved, turned time.Time
	return func(_ tea.Model, msg tea.Msg) tea.Msg {
		var last *time.Time
		switch msg.(type) {
		case tea.MouseMotionMsg:
			last = &moved
		case tea.MouseWheelMsg:
			last = &turned
		default:
			return msg
		}
		if c.Now().Sub(*last) < mouseEvery {
			return nil
		}
		*last = c.Now()
		return msg
	}
}
