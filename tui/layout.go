package tui

import (
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane/figure"
)

// Sizes of the screen at which the layout changes. Below widthMin and heightMin, nothing is
// drawn.
const (
	widthMin    = 60
	heightMin   = 16
	widthCount  = 94  // the header has room for the number of branches, next to the names of all views
	widthUsual  = 100 // a view has room for all its words, unless it says otherwise
	widthHuge   = 190 // the tree is next to the source
	heightSmall = 20
	heightTall  = dialog.HeightTall
	heightHuge  = 45
)

// clusterMin is the smallest height of the cluster: its header and a node.
const clusterMin = 2

// screenRegion is a part of the screen that the cursor can enter.
type screenRegion int

const (
	regionCluster screenRegion = iota
	regionSubject
	regionExplain
	regionWords
	regionsEnd
)

// screenLayout is the position of everything on the screen. It only depends on the layoutInputs.
type screenLayout struct {
	header, timeline, keys  grid.Rect // one row each
	cluster, subject, words grid.Rect
	page                    grid.Rect // the text of a scenario, above the words
	headline, explain       grid.Rect
	crumbs                  grid.Rect // the path to the subject, on the first row of the headline
	tree                    grid.Rect // next to the source
	rules                   []int     // the rows of the hairlines
	notices                 grid.Rect // below the subject
	status                  grid.Rect // the lowest hairline, or a row above the title of a page

	gap     int // the last rows of a tree's headline, which stay blank if they can
	earlier int // rows of the words above the present
}

// layoutInputs has everything that a layout depends on.
type layoutInputs struct {
	w, h     int
	view     viewNumber
	shows    viewPage
	isTree   bool // it has the frame of layout_tree_frame.go, and none of the next five rows
	nodes    int
	extra    int  // rows of the cluster besides its header and its nodes
	headline int  // rows that the headline needs
	full     int  // columns that the view can use; see pane.Sized
	good     int  // rows for which the words give way
	band     int  // rows that the words need, if they know it
	page     int  // rows of the text of a scenario
	isStill  bool // that text belongs to the page on the screen
	reading  bool // there are no words below it
	explain  bool // the cursor is in the explanation, so it shows in every view, and instead of it if there is no room
	quiet    bool // no explanation, because the text of a lesson takes its place
	zoom     bool // show only the subject
	presents bool // the words only have the present
	figure   bool // the subject is the figure, and the words are only those of the page
	files    bool // the subject is the files of servers
	noRoles  bool // the recording says nothing about the cluster
	derived  bool // it comes from server logs: the servers take the place of the cluster
}

// hasExplanation reports whether tab leads to an explanation of the view.
func (s layoutInputs) hasExplanation() bool {
	return s.view.hasExplanation() && !s.shows.has(explainsItself)
}

// hasCluster reports whether the cluster is above the view, if a page leaves room for it.
func (s layoutInputs) hasCluster() bool {
	if s.view == viewSource && s.h < heightHuge { // it needs the rows, and lists the nodes itself
		return false
	}
	return s.view.hasCluster() && !s.zoom && (!s.noRoles || s.derived)
}

// wordsHeight returns the usual number of rows for the words.
func (s layoutInputs) wordsHeight() int {
	needsRows := s.view == viewSource || s.view == viewMessages && s.nodes > 3
	switch {
	case s.shows == pageLive: // it needs the room
		return max(2, s.h/8)
	case s.presents && s.h < heightTall:
		return 2
	case s.presents, s.h < heightSmall, s.h < heightTall && needsRows:
		return 3
	case s.files && s.h < heightTall:
		return 4
	case s.h < heightHuge:
		return 5
	}
	return 12
}

// clusterRows returns the height that the cluster needs.
func (s layoutInputs) clusterRows() int { return 1 + s.nodes + s.extra }

// arrange returns the layout of a screen that is not too small. Blank rows give way to the rows of the cluster, and so do
// the words below a page.
func arrange(s layoutInputs) screenLayout {
	if s.isTree {
		return arrangeTree(s)
	}

	tall := s.h >= heightTall
	l := arrangeWith(s, tall, tall && !s.reading && !s.figure)
	if s.derived || !s.hasCluster() || !tall {
		return l
	}
	if l.cluster.H < s.clusterRows() {
		l = arrangeWith(s, false, !s.reading)
	}
	if l.cluster.H < s.clusterRows() {
		l = arrangeWith(s, false, false)
	}
	return l
}

