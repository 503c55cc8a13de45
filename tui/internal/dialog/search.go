package dialog

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// Search is the line in which you type what to search for. Each change searches again.
type Search struct {
	keysOnly
	line   prompt.Line
	hint   string
	result func() string
}

// NewSearch returns an empty search. hint says what you can type. result says what it has found so far, such as "3 of 12".
func NewSearch(hint string, result func() string) *Search { return &Search{hint: hint, result: result} }

var searchKeys = lineKeys("search", "stay here", "back")

// Key implements Dialog.
func (d *Search) Key(key, text string) Result {
	switch before := d.line.Text(); {
	case text != "":
		return d.Paste(text)
	case searchKeys.Verb(key) == lineKeep:
		return Result{Close: true}
	case searchKeys.Verb(key) == lineCancel:
		return Result{Close: true, Action: pane.Search{}}
	case d.line.Edit(key) && d.line.Text() != before:
		return Result{Action: pane.Search{Text: d.line.Text()}}
	}
	return Result{}
}

// Paste implements Dialog.
func (d *Search) Paste(text string) Result {
	d.line.Insert(text)
	return Result{Action: pane.Search{Text: d.line.Text()}}
}

// Keys implements Dialog.
func (d *Search) Keys() *keys.Map { return &searchKeys }

// Draw implements Dialog. The result is below the line.
func (d *Search) Draw(c grid.Canvas) (x, y int, cursor bool) {
	in, area := band(c, "search", "", 2)
	line := d.line.Layout(area.W-2*indent, 1)
	in.Rune(0, 0, theme.Strong, '/')
	in.Text(indent, 0, theme.Ink, line.Rows[0])
	result := grid.Clean(d.result())
	if d.line.Text() == "" {
		result = d.hint
	}
	in.Cut(indent, 1, area.W-indent, theme.Soft, result)
	return area.X + indent + line.X, area.Y, true
}
