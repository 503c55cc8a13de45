package dialog

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// Help explains keys, commands, terms and signs, with a page for each. You can filter the
// lines of a page.
type Help struct {
	scrollWindow
	pages  []helpPage
	page   int
	filter prompt.Line
	typing bool // keys go into the filter

	// From the last drawing, because they depend on the size.
	laid helpLayout
	tabs []grid.Rect // where the names of the pages are
}

// helpLayout is a page after it was broken into lines.
type helpLayout struct {
	from    helpLayoutKey
	columns [][]helpRow
	lines   int // of the longest column
	found   int // entries that match the filter
}

// helpLayoutKey is everything that the lines depend on.
type helpLayoutKey struct {
	page, w, h int
	filter     string
}

// helpKeys are the keys of Help.
var helpKeys = keyMap("help", scrollKeys,
	bind("next page", "next page", "tab", "l", "right"),
	bind("previous page", "", "shift+tab", "h", "left"),
	bind("filter", "filter", "/"),
	bind("scroll", "scroll", "up/down"),
	bind("copy", "", "y"),
	bind("close", "close", "esc", "q", "?", "f1", "ctrl+c"),
)

// NewHelp returns the help, open at a page: prompt.KeysTopic, paper.Topic, CommandsPage or the name of
// a command. If about is empty, it opens the first page. verbs are the cockpit's commands, and maps its keys.
// If there are first maps, they get a short page before all keys.
func NewHelp(about string, verbs []grammar.Verb, maps []keys.Map, first ...keys.Map) *Help {
	d := &Help{pages: helpPages(about, verbs, maps, first)}
	if about == prompt.KeysTopic {
		about = keysPage
	}
	d.page = d.find(about)
	return d
}

// Nodes adds the short names of nodes to the page of signs, with their full names.
func (d *Help) Nodes(short, long []string) {
	if len(short) == 0 {
		return
	}
	b := helpBlock{head: "nodes of this run", about: "Their names are too long for columns."}
	for i := range short {
		b.entries = append(b.entries, helpEntry{grid.Clean(short[i]), theme.Strong, grid.Clean(long[i])})
	}
	d.addSigns(b)
}

// Key implements Dialog.
func (d *Help) Key(key, text string) Result {
	if d.typing {
		d.typeKey(key, text)
		return Result{}
	}
	switch v := helpKeys.Verb(key); v {
	case "next page":
		d.turn(d.page + 1)
	case "previous page":
		d.turn(d.page - 1)
	case "filter":
		d.typing = true
	case "copy":
		return Result{Action: pane.CopyText{Text: d.pages[d.page].text()}}
	case "close":
		if d.filter.Empty() {
			return Result{Close: true}
		}
		d.filter.Set("")
		d.top = 0
	default:
		d.move(v)
	}
	return Result{}
}

// typeKey handles a key while you type a filter.
func (d *Help) typeKey(key, text string) {
	d.top = 0
	switch {
	case text != "":
		d.filter.Insert(text)
	case key == "esc" || key == "ctrl+c":
		d.filter.Set("")
		d.typing = false
	case key == "enter", key == "down", key == "tab", key == "backspace" && d.filter.Empty():
		d.typing = false
	default:
		d.filter.Edit(key)
	}
	d.seek()
}

// seek turns to the first page that matches the filter, unless this page does.
func (d *Help) seek() {
	matches := func(p helpPage) bool { return len(p.filtered(d.filter.Text())) > 0 }
	if matches(d.pages[d.page]) {
		return
	}
	if page := slices.IndexFunc(d.pages, matches); page >= 0 {
		d.turn(page)
	}
}

func (d *Help) turn(page int) {
	d.page = (page + len(d.pages)) % len(d.pages)
	d.top = 0
}

// filterMax is the largest size of a filter in bytes after pasting.
const filterMax = 1000

// Paste implements Dialog.
func (d *Help) Paste(text string) Result {
	if d.typing && len(text)+len(d.filter.Text()) < filterMax {
		d.typeKey("", text)
	}
	return Result{}
}

// Click implements Dialog. It opens the page whose name was clicked.
func (d *Help) Click(x, y int) Result {
	for i, s := range d.tabs {
		if s.Contains(x, y) {
			d.turn(i)
		}
	}
	return Result{}
}

// Keys implements Dialog.
func (d *Help) Keys() *keys.Map { return &helpKeys }

