package draw

import (
	"slices"

	"raftscope/internal/explain/sequence"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// drawEnd ends the picture. If it should show more, up to some time, it says so.
func (p *messagesPicture) drawEnd(until sm.Time) {
	y := p.bottom + 22
	if p.isHigh() {
		y += 24 // the names
	}
	y = p.legend(y)
	if until > p.To {
		y += 24
		text := "The picture ends at " + seconds(p.To, 3) + ". Draw another one for the time until " + seconds(until, 3) + "."
		p.Text(margin, y, text, Style{Size: noteStyle.Size, Bold: true})
	}
	p.H = y + margin - 8
}

// legend explains the marks that occur. It returns its lower edge.
func (p *messagesPicture) legend(y float64) float64 {
	l := legendLayout{p.Scene, margin, margin, y}
	p.explainLanes(&l)
	for _, sign := range []struct {
		text string
		is   func(laneNote) bool
	}{
		{"client asks", func(n laneNote) bool { return n.Sign == sequence.Asks }},
		{"client gets its response", func(n laneNote) bool { return n.Sign == sequence.Answers && !p.failed(&n) }},
		{"client gets an error", func(n laneNote) bool { return n.Sign == sequence.Answers && p.failed(&n) }},
		{"fault", func(n laneNote) bool { return n.Sign == sequence.Fault }},
	} {
		i := slices.IndexFunc(p.notes, sign.is)
		l.add(i >= 0, 8, sign.text, func(x, y float64) { p.drawSign(&p.notes[i], Pt(x+4, y-4)) })
	}
	for _, fate := range []struct {
		sequence.MessageFate
		text string
	}{{sequence.Flying, "still on its way"}, {sequence.Held, "held"}, {sequence.Lost, "dropped"}, {sequence.Unseen, "arrival not recorded"}} {
		occurs := slices.ContainsFunc(p.arrows, func(a laneArrow) bool { return a.Fate == fate.MessageFate })
		l.add(occurs, 28, fate.text, func(x, y float64) {
			p.drawArrow(&laneArrow{Message: &sequence.Message{Fate: fate.MessageFate}, from: Pt(x, y-4), to: Pt(x+22, y-4)})
		})
	}
	return l.y
}

// explainLanes explains what can be in a lane, besides words.
func (p *messagesPicture) explainLanes(l *legendLayout) {
	leads := func(r sequence.RoleChange) bool { return r.Role == catalog.Leader && p.lane(r.Node) >= 0 }
	l.add(slices.ContainsFunc(p.Roles, leads), 22, "leader", func(x, y float64) {
		p.Fill(rect(x, y-11, 22, 14), 0, Band, "")
		for _, x := range []float64{x, x + 22 - edgeWidth} {
			p.Fill(rect(x, y-11, edgeWidth, 14), 0, Soft, "")
		}
	})
	for _, term := range p.terms() {
		l.add(true, 22, termText(term), func(x, y float64) {
			p.Fill(rect(x, y-11, 22, 14), 0, Tint(term), "")
		})
	}
	removes := func(w sequence.DiskWork) bool { return w.Machine.Kind().Ordinary() == catalog.Truncate }
	bar := func(x, y float64) Box { return rect(x, y-11, workWidth, 14) }
	l.add(slices.ContainsFunc(p.Work, func(w sequence.DiskWork) bool { return !removes(w) }), workWidth, "disk at work", func(x, y float64) {
		p.Fill(bar(x, y), 1, Disk, "")
	})
	l.add(slices.ContainsFunc(p.Work, removes), workWidth, "disk removes entries", func(x, y float64) {
		p.Outline(bar(x, y), 1, Gone, Bad, "")
	})
	l.add(len(p.clock.tears) > 0, 24, "nothing happened", func(x, y float64) {
		p.Fill(rect(x, y-12, 24, 16), 0, Rule, "")
		p.tear(x, x+24, y-4, 4)
	})
}

// termsMax is how many terms the legend explains. That is enough to see that colors stand for terms.
const termsMax = 4

// terms returns the first terms of the nodes in the picture.
func (p *messagesPicture) terms() (all []uint64) {
	for _, looks := range p.looks {
		for _, r := range looks {
			if r.Term > 0 && !isDown(r) {
				all = append(all, r.Term)
			}
		}
	}
	slices.Sort(all)
	all = slices.Compact(all)
	return all[:min(len(all), termsMax)]
}
