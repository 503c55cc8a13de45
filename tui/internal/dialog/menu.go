package dialog

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/replay/grammar"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// MenuItem is a choice in a menu. It shows its command, so that you learn the commands while
// you use the menu. All texts must be clean.
type MenuItem struct {
	Key     string // one character, which means the same in every menu, and is not in pane.Motion
	Label   string
	Command string      // a line of the grammar
	Effect  string      // what it will do, in a sentence or two
	Refused string      // why it is impossible now; empty if it is possible
	Action  pane.Action // or
	Menu    *Menu       // a menu that it opens

	breaks string               // the assumption of raft that it breaks; may be empty. It precedes Effect, and takes none of its rows
	remark string               // see alignRemarks
	times  func(n int) MenuItem // what the digits choose while it is marked; may be nil
	does   grammar.Command      // what Command says, if that is a single fault; else nil. Its node may be a list: see nodeGroup.word
}

// MenuColumn is a group of choices under a heading.
type MenuColumn struct {
	Name  string
	Items []MenuItem
	Row   bool // its choices are in one row if there is no room next to the other columns
}

// MenuPage is the content of a menu.
type MenuPage struct {
	Title string
	About string // follows the title; may be empty
	Scope string // what the choices act on, if there are several pages: "this one"
	First string // the key of the choice that is marked at first; empty: the first possible one

	Columns []MenuColumn
}

// Menu has choices with their keys. If it has several pages, tab switches between them.
type Menu struct {
	keysOnly
	Notice string // replaces what follows the title on each page, also of the menus below; may be empty

	ForOneMoment bool // its choices are only valid while the clock is paused

	pages []MenuPage
	page  int
	at    int   // the marked item
	from  *Menu // the menu that opened this one
	boxes nodeBoxes

	top   int // first visible row of the choices
	laid  menuLayout
	drawn menuPosition
}

// menuKeys are the keys of Menu, besides pane.Motion. Its items have their own.
var menuKeys = keyMap("menu", nil,
	bind("choose", "do it", "letter"),
	bind("do", "do the marked one", "enter"),
	bind("close", "close", "esc", "q", "ctrl+c"),
	bind("edit", "edit the command", ":"),
	bind("scope", "this one, the next one, every one", "tab"),
	bind("scope back", "", "shift+tab"),
)

// widthAtFirst is the width of a menu until it is drawn.
const widthAtFirst = 78

// NewMenu returns a menu of one or more pages.
func NewMenu(pages ...MenuPage) *Menu {
	d := &Menu{pages: pages}
	d.show(0, pages[0].First)
	return d
}

// turn shows the next page, or the previous one if by is -1. The cursor stays on the same action.
func (d *Menu) turn(by int) {
	d.show((d.page+by+len(d.pages))%len(d.pages), d.markedKey())
}

// markedKey returns the key of the marked choice, or "".
func (d *Menu) markedKey() string {
	if len(d.items()) == 0 {
		return ""
	}
	return d.items()[d.at].Key
}

// show shows a page, and marks the choice with a key. If there is none, it marks the first possible one.
func (d *Menu) show(page int, key string) {
	d.page, d.top = page, 0
	if d.at = d.find(key); d.at < 0 {
		d.at = max(0, slices.IndexFunc(d.items(), func(it MenuItem) bool { return it.Refused == "" }))
	}
	d.laid = layMenu(&d.pages[d.page], cmp.Or(d.laid.w, widthAtFirst)) // keys may come before it is drawn
}

// items returns all choices of the page.
func (d *Menu) items() (all []MenuItem) {
	for _, c := range d.pages[d.page].Columns {
		all = append(all, c.Items...)
	}
	return all
}

// find returns the item with this key, or -1.
func (d *Menu) find(key string) int {
	return slices.IndexFunc(d.items(), func(it MenuItem) bool { return key != "" && it.Key == key })
}

