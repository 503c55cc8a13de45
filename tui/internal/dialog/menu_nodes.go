package dialog

import (
	"slices"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/theme"
)

// nodeBoxes is the row of check boxes that says which nodes a menu acts on. The last box stands for all of them. A menu without
// that row has the zero value.
type nodeBoxes struct {
	names   []string // clean
	checked []bool   // for each node. Copies of a menu share it, so it is replaced and never changed
	first   int      // the node that was checked when the menu opened
	at      int      // the box at the cursor
	isKept  bool     // until then, the check mark follows the cursor, and checked has only first

	pageFor func(checked []bool) MenuPage
	drawn   []grid.Rect // each box on the screen; empty if it is hidden
}

// Every letter and every digit has a meaning already. These keys are the usual ones for check boxes.
var boxKeys = keyMap(menuKeys.Name, nil,
	bind("next", "move cursor", "tab"),
	bind("previous", "", "shift+tab"),
	bind("toggle", "add/remove", "space"),
	bind("all", "all nodes", "*"),
)

// boxMenuKeys are the keys of a menu with nodeBoxes. Those that a narrow screen needs most come first.
var boxMenuKeys = keyMap(menuKeys.Name, boxKeys.Bindings,
	bind("close", "close", "esc"),
	bind("choose", "do it", "letter"),
	bind("do", "do the marked one", "enter"),
	bind("edit", "edit the command", ":"),
)

// followingKeys are boxMenuKeys while the check mark follows the cursor.
var followingKeys = keys.Map{Name: menuKeys.Name, Bindings: slices.Concat([]keys.Binding{
	bind("next", "move", "tab"),
	bind("previous", "", "shift+tab"),
	bind("toggle", "keep, add more", "space"),
}, boxMenuKeys.Bindings[3:])}

const (
	checkedBox   = "[x] "
	uncheckedBox = "[ ] "
	allBox       = "all"
)

// newNodeMenu returns a menu whose page depends on the nodes that the user checks. At first, that is one of them.
func newNodeMenu(names []string, first int, pageFor func(checked []bool) MenuPage) *Menu {
	boxes := nodeBoxes{names: names, first: first, at: first, pageFor: pageFor}
	boxes.checkOnly(first)

	menu := NewMenu(pageFor(boxes.checked))
	menu.boxes = boxes
	return menu
}

func (r *nodeBoxes) exist() bool { return len(r.names) > 0 }

func (r *nodeBoxes) checkOnly(node int) {
	r.checked = make([]bool, len(r.names))
	r.checked[node] = true
}

func (r *nodeBoxes) isChecked(box int) bool {
	shown := r.checked
	if !r.isKept {
		shown = r.chosen()
	}

	if box < len(r.names) {
		return shown[box]
	}
	return !slices.Contains(shown, false)
}

// keys returns the keys of the menu.
func (r *nodeBoxes) keys() *keys.Map {
	if r.isKept {
		return &boxMenuKeys
	}
	return &followingKeys
}

// keep ends the following. The check marks stay as the screen shows them.
func (r *nodeBoxes) keep() {
	if !r.isKept {
		r.checked = r.chosen()
		r.isKept = true
	}
}

// space keeps the check marks the first time. After that, it toggles the box at the cursor.
func (r *nodeBoxes) space() {
	if r.isKept {
		r.toggle(r.at)
	} else {
		r.keep()
	}
}

// click toggles a box as the screen shows it.
func (r *nodeBoxes) click(box int) {
	r.keep()
	r.at = box
	r.toggle(box)
}

// chosen returns the nodes that the menu acts on. If the user has checked none, it is the box at the cursor, as in a file manager.
func (r *nodeBoxes) chosen() []bool {
	if r.isKept && slices.Contains(r.checked, true) {
		return r.checked
	}

	chosen := make([]bool, len(r.names))
	for node := range chosen {
		chosen[node] = r.at == node || r.at == len(r.names)
	}
	return chosen
}

