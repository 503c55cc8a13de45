package draw

import "strconv"

// Styles in a picture of logs.
var (
	nodeStyle = Style{Size: 15, Bold: true}
	longStyle = Style{Size: 12, Bold: true} // of the nodes if their names are long
	termStyle = Style{Size: 15, Bold: true, Align: Center}
	timeStyle = Style{Size: 14, Bold: true}    // of the time above a panel
	doesStyle = Style{Size: 11, Align: Center} // of what an entry does
	goneStyle = Style{Size: 11, Align: Center, Role: Bad, Struck: true}
)

// Sizes in a picture of logs.
const (
	nameMax     = 300.0
	longName    = 160.0 // longer names are small
	stateMax    = 150.0
	nameGap     = 12.0 // after the names
	starRoom    = 34.0 // between the state of a node and its boxes
	panelGap    = 36.0
	boxMax      = 62.0
	boxReadable = 46.0 // most boxes have room for what the entry does
	boxMin      = 22.0
	rowsMax     = 16 // with more rows, all are low
)

// indexWindow is the part of the logs in which each entry has a box. The entries before it and after it only
// have one box each.
type indexWindow struct {
	from, to uint64
	last     uint64  // the last entry of all logs; 0: all are empty
	before   float64 // width of the box for the entries before from; 0: there are none
	after    float64 // width of the box for the entries after to; 0: there are none
	boxW     float64
}

// left returns where the box of an entry begins, seen from the first box.
func (w *indexWindow) left(index uint64) float64 {
	switch {
	case index < w.from:
		return 0
	case index > w.to+1:
		return w.width()
	}
	return w.before + float64(index-w.from)*w.boxW
}

// width returns the width of all boxes.
func (w *indexWindow) width() float64 { return w.left(w.to+1) + w.after }

// arrange decides which entries have a box, and how large everything is.
func (p *logsPicture) arrange() {
	used, term := p.measure()
	least := max(boxMin, termStyle.Width(strconv.FormatUint(term, 10))+8)
	p.choose((pageWidth-used)/float64(max(1, len(p.panels))), least)
	p.load()
	p.boxH, p.gap = 30, 14
	switch {
	case len(p.names) > rowsMax:
		p.boxH, p.gap, p.texts = 20, 5, false
	case p.texts:
		p.boxH = 40
	}
	x := margin + p.nameW + nameGap
	for i := range p.panels {
		l := &p.panels[i]
		l.x = x + l.stateW + starRoom
		x = l.x + max(p.width(), timeStyle.Width(l.caption())) + panelGap
	}
	p.W = x - panelGap + margin
}

// measure finds out how far the logs reach, and how much room there must be for words. It returns the
// width of everything but the boxes, and the highest term.
func (p *logsPicture) measure() (used float64, term uint64) {
	for _, name := range p.names {
		p.nameW = max(p.nameW, nodeStyle.Width(clean(name)))
	}
	p.nameStyle = nodeStyle
	if p.nameW > longName {
		p.nameW, p.nameStyle = min(p.nameW*longStyle.Size/nodeStyle.Size+1, nameMax), longStyle
	}
	used = 2*margin + p.nameW + nameGap - panelGap
	first := uint64(0)
	for l, n := range p.nodes {
		term = max(term, l.Term)
		if begins := n.Span.First; begins > 0 && (first == 0 || begins < first) {
			first = begins
		}
		p.last = max(p.last, n.Last(), min(l.gone[n].Last, l.Last))
		for _, line := range p.state(n) {
			l.stateW = min(max(l.stateW, softStyle.Width(line)), stateMax)
		}
	}
	for i := range p.panels {
		used += p.panels[i].stateW + starRoom + panelGap
	}
	p.from, p.to, p.boxW = max(1, min(first, p.last)), p.last, boxMax
	return used, term
}

// choose leaves out early entries if there is no room for all. Boxes only get too narrow for texts if there
// is something to see at more indexes than fit otherwise. If a conflict would be left out, the boxes begin
// there, and the newest entries are left out. If that would leave out the focus, they begin at the focus.
func (p *logsPicture) choose(room, least float64) {
	if p.last == 0 {
		return
	}
	fit := func(width float64) uint64 { return uint64(max(2, room/width)) }
	digits := softStyle.Width(strconv.FormatUint(p.last, 10))
	if first, n := p.from, p.last-p.from+1; first > 1 || n > fit(boxReadable) {
		wide := max(boxMax, 2*digits+14)
		news, conflict := p.firstNews()
		p.before, room = wide, room-wide
		if p.focus > 0 {
			news = min(news, p.focus)
			lastShown := conflict + uint64(max(2, (room-wide)/least)) - 2 // one box is before the conflict
			if p.focus < conflict || p.focus > lastShown {
				conflict = p.focus
			}
		}
		p.from = p.last + 1 - min(n, max(fit(boxReadable), min(p.last-news+2, fit(least))))
		if conflict < p.from {
			p.after, room = wide, room-wide
			p.from = max(conflict, first+1) - 1
			p.to = p.from + fit(least) - 1
		}
		if first == 1 && float64(p.from-1)*least <= wide { // their own boxes need no more room
			p.before, p.from, room = 0, 1, room+wide
		}
	}
	p.boxW = max(least, min(max(boxMax, digits+8), room/float64(p.to-p.from+1)))
}

// firstNews returns the first index at which there is something to see: a conflict, the end of a log, or an
// entry that is not committed. It also returns the first conflict. Both are the last index if there is
// nothing.
func (p *logsPicture) firstNews() (news, conflict uint64) {
	news, conflict = p.last, p.last
	for l, n := range p.nodes {
		if committed := l.committed(); committed > 0 {
			news = min(news, committed+1)
		}
		if n.Last() == 0 {
			continue
		}
		news = min(news, n.Last()+1)
		if n.Differs > 0 {
			conflict = min(conflict, n.Differs)
		}
		if gone := l.gone[n].First; gone > 0 {
			conflict = min(conflict, gone)
		}
	}
	return min(news, conflict), conflict
}

// load loads the entries of the window. It also finds out whether four of five boxes have room for what
// their entries do.
func (p *logsPicture) load() {
	if p.last == 0 {
		return
	}
	fit, all := 0, 0
	for l, n := range p.nodes {
		l.Load(n, p.from, p.to)
		for index := p.from; index <= p.to; index++ {
			if e, _ := l.At(n, index); e.Known() {
				all++
				if text := cellOf(e).text; text != "" && doesStyle.Width(text) <= p.boxW-6 {
					fit++
				}
			}
		}
	}
	p.texts = all > 0 && fit*5 >= all*4
}
