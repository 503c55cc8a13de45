package dialog

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// TextViewer shows a long text. You can scroll, filter and copy it.
type TextViewer struct {
	scrollWindow
	title string
	about string // follows the title
	line  string // a text of one line that is broken to fit the screen; may be empty
	all   []string
	lines []string // those that the filter leaves
	width int      // of the longest line
	left  int
	cut   bool // some of the text did not fit when it was last drawn

	filter prompt.Line
	typing bool // keys go to the filter
}

// textKeys are the keys of a TextViewer.
var textKeys = keyMap("text", scrollKeys,
	bind(pane.Unfold, "", "l", "right"),
	bind(pane.Fold, "", "h", "left"),
	bind("filter", "filter", "/"),
	bind("copy", "copy", "y"),
	bind("close", "close", "esc", "q", "enter", "ctrl+c"),
)

// longTextKeys are the keys of a TextViewer that does not fit.
var longTextKeys = keys.Map{Name: textKeys.Name, Bindings: slices.Concat(
	[]keys.Binding{bind("scroll", "scroll", "arrows")}, textKeys.Bindings)}

// NewTextViewer returns a dialog that shows a text.
func NewTextViewer(title, text string) *TextViewer {
	d := &TextViewer{title: grid.Clean(title)}
	for line := range strings.SplitSeq(text, "\n") {
		line = grid.Clean(strings.ReplaceAll(strings.TrimRight(line, "\r"), "\t", "    "))
		d.lines = append(d.lines, line)
		d.width = max(d.width, grid.Width(line))
	}
	d.all = d.lines
	return d
}

// NewLine returns a dialog that shows one long line, such as a command to copy. about follows the title.
func NewLine(title, about, line string) *TextViewer {
	d := NewTextViewer(title, line)
	d.about, d.line = about, d.lines[0]
	return d
}

// sideways is how many columns a key scrolls.
const sideways = 8

// Key implements Dialog.
func (d *TextViewer) Key(key, text string) Result {
	if d.typing {
		d.editFilter(key, text)
		return Result{}
	}
	if atEnd := d.shown > 0 && d.top+d.shown >= len(d.lines); atEnd && key == "space" {
		return Result{Close: true}
	}
	v := textKeys.Verb(key)
	d.move(v)
	switch v {
	case pane.Unfold:
		d.left += sideways
	case pane.Fold:
		d.left -= sideways
	case pane.Top:
		d.left = 0
	case "filter":
		d.typing = d.line == ""
	case "copy":
		return Result{Action: pane.CopyText{Text: cmp.Or(d.line, strings.Join(d.lines, "\n"))}}
	case "close":
		return Result{Close: true}
	}
	return Result{}
}

// Paste implements Dialog.
func (d *TextViewer) Paste(text string) Result {
	if d.typing {
		d.editFilter("", text)
	}
	return Result{}
}

// filterKeys are the keys of a TextViewer while the user types its filter.
var filterKeys = lineKeys(textKeys.Name, "keep the filter", "all lines")

// editFilter handles a key or a text for the filter. The first line always stays, because it names the columns.
func (d *TextViewer) editFilter(key, text string) {
	switch verb := filterKeys.Verb(key); {
	case verb == lineKeep:
		d.typing = false
	case verb == lineCancel:
		d.typing, d.filter = false, prompt.Line{}
	case text != "":
		d.filter.Insert(text)
	default:
		d.filter.Edit(key)
	}
	want := strings.ToLower(d.filter.Text())
	d.top, d.lines = 0, []string{d.all[0]}
	for _, line := range d.all[1:] {
		if strings.Contains(strings.ToLower(line), want) {
			d.lines = append(d.lines, line)
		}
	}
}

// Keys implements Dialog.
func (d *TextViewer) Keys() *keys.Map {
	if d.typing {
		return &filterKeys
	}
	if d.cut {
		return &longTextKeys
	}
	return &textKeys
}

// Draw implements Dialog.
func (d *TextViewer) Draw(c grid.Canvas) (x, y int, cursor bool) {
	if sw, _ := c.Size(); d.line != "" {
		d.lines, d.width = nil, 0
		for part := range slices.Chunk([]rune(d.line), max(1, sw-2-2*indent)) {
			d.lines = append(d.lines, string(part))
		}
	}
	about := d.about
	if d.typing || d.filter.Text() != "" {
		about = "/" + grid.Clean(d.filter.Text()) + "  " + human.Count(len(d.lines)-1, "line")
	}
	in, area := drawEmptyBand(c, d.title, about, max(len(d.lines), len(d.all)))
	w := area.W - indent
	d.cut = len(d.lines) > area.H || d.width > w
	d.fit(len(d.lines), area.H)
	d.left = max(0, min(d.left, d.width-w))
	for i := range min(area.H, len(d.lines)-d.top) {
		in.Cut(indent, i, w, theme.Ink, skip(d.lines[d.top+i], d.left))
	}
	drawHiddenCount(c, area, d.top, area.H, len(d.lines))
	return 0, 0, false
}

// skip returns a clean text without its first columns.
func skip(text string, columns int) string {
	for i, r := range text {
		if columns <= 0 {
			return text[i:]
		}
		columns -= grid.RuneWidth(r)
	}
	return ""
}
