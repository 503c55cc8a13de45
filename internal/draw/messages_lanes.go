package draw

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/sequence"
	"raftscope/sm/catalog"
)

const (
	namesHeight = 46.0 // of the names above the lanes
	lanesAbove  = 16.0 // how far the lanes begin above the first moment
	workWidth   = 9.0  // of the bars of disks
	edgeWidth   = 4.0  // of the edges of a leader's lane, which are outside of it
)

// drawNames writes the names of the nodes above their lanes, with their roles at the beginning. High pictures
// repeat the names at the end.
func (p *messagesPicture) drawNames() {
	style := Style{Size: 16, Bold: true, Align: Center}
	var logs logdiff.Logs
	logs.Read(p.start, clean)
	for lane, node := range p.nodes {
		x := p.left(lane) + laneWidth/2
		room := min(laneWidth+p.gap-20, 2*(p.W-8-x))
		name := style.Cut(clean(node), room)
		p.Text(x, p.clock.top-25, name, style)
		if n := logs.Find(node); n != nil {
			p.Text(x, p.clock.top-9, softCenter.Cut(strings.Join(stateOf(n), ", "), room), softCenter)
		}
		if p.isHigh() {
			p.Text(x, p.bottom+20, name, style)
		}
	}
}

// layLanes collects how each lane looks over time.
func (p *messagesPicture) layLanes() {
	p.looks = make([][]sequence.RoleChange, len(p.nodes))
	for _, r := range p.Roles {
		if lane := p.lane(r.Node); lane >= 0 {
			if looks := p.looks[lane]; len(looks) == 0 || !sameLook(looks[len(looks)-1], r) {
				p.looks[lane] = append(looks, r)
			}
		}
	}
}

// drawLanes draws the lane of each node in the color of its term. Lanes cover the arrows between other nodes.
func (p *messagesPicture) drawLanes() {
	for lane, looks := range p.looks {
		y, last := p.clock.top, sequence.RoleChange{} // of a node that has never started
		for i, next := range looks {
			if i > 0 {
				end := p.clock.height(next.At)
				p.drawLane(lane, last, y, end)
				y = end
			}
			last = next
		}
		p.drawLane(lane, last, y, p.bottom)
	}
}

func sameLook(a, b sequence.RoleChange) bool {
	return a.Term == b.Term && isDown(a) == isDown(b) && (a.Role == catalog.Leader) == (b.Role == catalog.Leader)
}

// drawLane draws a part of a lane: solid if the node is up, with strong edges if it leads, dashed if it is down.
func (p *messagesPicture) drawLane(lane int, r sequence.RoleChange, from, to float64) {
	left, right := p.left(lane), p.left(lane)+laneWidth
	box := rect(left, from, laneWidth, to-from)
	if isDown(r) {
		p.Fill(box, 0, Paper, "")
		for _, x := range []float64{left + 0.5, right - 0.5} {
			p.Dashed(Edge, 1, Pt(x, from), Pt(x, to))
		}
		return
	}
	color := Band
	if r.Term > 0 {
		color = Tint(r.Term)
	}
	p.Fill(box, 0, color, clean(p.nodes[lane]+": "+r.Role+" in "+termText(r.Term)))
	if r.Role == catalog.Leader {
		for _, x := range []float64{left - edgeWidth, right} {
			p.Fill(rect(x, from, edgeWidth, to-from), 0, Strong(r.Term), "")
		}
	}
}

// drawWork draws when the disks worked.
func (p *messagesPicture) drawWork() {
	for i := range p.Work {
		w := &p.Work[i]
		from, to := p.clock.height(w.From), p.bottom
		tip := clean(narrate.LabelOf(p.v, w.Machine).What)
		if w.To > 0 && w.To <= p.To {
			to = p.clock.height(w.To)
			tip += ", " + human.Duration(w.To-w.From)
		}
		b := rect(p.left(p.lane(w.Node))+6, from, workWidth, max(to-from-1.5, 2))
		switch w.Machine.Kind().Ordinary() {
		case catalog.Truncate:
			p.Outline(b, 1, Gone, Bad, tip)
			continue
		case catalog.Meta: // a vote takes three writes, which look like one
			b.H = to - from + 1
		}
		p.Fill(b, 1, Disk, tip)
	}
}

// drawFaults draws a line across all lanes for each command that injected or ended a fault.
func (p *messagesPicture) drawFaults() {
	for _, f := range p.faults {
		p.Dashed(f.role(), 1.4, Pt(margin+clockWidth-4, f.y), Pt(p.left(len(p.nodes)-1)+laneWidth+4, f.y))
	}
}

// drawFaultWords writes the commands on their lines, in the first gap.
func (p *messagesPicture) drawFaultWords() {
	x := p.left(0) + laneWidth + p.gap/2
	for _, f := range p.faults {
		style := Style{Size: boldStyle.Size, Bold: true, Role: f.role(), Align: Center, Halo: Paper}
		y := f.y + 4 - float64(len(f.words)-1)*faultHeight/2
		for _, line := range f.words {
			p.Text(x, y, style.Cut(line, p.gap-20), style)
			y += faultHeight
		}
	}
}

func (f *faultLine) role() Role {
	if f.Ends {
		return Good
	}
	return Bad
}