// toggle checks or unchecks a box. Unchecking all nodes returns to the first one, because nobody wants none.
func (r *nodeBoxes) toggle(box int) {
	r.isKept = true
	switch {
	case box < len(r.names):
		r.checked = slices.Clone(r.checked)
		r.checked[box] = !r.checked[box]
	case r.isChecked(box):
		r.checkOnly(r.first)
	default:
		r.checked = slices.Repeat([]bool{true}, len(r.names))
	}
}

// onBoxKey carries out a verb of boxKeys.
func (d *Menu) onBoxKey(v keys.Verb) {
	all := len(d.boxes.names)
	before := d.boxes.chosen()
	switch v {
	case "next":
		d.boxes.at = (d.boxes.at + 1) % (all + 1)
	case "previous":
		d.boxes.at = (d.boxes.at + all) % (all + 1)
	case "toggle":
		d.boxes.space()
	case "all":
		d.boxes.toggle(all)
	}

	if !slices.Equal(d.boxes.chosen(), before) {
		d.showChosenNodes()
	}
}

// showChosenNodes shows the page for other nodes. The cursor stays on the same action.
func (d *Menu) showChosenNodes() {
	key := d.markedKey()
	d.pages = []MenuPage{d.boxes.pageFor(d.boxes.chosen())}
	d.show(0, key)
}

// boxAt returns the box at a position on the screen, or -1.
func (r *nodeBoxes) boxAt(x, y int) int {
	return slices.IndexFunc(r.drawn, func(at grid.Rect) bool { return at.Contains(x, y) })
}

func (r *nodeBoxes) label(box int) string {
	if box < len(r.names) {
		return r.names[box]
	}
	return allBox
}

// lay places the boxes in rows of w columns, and returns the number of rows. The last column stays free for an ellipsis.
func (r *nodeBoxes) lay(w int) (all []grid.Rect, rows int) {
	x, y := 0, 0
	for box := range len(r.names) + 1 {
		wide := indent + len(checkedBox) + grid.Width(r.label(box))
		if x > 0 && x+wide >= w {
			x = 0
			y++
		}
		all = append(all, grid.Rect{X: x, Y: y, W: wide, H: 1})
		x += wide
	}
	return all, y + 1
}

// height returns how many rows the boxes get on a screen of sh rows. Many long names must leave room for the choices.
func (r *nodeBoxes) height(w, sh int) int {
	const share = 4
	_, rows := r.lay(w)
	return min(rows, max(1, bandMax(sh)/share))
}

// draw draws the boxes into a part of the screen. If they need more rows, it shows those around the cursor.
func (r *nodeBoxes) draw(screen grid.Canvas, area grid.Rect) {
	c := screen.Sub(area)
	all, rows := r.lay(area.W)
	top := max(0, min(all[r.at].Y-area.H/2, rows-area.H))

	r.drawn = make([]grid.Rect, len(all))
	for box, at := range all {
		y := at.Y - top
		if y < 0 || y >= area.H {
			continue
		}
		r.drawBox(c, box, at.X, y)
		r.drawn[box] = grid.Rect{X: area.X + at.X, Y: area.Y + y, W: at.W, H: 1}
	}

	if top > 0 {
		c.Rune(area.W-1, 0, theme.Soft, grid.Ellipsis)
	}
	if top+area.H < rows {
		c.Rune(area.W-1, area.H-1, theme.Soft, grid.Ellipsis)
	}
}

func (r *nodeBoxes) drawBox(c grid.Canvas, box, x, y int) {
	if box == r.at {
		c.Rune(x+indent-1, y, theme.Ink, theme.Cursor)
	}
	if r.isChecked(box) {
		c.Text(x+indent, y, theme.Strong, checkedBox+r.label(box))
	} else {
		c.Text(x+indent, y, theme.Soft, uncheckedBox+r.label(box))
	}
}
