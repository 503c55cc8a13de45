package draw

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/explain/sequence"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// laneNote is a line of words in a lane.
type laneNote struct {
	sequence.NodeNote
	lane     int
	bold     bool
	sentence string // the same for the description of the picture
	y        float64
}

// faultLine is a command across all lanes.
type faultLine struct {
	sequence.FaultCommand
	words []string // in lines that fit between two lanes
	y     float64
}

// layNotes collects the words in the lanes, and the faults.
func (p *messagesPicture) layNotes() {
	for _, n := range p.Notes {
		isNode := n.Machine != nil && n.Machine.Kind().Ordinary() == catalog.Node
		if n.Sign == sequence.Fault && isNode || isNewTerm(&n) {
			continue // a line across all lanes shows it, or where the term begins
		}
		n.Text = clean(n.Text)
		p.notes = append(p.notes, laneNote{NodeNote: n, lane: p.lane(n.Node), bold: isNode, sentence: noteSentence(&n)})
	}
	for lane, looks := range p.looks {
		for i := 1; i < len(looks); i++ {
			if r, was := looks[i], looks[i-1]; r.Term > 0 && !isDown(r) && (r.Term != was.Term || isDown(was)) {
				n := sequence.NodeNote{At: r.At, Node: r.Node, Text: termText(r.Term)}
				p.notes = append(p.notes, laneNote{NodeNote: n, lane: lane, bold: true, sentence: clean(r.Node) + " enters " + n.Text})
			}
		}
	}
	slices.SortStableFunc(p.notes, func(a, b laneNote) int { return cmp.Compare(a.At, b.At) })
	p.joinNotes()
	p.foldNotes()
	for _, c := range p.Commands {
		c.Text = clean(c.Text)
		p.faults = append(p.faults, faultLine{FaultCommand: c, words: boldStyle.Wrap(c.Text, p.gap-20)})
	}
}

// joinNotes counts equal notes of one moment: "201 × incr hits".
func (p *messagesPicture) joinNotes() {
	type same struct {
		at   sm.Time
		lane int
		text string
	}
	times := make(map[same]int)
	for _, n := range p.notes {
		times[same{n.At, n.lane, n.Text}]++
	}
	kept := p.notes[:0]
	for _, n := range p.notes {
		key := same{n.At, n.lane, n.Text}
		count := times[key]
		if count == 0 {
			continue // it was counted
		}
		if times[key] = 0; count > 1 {
			n.Text = strconv.Itoa(count) + " × " + n.Text
			n.sentence += ", " + strconv.Itoa(count) + " times"
		}
		kept = append(kept, n)
	}
	p.notes = kept
}

// togetherMax is how many notes a lane has for one moment. A client can ask for thousands of things at once.
const togetherMax = 10

// foldNotes counts the notes that are too many for their moment.
func (p *messagesPicture) foldNotes() {
	type moment struct {
		at   sm.Time
		lane int
	}
	all, seen := make(map[moment]int), make(map[moment]int)
	for _, n := range p.notes {
		all[moment{n.At, n.lane}]++
	}
	kept := p.notes[:0]
	for _, n := range p.notes {
		now := moment{n.At, n.lane}
		seen[now]++
		if seen[now] == togetherMax+1 {
			text := strconv.Itoa(all[now]-togetherMax) + " more"
			n = laneNote{At: n.At, Node: n.Node, Text: text, lane: n.lane, sentence: text + " on " + clean(n.Node)}
		}
		if seen[now] <= togetherMax+1 {
			kept = append(kept, n)
		}
	}
	p.notes = kept
}

// isNewTerm reports whether a node begins to store a term.
func isNewTerm(n *sequence.NodeNote) bool {
	if n.Machine == nil || n.Machine.Kind().Ordinary() != catalog.Meta {
		return false
	}
	return n.Text == "stores "+n.Machine.Label() || n.Text == "caches "+n.Machine.Label()
}

// drawNotes writes the words in the lanes.
func (p *messagesPicture) drawNotes() {
	for i := range p.notes {
		n := &p.notes[i]
		x, y := p.left(n.lane)+21, n.y+8 // below its moment, so that no border runs through the words
		if p.drawSign(n, Pt(x+4, y)) {
			x += 12
		}
		style := Style{Size: 12, Bold: n.bold}
		p.Text(x, y+4.2, style.Cut(n.Text, p.left(n.lane)+laneWidth-3-x), style)
	}
}

// drawSign draws the sign before the words of a note, if it has one.
func (p *messagesPicture) drawSign(n *laneNote, at Point) bool {
	const r = 4 // half of its size
	up, right, down, left := Pt(at.X, at.Y-r), Pt(at.X+r, at.Y), Pt(at.X, at.Y+r), Pt(at.X-r, at.Y)
	switch {
	case n.Sign == sequence.Asks:
		p.Polygon(Client, Pt(left.X, up.Y), right, Pt(left.X, down.Y))
	case n.Sign == sequence.Answers:
		role := Client
		if p.failed(n) {
			role = Bad
		}
		p.Polygon(role, Pt(right.X, up.Y), left, Pt(right.X, down.Y))
	case n.Sign == sequence.Fault:
		p.Polygon(Bad, up, right, down, left)
	case n.Machine != nil && n.Machine.Kind().Ordinary() == catalog.Entry:
		p.Check(Good, at, r*1.1)
	default:
		return false
	}
	return true
}

// failed reports whether the request of a note failed.
func (p *messagesPicture) failed(n *laneNote) bool {
	return p.v.Of(n.Machine).StateName() == catalog.Failed
}

func isDown(r sequence.RoleChange) bool {
	return r.Role == "" || r.Role == catalog.Crashed || r.Role == catalog.Stopped || r.Role == catalog.Unseen
}
