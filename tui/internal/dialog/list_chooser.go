package dialog

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Chooser is a table that fills the screen. It ends the cockpit when the user has chosen a row, or quits.
type Chooser struct {
	listDialog
	title  string
	chosen keys.Verb
}

var chooserKeys = keyMap("chooser", nil,
	bind(pane.Open, "open", "enter", "space"),
	bind(pane.Down, "choose", "up down"),
	bind(verbQuit, "quit", "q", "ctrl+c"),
)

// NewChooser returns the table, with the cursor on row at. Its last column gives way first.
func NewChooser(title string, heads []string, rows [][]string, at int) *Chooser {
	d := &Chooser{wide: len(heads) - 1, gap: 2, title: grid.Clean(title)}
	d.open = func() Result { return d.Key("enter", "") }
	d.cursor.At = at
	for _, head := range heads {
		d.columns = append(d.columns, listColumn{head: head})
	}

	d.rows = make([][]listCell, len(rows))
	for i, row := range rows {
		for _, text := range row {
			d.rows[i] = append(d.rows[i], listCell{grid.Clean(text), theme.Ink})
		}
	}
	return d
}

// Chosen returns the position of the row to open. ok is false if the user quit.
func (d *Chooser) Chosen() (at int, ok bool) { return d.cursor.At, d.chosen == pane.Open }

// Key implements Dialog.
func (d *Chooser) Key(key, _ string) Result {
	if d.chosen != "" { // the cockpit is about to end
		return Result{}
	}

	d.chosen = chooserKeys.Verb(key)
	if d.chosen != "" {
		return Result{Action: pane.Quit{}}
	}
	d.press(pane.Motion.Verb(key))
	return Result{}
}

// Keys implements Dialog.
func (d *Chooser) Keys() *keys.Map { return &chooserKeys }

// Draw implements Dialog.
func (d *Chooser) Draw(c grid.Canvas) (x, y int, cursor bool) {
	w, h := c.Size()
	c.Rows(0, h-1).Clear()
	c.Cut(1, 0, w-2, theme.Strong, d.title)
	d.below = max(0, bandMax(h)-1-len(d.rows))
	d.draw(c, "Choose one", nil)
	return 0, 0, false
}
