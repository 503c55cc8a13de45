package draw

import (
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/sequence"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// How important findings are for the title of a picture.
const (
	rankCampaign = 1 + iota
	rankWrite
	rankElection
	rankCrash
	rankSnapshot
	rankError
	rankTruncation
)

// finding says the most important thing that happened in the picture. If a node crashed, it adds who led after that.
func (p *messagesPicture) finding() narrate.Headline {
	t := p.v.Timeline()
	var best, elected *replay.Machine
	rank := 0
	for i, e := range window.Loaded(p.v, p.start.Events()) {
		m := t.Machine(e.Machine)
		if m == nil || p.lane(m.Node()) < 0 {
			continue
		}
		if broken := t.BrokenAt(i); len(broken) > 0 {
			return narrate.Headline{Text: narrate.Violation(broken[0])}
		}
		r := p.rank(&e, m)
		if r > 0 && r >= rank {
			best, rank = m, r
		}
		switch r {
		case rankCrash:
			elected = nil
		case rankElection:
			elected = m
		}
	}
	if best == nil && len(p.Notes)+len(p.Messages)+len(p.Work)+len(p.Commands) == 0 {
		return narrate.Headline{Text: "Nothing happened between the nodes."}
	}
	if best == nil {
		return sequence.Headline(p.v)
	}
	h := narrate.HeadlineOf(p.v, best)
	switch flapping := new(health.IncidentTracker).Leadership(p.v, 0).Last(health.Flapping); {
	case flapping.Count > 0 && flapping.To >= p.From: // the single event would hide that it repeats
		h.More = narrate.Sentence(p.v, health.TextOf(p.v, flapping))
	case rank == rankCrash && elected != nil:
		h.More = narrate.HeadlineOf(p.v, elected).Text
	case rank == rankTruncation && p.removesOlder(best):
		h.Text = narrate.Removal(p.v.Of(best))
	}
	return h
}

// removesOlder reports whether a removal of entries concerns a write that began before the picture.
func (p *messagesPicture) removesOlder(truncate *replay.Machine) bool {
	for _, entry := range p.v.RemovedEntries(p.v.Of(truncate).Machine) {
		if w := p.v.Writer(entry.Machine); w.Known() && w.Born() < p.From {
			return true
		}
	}
	return false
}

// rank says how important an event is for the title. 0 means not at all, such as the end of a write that began before
// the picture.
func (p *messagesPicture) rank(e *sm.Event, m *replay.Machine) int {
	kind, state := m.Kind().Ordinary(), m.Kind().OrdinaryState(e.State)
	switch {
	case kind == catalog.Election && e.Type == sm.Born:
		return rankCampaign
	case e.Type != sm.Moved && e.Type != sm.Failed, p.v.Of(m).IsCounted(state):
		return 0
	case kind == catalog.Node && state == catalog.Crashed:
		return rankCrash
	case m.Born() < p.From:
		return 0
	case kind == catalog.Truncate && state == catalog.Done:
		return rankTruncation
	case catalog.IsCall(kind) && state == catalog.Failed && p.v.Outcome(m).Fate != replay.FateNeverStored:
		return rankError
	case kind == catalog.Install && state == catalog.Done:
		return rankSnapshot
	case kind == catalog.Election && state == catalog.Won:
		return rankElection
	case catalog.IsCall(kind) && m.Kind().Is(e.State, sm.Final):
		return rankWrite
	}
	return 0
}
