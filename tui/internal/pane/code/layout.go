package code

import "raftscope/tui/internal/grid"

// viewLayout is where the parts of the view are. It only depends on the size, so a step moves nothing.
// The first row of the stack and of the source is a heading.
type viewLayout struct {
	tabs, places, stack, source, variables grid.Rect
}

// widthBeside is the width from which the source is next to the lists, instead of below them.
const widthBeside = 110

// heightRoomy is the height below which the source needs rows of the variables, unless it is next to the lists.
const heightRoomy = 20

// listWidth is what the goroutines of a leader need.
const listWidth = 55

func arrange(w, h int) (l viewLayout) {
	rows := min(max(1, h/5), 8)
	if w < widthBeside && h < heightRoomy {
		rows = min(rows, 2)
	}
	h -= rows
	l.variables = grid.Rect{X: 1, Y: h, W: w - 2, H: rows}
	if w >= widthBeside {
		h-- // a blank row
		left, stack := min(max(listWidth, w*2/5), 70), min(max(2, h/3), 10)
		l.tabs = grid.Rect{W: left, H: 1}
		l.places = grid.Rect{Y: 1, W: left, H: max(1, h-stack-1)}
		l.stack = grid.Rect{Y: l.places.H + 1, W: left, H: h - l.places.H - 1}
		l.source = grid.Rect{X: left + 1, W: w - left - 2, H: h}
		return l
	}
	left, top := max(w*2/3, listWidth), min(max(2, h*2/5), 11)
	const stackMin = 16
	left = min(left, w-stackMin)
	l.tabs = grid.Rect{W: left, H: 1}
	l.places = grid.Rect{Y: 1, W: left, H: top - 1}
	l.stack = grid.Rect{X: left + 1, W: w - left - 2, H: top}
	l.source = grid.Rect{X: 1, Y: top, W: w - 2, H: h - top}
	return l
}
