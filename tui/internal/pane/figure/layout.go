package figure

import (
	"slices"

	"raftscope/tui/internal/grid"
)

// gridLayout says where everything is. Rows and columns are those of the canvas.
type gridLayout struct {
	columns []placedColumn // the last one is the present
	nodes   []columnNode   // with a row
	hidden  int            // nodes without one
	left    int            // where the first column begins
	state   int            // where the states of the nodes begin
	words   bool           // there is room for their words

	rejections []string // that take the rows of the summary

	digits int // of the widest number in or above a box
	pad    int // blanks on each side of it
	height int // of a box
	pitch  int // from one node's row to the next

	// Rows; negative if there is no room.
	labels, captions, indexes, top, summary, legend int
}

// placedColumn is a column on the screen.
type placedColumn struct {
	*logsColumn
	x    int
	from uint64 // the first entry with a box
}

const (
	signW   = 2 // a sign and a blank
	foldedW = len(" snapshot")
	gapMin  = 2 // between two columns
	gapMax  = 8
	padMax  = 4

	headRows = 3 // the labels, the captions and the indexes
)

// RowsMin returns the height that the figure needs to show a number of nodes below their labels.
func RowsMin(nodes int) int { return nodes + headRows - 1 }

// sizes are the heights of a box with the distance of two rows, the largest first, and the least padding that suits them.
var sizes = [...]struct{ height, pitch, pad int }{{5, 6, 3}, {3, 4, 1}, {3, 3, 1}, {1, 2, 0}, {1, 1, 0}}

// arrange lays out the newest columns in w by h cells. The node at the cursor always has a row.
//
// The present column takes its room first, then the earlier ones, then the states of the nodes. What is left makes the boxes larger.
func arrange(all []*logsColumn, w, h int, cursor string) gridLayout {
	present := all[len(all)-1]
	lay := gridLayout{digits: 1}
	for _, r := range present.rows {
		lay.left = max(lay.left, 1+grid.Width(r.short)+2)
	}
	for _, c := range all {
		lay.digits = max(lay.digits, grid.Digits(c.logs.Term), grid.Digits(c.last)-2)
	}

	room := w - lay.left - signW
	lay.chooseColumns(all, room)
	if words := present.wordsW(); lay.width()+words <= room {
		lay.words = true
		room -= words
	}

	widest := lay.widestPad(room)
	lay.arrangeRows(present, h, widest, cursor)
	lay.pad = min(widest, lay.height)

	gap := gapMin + min(gapMax-gapMin, max(0, room-lay.width())/len(lay.columns))
	x := lay.left
	for i := range lay.columns {
		lay.columns[i].x = x
		x += lay.columnW(lay.columns[i]) + gap
	}
	lay.state = x - gap + 1
	return lay
}

// chooseColumns chooses the newest columns that fit with the smallest boxes. If the present one alone does not, it folds
// its oldest entries.
func (lay *gridLayout) chooseColumns(all []*logsColumn, room int) {
	present := placedColumn{logsColumn: all[len(all)-1], from: all[len(all)-1].first}
	for lay.logsW(present) > room && present.from < present.last {
		present.from++
	}
	lay.columns = []placedColumn{present}
	if present.from > present.first {
		return
	}
	for _, c := range slices.Backward(all[:len(all)-1]) {
		earlier := placedColumn{logsColumn: c, from: c.first}
		if lay.width()+gapMin+lay.columnW(earlier) > room {
			return
		}
		lay.columns = slices.Insert(lay.columns, 0, earlier)
	}
}

// widestPad returns the most padding with which the columns fit.
func (lay gridLayout) widestPad(room int) int {
	lay.pad = padMax
	for lay.pad > 0 && lay.width() > room {
		lay.pad--
	}
	return lay.pad
}

