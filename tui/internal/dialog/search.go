package dialog

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// SearchLine is the line in which you type what to search for. Each change searches again.
type SearchLine struct {
	keysOnly
	line   prompt.Line
	hint   string
	result func() string
}

// NewSearchLine returns an empty search. hint says what you can type. result says what it has found so far, such as "3 of 12".
func NewSearchLine(hint string, result func() string) *SearchLine {
	return &SearchLine{hint: hint, result: result}
}

var searchKeys = lineKeys("search", "stay here", "back")

// Key implements Dialog.
func (d *SearchLine) Key(key, text string) Result {
	switch before := d.line.Text(); {
	case text != "":
		return d.Paste(text)
	case searchKeys.Verb(key) == lineKeep:
		return Result{Close: true}
	case searchKeys.Verb(key) == lineCancel:
		return Result{Close: true, Action: pane.SearchText{}}
	case d.line.Edit(key) && d.line.Text() != before:
		return Result{Action: pane.SearchText{Text: d.line.Text()}}
	}
	return Result{}
}

// Paste implements Dialog.
func (d *SearchLine) Paste(text string) Result {
	d.line.Insert(text)
	return Result{Action: pane.SearchText{Text: d.line.Text()}}
}

// Keys implements Dialog.
func (d *SearchLine) Keys() *keys.Map { return &searchKeys }

// Draw implements Dialog. The result is below the line.
func (d *SearchLine) Draw(c grid.Canvas) (x, y int, cursor bool) {
	in, area := drawEmptyBand(c, "search", "", 2)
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