// arrangeWith returns a layout with or without blank rows between its parts, and words below a page.
func arrangeWith(s layoutInputs, blanks, belowPage bool) screenLayout {
	var l screenLayout
	rows := func(y, h int) grid.Rect { return grid.Rect{Y: y, W: s.w, H: max(0, h)} }
	l.header, l.timeline, l.keys = rows(0, 1), rows(1, 1), rows(s.h-1, 1)
	gap := 0
	if blanks {
		gap = 1
	}
	subjectMin := 4
	if s.figure {
		subjectMin = min(figure.RowsMin(s.nodes), s.h/2)
	}
	others := 3 + 1 + gap + s.headline + gap + subjectMin // header, timeline and keys; the hairline above the words
	cluster := s.hasCluster()
	if cluster {
		others += clusterMin + 2*gap + 1
	}
	if lacks := s.page + others - s.h; lacks > 0 && !s.figure { // the text of a page needs room first
		less := min(lacks, subjectMin-1)
		subjectMin, others, lacks = subjectMin-less, others-less, lacks-less
		if rows := clusterMin + 2*gap + 1; cluster && lacks > 0 && lacks <= rows {
			cluster, others = false, others-rows
		}
	}
	words := s.wordsHeight()
	if cluster && words > wordsMin { // so the subject keeps its rows
		words = max(wordsMin, words-s.extra)
	}
	if s.band > 0 {
		words = min(words, s.band+gap)
	}
	if s.page > 0 {
		words = s.page + gap
		if belowPage {
			words += pageWords + gap
		}
	}
	words = min(words, s.h-others)
	switch {
	case s.isStill && s.shows.has(timeless): // it covers the words, but not the text of its own slide
		words = min(words, s.page+gap)
	case s.zoom:
		words = 0
	}
	end := s.h - 1
	if words > 0 {
		page := min(s.page, words)
		l.page = rows(end-words, page)
		if page > 0 {
			page = min(page+gap, words)
		}
		l.words = rows(end-words+page, words-page-gap) // the last row is for messages
		end -= words + 1
		l.rules = append(l.rules, end)
	}
	y := 2 + gap
	if cluster {
		room := end - y - 3*gap - 1 - s.headline - subjectMin
		l.cluster = rows(y, min(s.clusterRows(), max(clusterMin, room)))
		y += l.cluster.H + gap
		l.rules = append(l.rules, y)
		y += 1 + gap
	}
	l.headline = rows(y, s.headline)
	y += s.headline + gap
	l.subject = rows(y, end-y)
	l.takeFromWords(s.good-l.subject.H, wordsMin)
	l.earlier = max(0, l.words.H-nowRows) / 2
	if words > 0 && l.page.Empty() {
		l.status = rows(l.rules[0], 1)
	}
	l.divideSubject(s)
	return l
}

// growHeadline gives the headline at least some rows. It takes the first ones of the view.
func (l *screenLayout) growHeadline(rows int) {
	more := max(0, rows-l.headline.H)
	l.headline.H += more
	for _, part := range [...]*grid.Rect{&l.subject, &l.explain, &l.tree} {
		part.Y += more
		part.H = max(0, part.H-more)
	}
}

// placeCrumbs gives the first row of the headline to the path to the subject.
func (l *screenLayout) placeCrumbs() { l.crumbs = grid.Rect{Y: l.headline.Y, W: l.headline.W, H: 1} }

// takeNotices gives some of the view's last rows to the notices. The view keeps three rows, or less in the lowest frames.
func (l *screenLayout) takeNotices(rows int) {
	const viewMin = 3
	height := max(l.subject.H, l.explain.H)
	rows = min(rows, max(height-viewMin, min(height-1, 2)))
	if rows <= 0 {
		return
	}

	l.notices = grid.Rect{Y: l.subject.Y + height - rows, W: l.keys.W, H: rows}
	for _, part := range [...]*grid.Rect{&l.subject, &l.explain, &l.tree} {
		part.H = max(0, part.H-rows)
	}
}

// takeFromWords gives the view some rows of the words, but leaves them a least number.
func (l *screenLayout) takeFromWords(rows, least int) {
	rows = min(rows, l.words.H-least)
	if rows <= 0 || !l.page.Empty() {
		return
	}
	l.subject.H += rows
	l.rules[0] += rows
	l.words.Y += rows
	l.words.H -= rows
}

// Widths of a view and of what stands next to it.
const (
	widthExplain = 36
	widthBetween = 2
)

// divideSubject makes room for what stands next to the view. A pane only appears when those to its left have all the room
// that they need, and until then these do not grow beyond that. So no pane is narrower in a wider window.
func (l *screenLayout) divideSubject(s layoutInputs) {
	beside := func(x, w int) grid.Rect { return grid.Rect{X: x + widthBetween, Y: l.subject.Y, W: w, H: l.subject.H} }
	if opensItself := s.hasExplanation() && !s.isTree; !s.explain && !opensItself {
		if s.view == viewSource && s.w >= widthHuge && !s.zoom && !s.derived {
			l.tree = grid.Rect{Y: l.subject.Y, W: s.w / 3, H: l.subject.H}
			l.subject = beside(l.tree.W, s.w-l.tree.W-widthBetween)
		}
		return
	}

	needed := max(s.full, widthUsual)
	spare := s.w - needed - widthBetween - widthExplain
	switch {
	case s.quiet:
	case spare >= 0:
		l.subject.W = needed + spare/2
		l.explain = beside(l.subject.W, s.w-l.subject.W-widthBetween)
	case s.explain:
		l.explain = grid.Rect{X: 1, Y: l.subject.Y, W: s.w - 1, H: l.subject.H}
		l.subject.H = 0
	default:
		l.subject.W = min(s.w, needed)
	}
}

// explainsBeside reports whether the explanation stands next to the view.
func (l *screenLayout) explainsBeside() bool { return !l.explain.Empty() && !l.subject.Empty() }

// region returns where a region is.
func (l *screenLayout) region(r screenRegion) grid.Rect {
	return [regionsEnd]grid.Rect{l.cluster, l.subject, l.explain, l.words}[r]
}

// at returns the region at a cell.
func (l *screenLayout) at(x, y int) (screenRegion, bool) {
	for r := range regionsEnd {
		if l.region(r).Contains(x, y) {
			return r, true
		}
	}
	return 0, false
}

// wordsMin is how many rows of words stay if the cluster needs more than usual.
const wordsMin = 3

// pageWords is how many rows of words there are below a page.
const pageWords = 2
