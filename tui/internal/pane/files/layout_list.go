package files

import (
	"slices"
	"sort"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// pageItem is something that the cursor can be on.
type pageItem struct {
	lines []screenLine // at least one
	below []screenLine // follow them, and are never marked

	words []string      // sentences about it, for the band at the bottom; untrusted
	copy  func() string // nil: its lines and its words
	open  func()        // what enter does, or nil
	opens string        // the same in words, for the row of keys
}

// pageSection is a group of items below a head. Items are only made when they are on the screen.
type pageSection struct {
	head  []screenLine // stays at the top while its items scroll
	count int
	item  func(i int) pageItem
}

// fixedSection returns a section of a few items.
func fixedSection(head []screenLine, items ...pageItem) pageSection {
	return pageSection{head, len(items), func(i int) pageItem { return items[i] }}
}

// sectionList has the sections of a page and its cursor. Unlike in a pane.ListCursor, an item can have several lines.
type sectionList struct {
	sections []pageSection // none is empty
	starts   []int         // the position of the first item of each
	count    int
	stops    []int // where jump goes, in order; nil: starts

	at, top int   // the item under the cursor, and the first one on the screen
	rows    []int // the item in each row of the last drawing; -1: none
	whole   int   // the number of items that had room for all their lines
}

// set replaces the sections. The cursor keeps its position.
func (l *sectionList) set(all []pageSection) {
	l.sections = slices.DeleteFunc(all, func(s pageSection) bool { return s.count == 0 })
	l.starts, l.count = l.starts[:0], 0
	for _, s := range l.sections {
		l.starts = append(l.starts, l.count)
		l.count += s.count
	}
	l.move(l.at)
}

func (l *sectionList) move(to int) { l.at = max(0, min(to, l.count-1)) }

// sectionOf returns the number of an item's section.
func (l *sectionList) sectionOf(i int) int { return sort.SearchInts(l.starts, i+1) - 1 }

// item returns an item, or the zero value if there is none at i.
func (l *sectionList) item(i int) pageItem {
	if i < 0 || i >= l.count {
		return pageItem{}
	}
	s := l.sectionOf(i)
	return l.sections[s].item(i - l.starts[s])
}

// above returns the lines above an item, if top is the first one on the screen.
func (l *sectionList) above(i, top int) []screenLine {
	switch s := l.sectionOf(i); i {
	case top:
		return l.sections[s].head
	case l.starts[s]:
		return append([]screenLine{nil}, l.sections[s].head...)
	}
	return nil
}

// highest returns the first item of a screen of h rows that ends with item last.
func (l *sectionList) highest(last, h int) int {
	used := 0
	for i := last; i >= 0; i-- {
		it := l.item(i)
		if used += len(it.lines) + len(it.below); used+len(l.above(i, i)) > h {
			return min(i+1, last)
		}
		used += len(l.above(i, -1))
	}
	return 0
}

// draw draws the items around the cursor. It returns how many are above and below the screen.
func (l *sectionList) draw(c grid.Canvas, focused bool) (above, below int) {
	w, h := c.Size()
	l.rows, l.whole = l.rows[:0], 0
	if l.count == 0 {
		return 0, 0
	}
	l.top = max(l.highest(l.at, h), min(l.top, l.at, l.highest(l.count-1, h)))
	add := func(lines []screenLine, of int) {
		for _, ln := range lines {
			ln.draw(c, len(l.rows))
			l.rows = append(l.rows, of)
		}
	}
	for i := l.top; i < l.count; i++ {
		it, head := l.item(i), l.above(i, l.top)
		if i > l.top && len(l.rows)+len(head)+len(it.lines) > h { // half a sentence can mean something else
			break
		}
		add(head, -1)
		y := len(l.rows)
		add(it.lines, i)
		if i == l.at && focused {
			c.Rune(0, y, theme.Ink, theme.Cursor)
			for ; y < len(l.rows); y++ {
				c.Mark(0, y, w, grid.Selected)
			}
		}
		add(it.below, -1)
		l.whole++
	}
	return l.top, l.count - l.top - l.whole
}

// wheel scrolls. The cursor moves too, so that it stays on the screen.
func (l *sectionList) wheel(lines int) {
	l.top = max(0, l.top+lines)
	l.move(l.at + lines)
}

// jump moves the cursor to the next stop, or to the previous one if by is -1.
func (l *sectionList) jump(by int) {
	stops := l.stops
	if stops == nil {
		stops = l.starts
	}
	if n := len(stops); n > 0 {
		l.show(stops[(sort.SearchInts(stops, l.at+1)-1+by+n)%n])
	}
}

// show moves the cursor. If that scrolls, the items after it are on the screen too.
func (l *sectionList) show(i int) {
	if l.move(i); l.at < l.top || l.at >= l.top+l.whole {
		l.top = max(0, l.at-l.whole/4)
	}
}
