package draw

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
)

// waits draws what the client of a write waited for, as a bar with words above it. It returns where
// the picture continues.
func (t *treePicture) waits(y float64) float64 {
	parts := t.path
	if len(parts) == 0 {
		return y
	}
	labels := t.partLabels(parts)
	y += 22
	if slices.ContainsFunc(labels, func(l partLabel) bool { return l.line == 1 }) {
		y += lineHeight
	}
	for _, l := range labels {
		base := y - 10 - lineHeight*float64(l.line)
		t.Upright(Edge, 1, l.middle, base+4, y-1)
		t.Text(l.x, base, l.text, partStyle)
	}
	const height = 16
	for _, p := range parts {
		b := rect(t.x(p.From), y, t.x(p.From+p.Took)-t.x(p.From), height)
		if b.W < shortest {
			continue
		}
		b.W = max(b.W-1, 1)
		tip := clean(p.Name()) + " " + human.Duration(p.Took)
		switch class := p.Class(); class {
		case latency.Waiting:
			t.Outline(b, 0, Paper, Edge, tip)
		case latency.Network:
			t.Fill(b, 0, None, tip)
			if left, right := Pt(b.X, y+height/2), Pt(b.X+b.W, y+height/2); p.EndsWithArrival(t.v) {
				t.Arrow(Network, 3, left, right)
			} else {
				t.Line(Network, 3, left, right)
			}
		default:
			t.Fill(b, 0, fills[class], tip)
		}
	}
	t.Text(t.left-18, y+12.5, "what the client waited for", Style{Size: partStyle.Size, Role: Soft, Align: Right})
	return y + height
}

// partStyle is the style of the texts above the parts, whose lines are lineHeight apart.
var partStyle = Style{Size: 12.5}

const lineHeight = 17.0

// partLabel is the text above a part of a write.
type partLabel struct {
	text     string
	x, width float64
	middle   float64 // of the part
	line     int     // above the bar, from 0
}

// partLabels finds room for the texts above the parts, the longest parts first. A text without room
// is only in the tooltip of its part.
func (t *treePicture) partLabels(parts []latency.PathStretch) (placed []partLabel) {
	parts = slices.Clone(parts)
	slices.SortStableFunc(parts, func(a, b latency.PathStretch) int { return cmp.Compare(b.Took, a.Took) })
	total := t.right - t.left
	for _, p := range parts {
		from, end := t.x(p.From), t.x(p.From+p.Took)
		if end-from < 1.5 || p.Class() == latency.Waiting && end-from < total*0.04 {
			continue
		}
		l := partLabel{text: clean(p.Name()) + " " + human.Duration(p.Took), middle: (from + end) / 2}
		l.width = partStyle.Width(l.text)
		l.x = min(max(l.middle-l.width/2, margin), t.W-margin-l.width)
		for l.line = range 2 {
			if !slices.ContainsFunc(placed, l.hits) {
				placed = append(placed, l)
				break
			}
		}
	}
	return placed
}

// hits reports whether two texts overlap, or if the line below one of them runs through the other.
func (l partLabel) hits(other partLabel) bool {
	const gap = 8
	switch {
	case l.line == other.line:
		return l.x < other.x+other.width+gap && other.x < l.x+l.width+gap
	case l.line < other.line:
		return other.middle > l.x-gap/2 && other.middle < l.x+l.width+gap/2
	}
	return other.hits(l)
}

// addWaits gives each wait of the root that matters a row below it.
func (s *treeRows) addWaits() {
	if len(s.rows) == 0 {
		return
	}
	s.path = latency.Path(s.v, s.rows[0].Machine)
	waits := latency.WaitRows(s.path)
	for i := range s.rows {
		if s.rows[i].Parent > 0 {
			s.rows[i].Parent += len(waits)
		}
	}
	for i := range waits {
		s.rows = slices.Insert(s.rows, 1+i, treeRow{MachineView: s.rows[0].MachineView, Depth: 1, Parent: -1, wait: &waits[i]})
	}
}

// waitBar draws the bar of a row that is a wait.
func (t *treePicture) waitBar(i int) {
	w, b := t.rows[i].wait, &rowBar{treePicture: t, row: i, y: t.middle(i)}
	sentence := clean("It " + w.Sentence() + ".")
	t.addDescription(sentence + "\n")
	for _, span := range w.Spans {
		if x, end := t.x(span.From), min(t.x(span.To), t.right); end-x >= shortest {
			b.waiting(x, end, clean(w.Name()), "", sentence)
		}
	}
	b.drawDuration(w.Took, w.Open)
}
