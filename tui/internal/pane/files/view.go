package files

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// View is the files view. It implements pane.View.
type View struct {
	pane.Base
	cluster *evidence.Cluster
	pages   []*page // the overview first, the one on the screen last

	w, h         int // of the last drawing
	above, below int // items that it had no room for
	sideways     int // the first server with a column, if not all fit

	shares map[*evidence.Server][]evidence.Share
	blocks blocks
	texts  texts
	search search
	news   news
}

// page is what the view shows at one time.
type page struct {
	list
	lay      func() []section // for the current width
	headline narrate.Headline
	words    []string          // for items that have none
	copy     func() string     // nil: the item decides
	shows    func() []entryRef // the entries whose texts it may show without a move of the cursor; nil: none

	wide     bool      // it has no room for the columns of all servers
	entries  bool      // it lists all entries
	entry    *contents // it shows this one; or nil
	recovery *recovery // or nil
}

// New returns the view, at the overview.
func New(c *evidence.Cluster) *View {
	p := &View{cluster: c, w: 80, h: 24, shares: map[*evidence.Server][]evidence.Share{}, blocks: blocksOf(c)}
	p.openOverview()
	return p
}

func (p *View) page() *page { return p.pages[len(p.pages)-1] }

// selected returns the item under the cursor.
func (p *View) selected() item { return p.page().item(p.page().at) }

// push shows a new page.
func (p *View) push(next *page) {
	p.pages = append(p.pages, next)
	p.relay()
}

// relay lays the page out again.
func (p *View) relay() {
	p.page().set(p.page().lay())
	p.Touch()
}

// Back returns to the previous page. It reports false at the overview.
func (p *View) Back() bool {
	if len(p.pages) == 1 {
		return false
	}
	p.pages = p.pages[:len(p.pages)-1]
	p.relay()
	return true
}

// Close ends the first of these: a search that is running, the page of an entry, the hits of a search, any other page.
// It reports false if there is none.
func (p *View) Close() bool {
	if p.endsSearch() {
		p.Stop()
		return true
	}
	return p.Back()
}

func (p *View) endsSearch() bool { return p.Searching() || p.Found() && p.page().entry == nil }

// Closes says what Close does, like "back". It is empty if it does nothing.
func (p *View) Closes() string {
	switch {
	case p.endsSearch():
		return "end search"
	case len(p.pages) == 1:
		return ""
	}
	return "back"
}

// Jump moves the cursor to the next part of the page, or to the previous one if by is -1.
func (p *View) Jump(by int) {
	p.page().jump(by)
	p.Touch()
}

// Opens says what enter does, like "read it". It is empty if it does nothing.
func (p *View) Opens() string { return p.selected().opens }

// Wide reports whether there are more servers to the left or to the right.
func (p *View) Wide() bool { return p.page().wide }

// Headline implements pane.View.
func (p *View) Headline(*pane.Scene) narrate.Headline {
	if p.page().entries {
		return p.entriesHeadline()
	}
	return p.page().headline
}

// Draw implements pane.Pane.
func (p *View) Draw(c grid.Canvas, _ *pane.Scene, focused bool) {
	w, h := c.Size()
	if p.h = h; w != p.w {
		p.w = w
		p.relay()
	}
	p.above, p.below = p.page().draw(c, focused)
}

// DrawWords draws the band at the bottom, whose first row is a hairline. It is about the selected item.
func (p *View) DrawWords(c grid.Canvas) {
	w, h := c.Size()
	pane.DrawHidden(c, w-2, 0, p.above, p.below)
	all, y, style := p.selected().words, 1, theme.Ink
	if len(all) == 0 {
		all, style = p.page().words, theme.Soft
	}
	room := min(w-2, pane.ProseWidth+20)
	for _, text := range all {
		if y >= h {
			return
		}
		for _, part := range grid.Wrap(grid.CleanFor(text, room*h), room, h-y) {
			c.Cut(margin, y, room, style, part)
			y++
		}
	}
}

// Do implements pane.Pane.
func (p *View) Do(v keys.Verb, _ *pane.Scene) pane.Action {
	p.Touch()
	switch v {
	case pane.Open:
		if open := p.selected().open; open != nil {
			open()
		}
	case pane.Fold:
		p.sideways = max(0, p.sideways-1)
		p.relay()
	case pane.Unfold:
		p.sideways++
		p.relay()
	default:
		l := p.page()
		l.move(l.at + pane.Distance(v, l.whole-1))
	}
	return nil
}

// Click implements pane.Pane.
func (p *View) Click(_, y int, _ *pane.Scene) (pane.Action, bool) {
	if l := &p.page().list; y < len(l.rows) && l.rows[y] >= 0 {
		l.move(l.rows[y])
		p.Touch()
		return nil, true
	}
	return nil, false
}

// Wheel implements pane.Pane.
func (p *View) Wheel(lines int, _ *pane.Scene) pane.Action {
	p.page().wheel(lines)
	p.Touch()
	return nil
}

// Copy implements pane.Pane.
func (p *View) Copy(*pane.Scene) string {
	it := p.selected()
	switch {
	case p.page().copy != nil:
		return p.page().copy()
	case it.copy != nil:
		return it.copy()
	case len(it.lines) == 0:
		return ""
	}
	head := p.page().sections[p.page().sectionOf(p.page().at)].head
	return strings.Join(append([]string{plain(slices.Concat(head, it.lines)...)}, each(it.words, grid.Clean)...), "\n")
}

// news is something to tell the user once.
type news struct {
	text string
	err  error
}

// News returns what has happened since the last call, like the result of a search. Both may be zero.
func (p *View) News() (text string, err error) {
	n := p.news
	p.news = news{}
	return n.text, n.err
}

// title returns the head of a section that is no table.
func title(text, about string) []line {
	name := at(margin, theme.Strong, text)
	return []line{{name, at(margin+name.w+gap, theme.Soft, about)}}
}

// fact is a text with a label.
type fact struct{ label, text string }

// facts returns a section with the facts that have a text.
func (p *View) facts(all ...fact) section {
	x := 0
	for _, f := range all {
		x = max(x, margin+grid.Width(f.label)+gap)
	}
	var items []item
	for _, f := range all {
		if f.text != "" {
			text := func() string { return grid.Clean(f.text) }
			items = append(items, item{lines: labeled(at(margin, theme.Soft, f.label), x, p.w, f.text), copy: text})
		}
	}
	return fixed(nil, items...)
}

// orNone returns a text, or "none" if it is empty.
func orNone(text string) string { return cmp.Or(text, "none") }
