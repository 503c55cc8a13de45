package draw

import (
	"context"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/sequence"
	"raftscope/replay"
	"raftscope/sm"
)

// The measures of a picture of messages. Each node has a lane, in which time runs down.
const (
	clockWidth   = 84.0 // of the times to the left of the lanes
	laneWidth    = 136.0
	laneGap      = 236.0 // for the words of messages
	laneGapMany  = 170.0 // with more than lanesFew nodes
	lanesFew     = 3
	messagesMin  = 640.0 // the smallest width of a picture
	messagesHigh = 3000.0
)

// messagesPicture is a picture of messages while it is drawn.
type messagesPicture struct {
	*Scene
	*sequence.Sequence
	start  replay.View             // before the picture
	v      replay.View             // at the end of the picture
	nodes  []string                // of the lanes
	looks  [][]sequence.RoleChange // of each lane: the roles that change how it looks
	gap    float64
	notes  []laneNote
	faults []faultLine
	arrows []laneArrow
	clock  laneClock
	bottom float64

	counted int // calls that are left out
}

// Messages draws what happened between the nodes from one time to another, with a lane per node. If to is 0, that is
// the end of the run. If both times are 0, it draws the part in which something went wrong, or else everything since
// the first election. A picture that would be too high ends earlier, and says so. Messages loads that time of a long run, and fails
// like window.LoadBetween.
func Messages(ctx context.Context, v replay.View, from, to sm.Time, opt Options) (*Scene, error) {
	if len(opt.Nodes) == 0 {
		opt.Nodes = v.Roster()
	}
	part, from, to, err := loadPart(ctx, v, from, to)
	if err != nil {
		return nil, err
	}
	p := newMessages(part, from, to, opt)
	if at, high := p.clock.timeAt(messagesHigh); high {
		p = newMessages(part, from, at, opt)
	}
	if later := opt.Moment - beforeFirst; p.To < opt.Moment && from < later {
		opt.Moment = 0
		return Messages(ctx, v, later, 0, opt)
	}
	p.drawArrows()
	p.drawLanes()
	p.drawFaults()
	p.drawWork()
	p.drawTears()
	p.drawNames()
	p.drawClock()
	p.drawNotes()
	p.drawFaultWords()
	p.drawLabels()
	p.drawEnd(to)
	p.Desc = p.describe()
	return p.Scene, nil
}

// newMessages lays out what happened from one time to another, or less if that is too much to read.
func newMessages(v replay.View, from, to sm.Time, opt Options) *messagesPicture {
	t := v.Timeline()
	first := t.AtTime(from - 1).Events()
	last := min(t.AtTime(to).Events(), v.Events())
	if last > first+eventsMax {
		last = first + eventsMax
		to = t.At(last).Now()
	}
	p := &messagesPicture{start: t.At(first), v: t.At(last), nodes: opt.Nodes, gap: laneGap}
	if len(p.nodes) > lanesFew {
		p.gap = laneGapMany
	}
	n := float64(len(p.nodes))
	p.Scene = &Scene{W: max(messagesMin, 2*margin+clockWidth+n*laneWidth+(n-1)*p.gap)}
	p.Sequence = sequence.Of(v, first, last)
	p.From, p.To = from, to
	p.keep()
	note := "Time runs down."
	if p.counted > 0 {
		note += " Left out: " + human.Plural(p.counted, "call") + " of clients in the background."
	}
	top := drawHeading(p.Scene, opt.title(p.finding()), "", note, opt.File) + namesHeight
	p.layLanes()
	p.layNotes()
	p.layClock(top)
	return p
}

// keep removes what is not about the nodes of the picture, or not in its time.
func (p *messagesPicture) keep() {
	p.Notes = slices.DeleteFunc(p.Notes, func(n sequence.NodeNote) bool {
		return p.lane(n.Node) < 0 || n.At < p.From || n.At > p.To || p.isCounted(&n)
	})
	p.Work = slices.DeleteFunc(p.Work, func(w sequence.DiskWork) bool { return p.lane(w.Node) < 0 })
	p.Messages = slices.DeleteFunc(p.Messages, func(m sequence.Message) bool {
		ended := m.Sent < p.From && (m.Fate == sequence.Lost || m.Fate == sequence.Unseen) || m.Arrives > 0 && m.Arrives <= p.From
		return p.lane(m.From) < 0 || p.lane(m.To) < 0 || m.From == m.To || ended
	})
	for i := range p.Messages {
		m := &p.Messages[i]
		m.Text = clean(m.Text)
		if m.Fate == sequence.Arrived && m.Arrives > p.To {
			m.Fate = sequence.Flying
		}
	}
}

// isCounted reports whether a note is about a call that is only counted: clients in the background make hundreds.
func (p *messagesPicture) isCounted(n *sequence.NodeNote) bool {
	state := ""
	switch n.Sign {
	case sequence.Asks:
	case sequence.Answers:
		state = p.v.Of(n.Machine).StateName()
	default:
		return false
	}
	counted := p.v.Of(n.Machine).IsCounted(state)
	if counted && n.Sign == sequence.Asks {
		p.counted++
	}
	return counted
}

// lane returns the position of a node's lane, or -1.
func (p *messagesPicture) lane(node string) int { return slices.Index(p.nodes, node) }

// left returns the left edge of a lane.
func (p *messagesPicture) left(lane int) float64 {
	return margin + clockWidth + float64(lane)*(laneWidth+p.gap)
}
