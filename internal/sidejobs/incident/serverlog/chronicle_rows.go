package serverlog

import (
	"iter"
	"slices"
	"time"
)

// claimInterval is a time in which the same claims hold. It can be an instant.
type claimInterval struct {
	Period
	moment *claimMoment // whose claims those are
	lapses bool         // it begins where one of them ends
	line   Line         // that begins it, or that last confirms that claim
	isLast bool
}

// pieces yields the time of each moment, divided where its claims lapse.
func (c *chronicle) pieces() iter.Seq[claimInterval] {
	return func(yield func(claimInterval) bool) {
		var all []*stateClaim
		for i, now := range c.moments {
			end := c.endOfMoment(i)
			all = now.appendClaims(all[:0])
			slices.SortStableFunc(all, func(a, b *stateClaim) int { return a.last.at.Compare(b.last.at) })

			at := now.at
			p := claimInterval{Period: c.periodAt(now, at), moment: now, line: now.line.Line}
			for _, k := range all {
				if !k.reaches(at) || k.reaches(end) {
					continue
				}

				p.To = k.last.at
				if !yield(p) {
					return
				}

				at = k.last.at.Add(1)
				p = claimInterval{Period: c.periodAt(now, at), moment: now, lapses: true, line: k.last.line}
				p.From = k.last.at
			}

			p.To = end
			p.isLast = i == len(c.moments)-1
			if !yield(p) {
				return
			}
		}
	}
}

func (c *chronicle) endOfMoment(i int) time.Time {
	switch {
	case !c.moments[i].until.IsZero():
		return c.moments[i].until
	case i+1 < len(c.moments):
		return c.moments[i+1].at
	}
	return c.end
}

// periodAt returns what the claims of a moment say of a time. The period has no end yet.
func (c *chronicle) periodAt(now *claimMoment, at time.Time) Period {
	p := Period{From: at}
	if now.leads.reaches(at) {
		p.Leader = now.leader.Name
	}

	for i, m := range c.columns() {
		state := now.servers[i].stateAt(at, now.leads.reaches(at))
		p.States = append(p.States, state)
		if state == StateLeads && p.Leader == "" {
			p.Leader = m.Name
		}
	}

	p.NoLeader = p.Leader == "" && now.rulesOutLeader(at, true)
	p.AssumesDown = p.NoLeader && !now.rulesOutLeader(at, false)
	p.Outage = p.NoLeader && now.vacancy.counts
	return p
}

// addPiece adds the change and the row of a piece. A line that is no news in itself only appears if a row begins at it.
func (ch *Chronology) addPiece(s *Story, p claimInterval) {
	isNews := !p.lapses && p.moment.isNews()
	if isNews {
		ch.Events = append(ch.Events, s.changeAt(p.moment))
	}

	// A leader gets a row even if no second line confirms it.
	showsLeader := isNews && p.moment.kind == ChangeLeader
	if p.Duration() == 0 && !p.isLast && !showsLeader {
		return
	}

	var before *Period
	if n := len(ch.Rows); n > 0 {
		before = &ch.Rows[n-1]
	}

	// Most changes leave the states unknown. They still begin a row, so that the table stays in the order of time.
	n := len(ch.Events)
	isCited := n > 0 && ch.Events[n-1].At.Equal(p.From)
	isBorder := isCited && ch.Events[n-1].weight > weightRoutine
	if before != nil && p.continues(before) && !isBorder {
		before.To = p.To
		before.AssumesDown = before.AssumesDown || p.AssumesDown
		return
	}

	switch {
	case isCited:
	case before == nil, p.From.Equal(p.moment.at):
		ch.Events = append(ch.Events, s.changeAt(p.moment))
	default:
		ch.Events = append(ch.Events, ch.lapseAt(before, p))
	}
	ch.Rows = append(ch.Rows, p.Period)
}

func (now *claimMoment) isNews() bool {
	return now.kind != ChangeOther || now.beginsVacancy()
}

func (p *Period) continues(before *Period) bool {
	hasSameLeader := p.Leader == before.Leader && p.NoLeader == before.NoLeader && p.Outage == before.Outage
	return hasSameLeader && before.To.Equal(p.From) && slices.Equal(p.States, before.States)
}
