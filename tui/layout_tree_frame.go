package tui

import "raftscope/tui/internal/grid"

// All trees share one frame, which only depends on the size and the number of nodes. So nothing moves while the user steps.
//
//	n1  follower  t2 x=1   ✓ 7.51 ms         the board
//	                                         a spare row, for a removed entry or a fault
//	✓ set x 1 is safe ──── client  ok        the title: a verdict, the path to the subject, or its headline
//	  It is waiting for n1's answer.         the text
//	                                         the gap
//	set x 1                proposed          the tree, which gets all other rows
//	✗ Stuck: n3 is 81 entries behind.        notices, which take the tree's last rows
//	─ ✓ sent ── ○ committed ─────────        the status line
//	  −2.22 ms  n1 starts writing.           the step before
//	● now       Entry 3 is on n1's disk.     two rows
//	  next      n2 learns that.
//
// The page of a scenario takes the place of the words, so its length counts too. The tree only moves down if the text has no room
// for the faults: see spareRows.

// treeFrame has the heights of those parts.
type treeFrame struct {
	air, board, spare int
	text, gap, tree   int
	status            int // only above a page, because its title has the hairline
	page, belowPage   int
	earlier, words    int
	foot              int // messages take it before they cover any words
}

const (
	treeMin  = 4 // the axis, a request and two more rows
	nowRows  = 2
	fixedTop = 2 // the header and the timeline

	boardNodes = 5 // that keep their rows on the board, even if the tree lacks some for its followers
)

// frameOf begins with the smallest parts. Each then grows in turn, if that leaves the tree enough rows.
func frameOf(s layoutInputs) treeFrame {
	if f, fits := rehearsedFrame(s); fits {
		return f
	}

	f := leastFrame(s)
	grow := func(part *int, by, treeKeeps int) {
		if f.tree-by >= treeKeeps {
			*part += by
			f.tree -= by
		}
	}

	// The heights of a write's tree, with its axis:
	followers := max(treeMin, s.nodes+1) // only the request, and a row for each follower
	folded := foldedHeight(s.nodes)
	roomy := 2*s.nodes + 7 // several followers are unfolded
	whole := 4*s.nodes + 5 // all of them, with room for a story

	switch {
	case s.zoom:
	case s.page == 0:
		grow(&f.words, 1, followers)
	case s.reading:
	case s.h >= heightTall:
		grow(&f.belowPage, 1, treeMin)
		grow(&f.words, nowRows, treeMin)
		fallthrough
	default:
		grow(&f.status, 1, treeMin)
	}

	grow(&f.text, 1, folded)
	grow(&f.gap, 1, roomy)
	if f.board > 0 {
		grow(&f.spare, 1, roomy)
	}
	if f.words > 0 && s.page == 0 && !s.presents {
		grow(&f.earlier, 1, roomy)
	}
	grow(&f.foot, 1, roomy)
	grow(&f.air, 1, roomy)
	grow(&f.text, 1, whole)
	if f.board > 0 {
		grow(&f.spare, 1, whole)
	}
	return f
}

// rehearsedFrame returns the frame for a slide that has its own place. The board and the tree keep the rows that they have without a
// slide, so that it shows what its author saw. fits is false for other screens, and if the text needs more rows than the words have.
func rehearsedFrame(s layoutInputs) (f treeFrame, fits bool) {
	if !s.isStill || s.page == 0 || s.reading {
		return f, false
	}

	plain := s
	plain.page, plain.presents = 0, false
	f = frameOf(plain)
	free := f.earlier + f.words + f.foot
	take := func(rows int) int {
		if rows > free {
			return 0
		}
		free -= rows
		return rows
	}

	f.earlier = 0
	f.status = take(1)
	f.page = take(s.page)
	f.words = take(nowRows)
	f.belowPage = take(1)
	f.foot = free
	return f, f.page > 0
}

// foldedHeight returns the rows of a write's tree with its axis, its entry, the leader's disk write and a row for each follower.
func foldedHeight(nodes int) int { return nodes + 3 }

// leastFrame gives the tree all rows that the other parts can do without. The text of a page needs room first.
func leastFrame(s layoutInputs) treeFrame {
	const others = fixedTop + 3 // the title, the status line and the keys
	f := treeFrame{text: 1}
	free := s.h - others - f.text

	hasBoard := s.hasCluster()
	switch {
	case s.zoom:
	case s.page == 0:
		f.words = nowRows
	default:
		fitsWithoutBoard := s.page < free && free <= s.page+clusterMin
		hasBoard = hasBoard && !fitsWithoutBoard
		f.page = min(s.page, free-1)
		if hasBoard {
			f.page = min(f.page, free-1-clusterMin)
		}
	}

	free -= f.page + f.words
	if hasBoard {
		f.board = min(1+s.nodes, max(clusterMin, free-treeMin))
	}
	if s.page == 0 { // the text of a page is about the board too
		followers := s.nodes + 1 // the axis, the request, and a row for each follower
		f.board = min(f.board, max(1+boardNodes, free-followers))
	}
	f.tree = free - f.board
	return f
}

// arrangeTree is arrange for the pages that have a tree.
func arrangeTree(s layoutInputs) screenLayout {
	f := frameOf(s)
	y := 0
	next := func(h int) grid.Rect {
		y += h
		return grid.Rect{Y: y - h, W: s.w, H: h}
	}

	var l screenLayout
	l.header = next(1)
	l.timeline = next(1)
	next(f.air)
	l.cluster = next(f.board + f.spare)
	l.headline = next(1 + f.text + f.gap)
	l.gap = f.gap
	l.subject = next(f.tree)

	l.status = next(f.status)
	hairline := next(1)
	l.rules = []int{hairline.Y}
	if f.page == 0 {
		l.status = hairline
	}

	l.page = next(f.page)
	next(f.belowPage)
	l.words = next(f.earlier + f.words)
	l.earlier = f.earlier
	next(f.foot)
	l.keys = next(1)
	l.divideSubject(s)
	return l
}