// helpWidest is the width of a page that has only one column.
const helpWidest = 100

// Draw implements Dialog. The help is always as high as possible, so that it does not jump
// when you turn its pages.
func (d *Help) Draw(c grid.Canvas) (x, y int, cursor bool) {
	_, sh := c.Size()
	in, area := drawEmptyBand(c, helpKeys.Name, "", sh)
	d.drawTabs(in, area)
	const head = 2
	body := grid.Rect{X: indent, Y: head, W: area.W - indent, H: area.H - head}
	if d.pages[d.page].narrow {
		body.W = min(body.W, helpWidest)
	}
	if d.typing || !d.filter.Empty() {
		body.H--
	}
	d.drawRows(in.Sub(body))
	drawHiddenCount(c, area, d.top, d.shown, d.laid.lines)
	if !d.typing && d.filter.Empty() {
		return 0, 0, false
	}
	bottom, w := area.H-1, area.W-indent-20
	in.Rune(0, bottom, theme.Strong, '/')
	line := d.filter.Layout(w, 1)
	in.Text(indent, bottom, theme.Ink, line.Rows[0])
	in.Right(area.W, bottom, theme.Soft, human.Thousands(d.laid.found)+" found")
	return area.X + indent + line.X, area.Y + bottom, d.typing
}

// drawTabs draws the names of the pages.
func (d *Help) drawTabs(in grid.Canvas, area grid.Rect) {
	d.tabs = d.tabs[:0]
	x := indent
	for i, p := range d.pages {
		from, style := x, theme.Soft
		if i == d.page {
			style = theme.Strong | grid.Selected
			in.Rune(x-1, 0, theme.Ink, theme.Cursor)
		}
		x = in.Cut(x, 0, area.W-x, style, p.name) + 3
		d.tabs = append(d.tabs, grid.Rect{X: area.X + from, Y: area.Y, W: x - 2 - from, H: 1})
	}
}

// drawRows draws the visible part of the page.
func (d *Help) drawRows(c grid.Canvas) {
	w, h := c.Size()
	d.lay(w, h)
	d.fit(d.laid.lines, h)
	for k, rows := range d.laid.columns {
		width := columnWidth(w, len(d.laid.columns))
		for y := range min(h, len(rows)-d.top) {
			rows[d.top+y].draw(c.Sub(grid.Rect{X: k * (width + columnGap), Y: y, W: width, H: 1}))
		}
	}
	if d.laid.lines == 0 {
		c.Cut(0, 0, w, theme.Soft, "no matches on this page")
	}
}

// Columns of a page that has several.
const (
	columnNarrow = 46
	columnWide   = 66
	columnsMax   = 3
	columnGap    = 3
)

// columnWidth returns the width of each column.
func columnWidth(w, columns int) int {
	if columns == 1 {
		return w
	}
	return min(columnWide, (w-(columns-1)*columnGap)/columns)
}

// lay breaks the page into lines, unless nothing has changed. It uses the smallest number
// of columns that shows everything, or the largest that fits.
func (d *Help) lay(w, h int) {
	from := helpLayoutKey{page: d.page, w: w, h: h, filter: d.filter.Text()}
	if d.laid.from == from {
		return
	}
	d.laid = helpLayout{from: from}
	p := &d.pages[d.page]
	most := max(1, min(columnsMax, w/columnNarrow))
	if p.narrow {
		most = 1
	}
	kept := p.filtered(from.filter)
	for _, b := range kept {
		d.laid.found += len(b.entries)
	}
	for n := 1; n <= most; n++ {
		var rows []helpRow
		width := columnWidth(w, n)
		at := p.textColumn(width)
		for _, b := range kept {
			rows = b.lay(rows, width, at)
		}
		d.laid.columns, d.laid.lines = columns(rows, n), 0
		for _, c := range d.laid.columns {
			d.laid.lines = max(d.laid.lines, len(c))
		}
		if d.laid.lines <= h {
			break
		}
	}
}

// find returns the position of the page with a name, or else of the first one.
func (d *Help) find(name string) int {
	return max(0, slices.IndexFunc(d.pages, func(p helpPage) bool { return p.name == name }))
}

// addSigns puts a block at the top of the page of signs.
func (d *Help) addSigns(b helpBlock) {
	p := &d.pages[d.find(marksPage)]
	p.blocks = append([]helpBlock{b}, p.blocks...)
}