// arrangeRows divides h rows. The nodes come first, then the rows above them, the summary, and larger boxes.
func (lay *gridLayout) arrangeRows(present *logsColumn, h, pad int, cursor string) {
	n := min(len(present.rows), max(1, h-1))
	at := slices.IndexFunc(present.rows, func(r columnNode) bool { return r.name == cursor })
	first := max(0, at-n+1)
	lay.nodes = present.rows[first : first+n]
	lay.hidden = len(present.rows) - n

	spare := h - n
	take := func(rows int, wanted bool) int {
		if !wanted || rows > spare {
			return 0
		}
		spare -= rows
		return rows
	}
	lines := 0
	for _, c := range lay.columns {
		lines = max(lines, len(c.followed.lines()))
	}
	least := summaryRows
	if lines == 0 {
		lay.rejections = present.rejections
		lines = len(lay.rejections)
		least = 1
	}

	indexes := take(1, true)
	labels := take(1, true)
	captions := take(1, true)
	summary := take(least, lines > 0)
	summary += take(min(lines-least, spare), summary > 0 && lines > least) // if some do not fit, they are below the canvas
	legend := take(1, true)
	aboveSummary := take(1, summary > 0)
	aboveLegend := take(1, legend > 0)

	lay.height, lay.pitch = 1, 1
	for _, size := range sizes {
		if more := (n-1)*size.pitch + size.height - n; n > 0 && more <= spare && size.pad <= pad {
			lay.height, lay.pitch = size.height, size.pitch
			spare -= more
			break
		}
	}
	belowCaptions := take(1, captions > 0)

	y := spare / 2
	next := func(rows int) int {
		if rows == 0 {
			return -1
		}
		y += rows
		return y - rows
	}
	lay.labels = next(labels)
	lay.captions = next(captions)
	y += belowCaptions
	lay.indexes = next(indexes)
	lay.top = next((n-1)*lay.pitch + lay.height)
	y += aboveSummary
	lay.summary = next(summary)
	y += aboveLegend
	lay.legend = next(legend)
}

// boxW returns the width of a box.
func (lay *gridLayout) boxW() int { return lay.digits + 2*lay.pad + 2 }

// y returns the first row of a node's boxes.
func (lay *gridLayout) y(node int) int { return lay.top + node*lay.pitch }

// offset returns where the box of an entry begins in its column. The cell before it can hold theme.Committed.
func (lay *gridLayout) offset(c placedColumn, index uint64) int {
	x := signW + int(index-c.from)*(lay.boxW()+1)
	if c.from > 1 {
		x += foldedW + 1
	}
	return x
}

// logsW returns the width of a column's rows.
func (lay *gridLayout) logsW(c placedColumn) int {
	if c.from == 0 {
		return signW
	}
	w := lay.offset(c, c.last+1)
	for _, r := range c.rows {
		if r.removed.First > 0 {
			w = max(w, lay.offset(c, c.from+uint64(len(c.boxesFrom(r))))+1+grid.Width(r.removed.Text()))
		}
	}
	return w
}

// columnW returns the width of a column with its texts.
func (lay *gridLayout) columnW(c placedColumn) int {
	w := max(lay.logsW(c), grid.Width(c.label), grid.Width(c.caption))
	for _, line := range c.followed.lines() {
		w = max(w, grid.Width(line))
	}
	return w
}

// width returns the least width of all columns.
func (lay *gridLayout) width() int {
	w := -gapMin
	for _, c := range lay.columns {
		w += gapMin + lay.columnW(c)
	}
	return w
}

// boxesFrom returns the boxes of a row that are on the screen.
func (c placedColumn) boxesFrom(r columnNode) []entryBox {
	return r.boxes[min(int(c.from-c.first), len(r.boxes)):]
}

// wordsW returns the width of the states of the nodes.
func (c *logsColumn) wordsW() (w int) {
	for i := range c.logs.Nodes {
		words, _ := stateOf(&c.logs.Nodes[i])
		w = max(w, grid.Width(words))
	}
	return w
}
