package tui

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// The status line is the lowest hairline. Below a tree, it has the first of these that exists: the states of the selected row, the stages
// of a truncation, or the check marks of a request. Two asides share it if they can: that steps stay on a write, and the legend of rules.

// drawStatus draws the status line and the asides.
func (d *display) drawStatus(c grid.Canvas, st *runStatus) {
	line := c.Sub(d.layout.status)
	w, _ := line.Size()
	followed := followedNotes(st.Followed(), d.leavingKey())

	// The states are what the user has just asked for, so only the check marks make room.
	used := 0
	if d.hasTreeFrame() && !d.layout.status.Empty() {
		used = d.drawProgress(line, w-asideWidth(followed, w))
	}

	end := w
	for _, forms := range [...][]string{followed, d.legendForms()} {
		room := end - used - dashesMin
		text, fits := longestIn(forms, room)
		switch {
		case text == "":
			continue
		case !fits && d.hasBlankRow(c):
			d.drawInBlankRow(c, forms)
			continue
		case !fits && room < asideMin:
			continue
		}

		x := end - 3 - min(room, grid.Width(text))
		line.Fill(x, 0, end-1-x, theme.Ink, ' ')
		line.Cut(x+1, 0, room, theme.Soft, text)
		end = x
	}
}

// asideMin is the width below which an aside that is cut says nothing.
const asideMin = 24

// drawProgress draws the left part of the status line, and returns the column after it. Check marks end before column marksEnd.
func (d *display) drawProgress(line grid.Canvas, marksEnd int) int {
	const left = 2
	w, _ := line.Size()
	c := line.Sub(grid.Rect{X: left, W: w - left - 1, H: 1})
	c.Clear()

	hasTree := d.page() == pageTree && !d.layout.subject.Empty()
	isOnRoot := d.scene.Selected == d.scene.Subject || d.focus != regionSubject
	switch tree := d.panes.tree; {
	case d.truncation.InProgress() && (isOnRoot || !hasTree):
		styledRows{d.progressRow(d.truncation.Progress, w-left-1)}.draw(c, 0, 0)
	case !hasTree, tree.DrawStates(c, d.scene):
	case !tree.DrawMarks(c.Sub(grid.Rect{W: marksEnd - left - 1, H: 1}), d.scene):
		c.Clear()
	}

	end := w - 1
	for end > left && line.At(end-1, 0) == ' ' {
		end--
	}
	if end == left {
		end = 0
	} else {
		line.Rune(left-1, 0, theme.Ink, ' ')
		end++
	}

	if d.layout.page.Empty() {
		line.Fill(end, 0, w-end, theme.Line, theme.Shaft)
	}
	return end
}

// asideWidth returns the columns that an aside takes from the check marks, in a line of w columns. It may have no forms.
func asideWidth(forms []string, w int) int {
	if len(forms) == 0 {
		return 0
	}

	const marksWidth = 75 // without links
	text, _ := longestIn(forms, w-marksWidth-dashesMin)
	return grid.Width(text) + dashesMin + 1
}

// longestIn returns the first of some forms that fits into w columns, or else the last one.
func longestIn(forms []string, w int) (text string, fits bool) {
	for _, text = range forms {
		if grid.Fits(text, w) {
			return text, true
		}
	}
	return text, false
}

// hasBlankRow reports whether the view has left its last row empty.
func (d *display) hasBlankRow(c grid.Canvas) bool {
	at := d.layout.subject
	return !at.Empty() && c.Sub(at).HasOnly(0, at.H-1, at.W, ' ')
}

func (d *display) drawInBlankRow(c grid.Canvas, forms []string) {
	at := d.layout.subject
	text, _ := longestIn(forms, at.W-2)
	c.Sub(at).Line(max(1, at.W-1-grid.Width(text)), at.H-1, theme.Soft, text)
}