// Key implements Dialog.
func (d *Menu) Key(key, _ string) Result {
	if i := d.find(key); i >= 0 {
		return d.press(i)
	}
	if n, err := strconv.Atoi(key); err == nil && n > 0 && d.takesCount() {
		return d.count(n)
	}
	if v := boxKeys.Verb(key); v != "" && d.boxes.exist() {
		d.onBoxKey(v)
		return Result{}
	}
	switch v := cmp.Or(menuKeys.Verb(key), pane.Motion.Verb(key)); v {
	case "do":
		if len(d.items()) > 0 {
			return d.press(d.at)
		}
	case "edit":
		if len(d.items()) > 0 && d.items()[d.at].Command != "" {
			return Result{Close: true, Action: pane.OpenPrompt{Text: d.items()[d.at].Command}}
		}
	case "close":
		if d.from == nil {
			return Result{Close: true}
		}
		*d = *d.from
	case "scope":
		d.turn(1)
	case "scope back":
		d.turn(-1)
	case pane.Top, pane.PageUp:
		d.at = 0
	case pane.Bottom, pane.PageDown:
		d.at = max(0, len(d.items())-1)
	default:
		d.at = d.laid.move(d.at, v)
	}
	return Result{}
}

// takesCount reports whether the digits say how many of the marked item the user wants.
func (d *Menu) takesCount() bool { return len(d.items()) > 0 && d.items()[d.at].times != nil }

func (d *Menu) count(n int) Result {
	if it := d.items()[d.at].times(n); it.Refused == "" {
		return Result{Close: true, Action: it.Action}
	}
	return Result{}
}

// open shows another menu. Closing that returns to this one.
func (d *Menu) open(menu *Menu) {
	from := *d
	*d = *menu
	d.from, d.Notice = &from, from.Notice
	d.ForOneMoment = from.ForOneMoment
}

// press chooses an item. If that is impossible, it only marks the item, and the screen says why.
func (d *Menu) press(i int) Result {
	d.at = i
	it := d.items()[i]
	switch {
	case it.Refused != "":
	case it.Menu != nil:
		d.open(it.Menu)
	default:
		return Result{Close: true, Action: it.Action}
	}
	return Result{}
}

// Click implements Dialog. It chooses an item or a page, or toggles a node. A click above the menu closes it.
func (d *Menu) Click(x, y int) Result {
	if y < d.drawn.top {
		return Result{Close: true}
	}
	if box := d.boxes.boxAt(x, y); box >= 0 {
		d.boxes.click(box)
		d.showChosenNodes()
		return Result{}
	}
	if i := slices.IndexFunc(d.drawn.scopes, func(at grid.Rect) bool { return at.Contains(x, y) }); i >= 0 {
		d.turn(i + 1)
		return Result{}
	}

	at := d.drawn.items
	if !at.Contains(x, y) {
		return Result{}
	}
	for _, c := range d.laid.cells {
		if c.item >= 0 && c.y == y-at.Y+d.top && x-at.X >= c.x && x-at.X < c.x+c.w {
			return d.press(c.item)
		}
	}
	return Result{}
}

// Keys implements Dialog.
func (d *Menu) Keys() *keys.Map {
	switch {
	case d.boxes.exist():
		return d.boxes.keys()
	case len(d.pages) > 1:
		return &menuKeys
	case d.takesCount() && d.items()[d.at].Refused != "":
		return &refusedKeys
	case d.takesCount():
		return &countKeys
	case slices.ContainsFunc(d.items(), func(it MenuItem) bool { return it.Key < "0" || it.Key > "9" }):
		return &onePageKeys
	}
	return &digitKeys
}

// onePageKeys are menuKeys without those that need several pages.
var onePageKeys = keys.Map{Name: menuKeys.Name, Bindings: menuKeys.Bindings[:4]}

// digitKeys are onePageKeys for a menu whose choices are all digits.
var digitKeys = keys.Map{Name: menuKeys.Name, Bindings: slices.Concat([]keys.Binding{
	bind("choose", "do it", "digit"),
}, onePageKeys.Bindings[1:])}

// countKeys are onePageKeys for the menu of truncations.
var countKeys = keys.Map{Name: menuKeys.Name, Bindings: slices.Concat([]keys.Binding{
	bind("do", "do it", "enter"),
	bind("choose", "lose that many new entries", "1-9"),
}, onePageKeys.Bindings[2:])}

// refusedKeys are countKeys for a truncation that is not possible.
var refusedKeys = keys.Map{Name: menuKeys.Name, Bindings: onePageKeys.Bindings[2:]}

// menuPosition is where a menu was last drawn.
type menuPosition struct {
	top    int         // row of the title
	items  grid.Rect   // the choices
	scopes []grid.Rect // of the pages after the current one

	size [2]int // of the screen
	rows int    // that the menu has asked for
}
