package dialog

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// BranchRow is a row of the list of branches.
type BranchRow struct {
	Number  int
	Depth   int    // below a branch without a parent
	Began   string // a time
	With    string // the first command of its own
	Writes  string // what became of them
	Until   string // a time
	Here    bool   // it is on the screen
	Unsaved bool
}

// BranchList lists the branches as a tree. It stays open while you compare and drop them, and Set updates it.
type BranchList struct {
	listDialog
	all     []BranchRow
	parting func(number int) string
	said    map[int]string // what parting has returned for these rows
}

// branchesKeys are the keys of a BranchList.
var branchesKeys = keyMap("branches", listKeys,
	bind("go", "go there", "enter"),
	bind("compare", "compare", "d"),
	bind("drop", "drop", "D"),
	bind("close", "close", "esc", "q", "|", "ctrl+c"),
)

const (
	saysRows  = 3 // for the sentence below the list
	depthMax  = 4 // deeper branches are not indented further
	hereWords = "you are here"
)

// NewBranchList returns the list, with the cursor on the current branch. parting says where a branch differs from that one.
func NewBranchList(all []BranchRow, parting func(number int) string) *BranchList {
	d := &BranchList{parting: parting}
	d.listDialog = listDialog{
		columns: []listColumn{{}, {head: "began at"}, {head: "with"}, {head: "writes"}, {head: "until"}},
		wide:    2, // the sentence below the list repeats the commands
		gap:     3,
		margin:  5,
		below:   1 + saysRows,
		open:    func() Result { return d.Key("enter", "") },
	}
	d.cursor.At = slices.IndexFunc(all, func(b BranchRow) bool { return b.Here })
	d.Set(all)
	return d
}

// Set replaces the branches. There must be at least one.
func (d *BranchList) Set(all []BranchRow) {
	d.all, d.said = all, map[int]string{}
	rows := make([][]listCell, len(all))
	for i, b := range all {
		if b.Depth > 0 {
			b.Began = strings.Repeat("  ", min(b.Depth, depthMax)-1) + string(theme.Child) + " " + b.Began
		}
		for _, text := range []string{strconv.Itoa(b.Number), b.Began, grid.Clean(b.With), b.Writes, b.Until} {
			rows[i] = append(rows[i], listCell{text, theme.Ink})
		}
	}
	d.set(rows)
}

// Selected returns the number of the branch at the cursor.
func (d *BranchList) Selected() int { return d.all[d.cursor.At].Number }

// SetWrites changes what one branch says about its writes.
func (d *BranchList) SetWrites(number int, writes string) {
	i := slices.IndexFunc(d.all, func(b BranchRow) bool { return b.Number == number })
	if i >= 0 && d.all[i].Writes != writes {
		d.all[i].Writes = writes
		d.Set(d.all)
	}
}

// Key implements Dialog.
func (d *BranchList) Key(key, _ string) Result {
	v, b := branchesKeys.Verb(key), d.all[d.cursor.At]
	switch asked := d.press(v); {
	case v == "close":
		return Result{Close: true}
	case v == "go":
		return Result{Close: true, Action: commandAction("branch %d", b.Number)}
	case len(d.all) == 1:
	case v == "compare":
		return Result{Action: commandAction("diff %d", b.Number)}
	case v == "drop" && b.Unsaved && !asked:
		d.asked = true
	case v == "drop":
		return Result{Action: commandAction("branch %d drop", b.Number)}
	case slices.ContainsFunc(d.all, func(b BranchRow) bool { return strconv.Itoa(b.Number) == key }):
		return Result{Close: true, Action: commandAction("branch %s", key)}
	}
	return Result{}
}

// Keys implements Dialog.
func (d *BranchList) Keys() *keys.Map { return &branchesKeys }

// Draw implements Dialog.
func (d *BranchList) Draw(c grid.Canvas) (x, y int, cursor bool) {
	d.draw(c, branchesKeys.Name, func(i, y int) {
		if !d.all[i].Here {
			return
		}
		last := d.columns[len(d.columns)-1]
		x := last.x + last.width + d.gap
		c.Rune(x-1, y, theme.Strong, theme.Now)
		if x+len(hereWords) <= d.area.W {
			c.Text(x+1, y, theme.Soft, hereWords)
		}
	})
	says := grid.Wrap(d.describeSelected(), min(d.area.W-indent, pane.ProseWidth+20), saysRows)
	c.Lines(d.area.X+indent, d.area.Y+d.area.H+1, theme.Ink, says)
	return 0, 0, false
}

// describeSelected returns the sentence about the marked branch.
func (d *BranchList) describeSelected() string {
	n := d.all[d.cursor.At].Number
	if d.asked {
		return fmt.Sprintf("Branch %d is not saved. To drop it anyway, press D again.", n)
	}
	if d.said[n] == "" {
		d.said[n] = grid.Clean(d.parting(n))
	}
	return d.said[n]
}
