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
	pages   []*viewPage // the overview first, the one on the screen last

	w, h         int // of the last drawing
	above, below int // items that it had no room for
	sideways     int // the first server with a column, if not all fit

	shares map[*evidence.Server][]evidence.LogShare
	blocks entryBlocks
	texts  entryPreviews
	search entrySearch
	news   pendingMessage
}

// viewPage is what the view shows at one time.
type viewPage struct {
	sectionList
	lay      func() []pageSection // for the current width
	headline narrate.Headline
	words    []string          // for items that have none
	copy     func() string     // nil: the item decides
	shows    func() []entryRef // the entries whose texts it may show without a move of the cursor; nil: none

	wide     bool            // it has no room for the columns of all servers
	entries  bool            // it lists all entries
	entry    *entryContents  // it shows this one; or nil
	recovery *recoveryChoice // or nil
}

// New returns the view, at the overview.
func New(c *evidence.Cluster) *View {
	p := &View{cluster: c, w: 80, h: 24, shares: map[*evidence.Server][]evidence.LogShare{}, blocks: blocksOf(c)}
	p.openOverview()
	return p
}

func (p *View) page() *viewPage { return p.pages[len(p.pages)-1] }

// selected returns the item under the cursor.
func (p *View) selected() pageItem { return p.page().item(p.page().at) }

// push shows a new page.
func (p *View) push(next *viewPage) {
	p.pages = append(p.pages, next)
	p.layOutAgain()
}

// layOutAgain lays the page out again.
func (p *View) layOutAgain() {
	p.page().set(p.page().lay())
	p.Touch()
}

// Back returns to the previous page. It reports false at the overview.
func (p *View) Back() bool {
	if len(p.pages) == 1 {
		return false
	}
	p.pages = p.pages[:len(p.pages)-1]
	p.layOutAgain()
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
		p.layOutAgain()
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
		p.layOutAgain()
	case pane.Unfold:
		p.sideways++
		p.layOutAgain()
	default:
		l := p.page()
		l.move(l.at + pane.Distance(v, l.whole-1))
	}
	return nil
}

// Click implements pane.Pane.
func (p *View) Click(_, y int, _ *pane.Scene) (pane.Action, bool) {
	if l := &p.page().sectionList; y < len(l.rows) && l.rows[y] >= 0 {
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
	return strings.Join(append([]string{plain(slices.Concat(head, it.lines)...)}, cellPerRow(it.words, grid.Clean)...), "\n")
}

// pendingMessage is something to tell the user once.
type pendingMessage struct {
	text string
	err  error
}

// News returns what has happened since the last call, like the result of a search. Both may be zero.
func (p *View) News() (text string, err error) {
	n := p.news
	p.news = pendingMessage{}
	return n.text, n.err
}

// title returns the head of a section that is no table.
func title(text, about string) []screenLine {
	name := spanAt(margin, theme.Strong, text)
	return []screenLine{{name, spanAt(margin+name.w+gap, theme.Soft, about)}}
}

// labeledText is a text with a label.
type labeledText struct{ label, text string }

// facts returns a section with the facts that have a text.
func (p *View) facts(all ...labeledText) pageSection {
	x := 0
	for _, f := range all {
		x = max(x, margin+grid.Width(f.label)+gap)
	}
	var items []pageItem
	for _, f := range all {
		if f.text != "" {
			text := func() string { return grid.Clean(f.text) }
			items = append(items, pageItem{lines: labeled(spanAt(margin, theme.Soft, f.label), x, p.w, f.text), copy: text})
		}
	}
	return fixedSection(nil, items...)
}

// orNone returns a text, or "none" if it is empty.
func orNone(text string) string { return cmp.Or(text, "none") }
