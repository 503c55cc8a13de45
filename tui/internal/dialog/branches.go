package dialog

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/tui/internal/command"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Branch is a row of the list of branches.
type Branch struct {
	Number  int
	Depth   int    // below a branch without a parent
	Began   string // a time
	With    string // the first command of its own
	Writes  string // what became of them
	Until   string // a time
	Here    bool   // it is on the screen
	Unsaved bool
}

// Branches lists the branches as a tree. It stays open while you compare and drop them, and Set updates it.
type Branches struct {
	rows    []Branch
	parting func(number int) string
	says    string // about the marked row; empty until it is drawn
	asked   bool   // the marked row is dropped at the next D
	list    pane.List
	area    grid.Rect // of the rows when they were last drawn
}

// branchesKeys are the keys of Branches.
var branchesKeys = keys.Map{Name: "branches", Bindings: slices.Concat([]keys.Binding{
	{Verb: "go", Keys: []string{"enter"}, Short: "go there", Help: "go to the branch"},
	{Verb: "compare", Keys: []string{"d"}, Short: "compare", Help: "compare the branch with the one you are on, or that one with its parent"},
	{Verb: "drop", Keys: []string{"D"}, Short: "drop", Help: "drop the branch. Asks first if it is not saved"},
	{Verb: "close", Keys: []string{"esc", "q", "|", "ctrl+c"}, Short: "close", Help: "close"},
}, listKeys)}

// NewBranches returns the list, with the cursor on the current branch. parting says where a branch differs from that one.
func NewBranches(rows []Branch, parting func(number int) string) *Branches {
	d := &Branches{parting: parting}
	d.list.Set(slices.IndexFunc(rows, func(b Branch) bool { return b.Here }))
	d.Set(rows)
	return d
}

// Set replaces the rows. There must be at least one.
func (d *Branches) Set(rows []Branch) {
	d.rows, d.says, d.asked = rows, "", false
	d.list.Set(max(0, min(d.list.At, len(rows)-1)))
}

// Key implements Dialog.
func (d *Branches) Key(key, _ string) Result {
	b, asked := d.rows[d.list.At], d.asked
	if d.asked = false; asked {
		d.says = ""
	}
	run := func(c command.Command) pane.Action { return pane.Command{Line: c.String()} }
	switch v := branchesKeys.Verb(key); {
	case v == "close":
		return Result{Close: true}
	case v == "go":
		return Result{Close: true, Action: run(command.Branch{Number: b.Number})}
	case len(d.rows) == 1:
	case v == "compare":
		return Result{Action: run(command.Diff{Number: b.Number})}
	case v == "drop" && b.Unsaved && !asked:
		d.says, d.asked = fmt.Sprintf("Branch %d is not saved. To drop it anyway, press D again.", b.Number), true
	case v == "drop":
		return Result{Action: run(command.Branch{Number: b.Number, Drop: true})}
	default:
		if n, err := strconv.Atoi(key); err == nil && slices.ContainsFunc(d.rows, func(b Branch) bool { return b.Number == n }) {
			return Result{Close: true, Action: run(command.Branch{Number: n})}
		}
		if d.list.Do(v, len(d.rows), max(1, d.area.H)); d.rows[d.list.At] != b {
			d.says = ""
		}
	}
	return Result{}
}

// Paste implements Dialog; nothing can be typed here.
func (d *Branches) Paste(string) Result { return Result{} }

// Click implements Dialog. It marks a branch, or goes to the marked one.
func (d *Branches) Click(x, y int) Result {
	switch i := d.list.Top + y - d.area.Y; {
	case !d.area.Contains(x, y) || i >= len(d.rows):
	case i == d.list.At:
		return d.Key("enter", "")
	default:
		d.list.Set(i)
		d.says, d.asked = "", false
	}
	return Result{}
}

// Wheel implements Dialog.
func (d *Branches) Wheel(lines int) Result {
	d.list.Wheel(lines, len(d.rows), max(1, d.area.H))
	d.says, d.asked = "", false
	return Result{}
}

// Keys implements Dialog.
func (d *Branches) Keys() *keys.Map { return &branchesKeys }

const (
	saysRows  = 3 // for the sentence below the list
	depthMax  = 4 // deeper branches are not indented further
	cellGap   = 3
	hereWords = "you are here"
)

// Draw implements Dialog.
func (d *Branches) Draw(c grid.Canvas) (x, y int, cursor bool) {
	if d.says == "" {
		d.says = grid.Clean(d.parting(d.rows[d.list.At].Number))
	}
	in, area := band(c, branchesKeys.Name, "", 1+len(d.rows)+1+saysRows)
	d.area = grid.Rect{X: area.X, Y: area.Y + 1, W: area.W, H: max(0, area.H-2-saysRows)}
	d.list.Fit(len(d.rows), d.area.H)
	table := [][]string{{"", "began at", "with", "writes", "until"}}
	for _, b := range d.rows {
		table = append(table, b.cells())
	}
	widths := fit(table, area.W-indent-2)
	drawCells(in, 0, widths, table[0], theme.Soft)
	for row := range min(d.area.H, len(d.rows)-d.list.Top) {
		i := d.list.Top + row
		x := drawCells(in, 1+row, widths, table[1+i], theme.Ink)
		if d.rows[i].Here {
			in.Rune(x-1, 1+row, theme.Strong, theme.Now)
			if x+1+len(hereWords) <= area.W {
				in.Text(x+1, 1+row, theme.Soft, hereWords)
			}
		}
		if i == d.list.At {
			in.Rune(0, 1+row, theme.Ink, theme.Cursor)
			in.Mark(0, 1+row, area.W, grid.Selected)
		}
	}
	for i, line := range grid.Wrap(d.says, min(area.W-indent, pane.ProseWidth+20), saysRows) {
		in.Cut(indent, area.H-saysRows+i, area.W-indent, theme.Ink, line)
	}
	hidden(c, area, d.list.Top, d.area.H, len(d.rows))
	return 0, 0, false
}

func (b Branch) cells() []string {
	began := b.Began
	if b.Depth > 0 {
		began = strings.Repeat("  ", min(b.Depth, depthMax)-1) + string(theme.Child) + " " + began
	}
	return []string{strconv.Itoa(b.Number), began, grid.Clean(b.With), b.Writes, b.Until}
}

// fit returns the width of each column of the table. Without room, the commands give way first, because the
// sentence below the list repeats them. Then the widest columns do.
func fit(table [][]string, room int) []int {
	widths, sum := make([]int, len(table[0])), 0
	for i := range widths {
		for _, row := range table {
			widths[i] = min(room, max(widths[i], grid.Width(row[i])))
		}
		sum += widths[i] + cellGap
	}
	const with, withMin = 2, 12
	for ; sum > room && widths[with] > withMin; sum-- {
		widths[with]--
	}
	for ; sum > room && slices.Max(widths) > 0; sum-- {
		widths[slices.Index(widths, slices.Max(widths))]--
	}
	return widths
}

// drawCells draws a row of a table. It returns the column after it.
func drawCells(in grid.Canvas, y int, widths []int, cells []string, style grid.Style) int {
	x := indent
	for i, text := range cells {
		in.Cut(x, y, widths[i], style, text)
		x += widths[i] + cellGap
	}
	return x
}
