package health

import (
	"maps"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// earlierFacts has the facts that only the earlier parts of a run could derive.
type earlierFacts struct {
	until  sm.Time // the newest part answers from this time on
	cutOff map[leadershipKey]bool
}

// overlap is for how long before its end a part's facts are derived again in the next one, which also has what followed.
const overlap sm.Time = 100e6

// wasCutOff reports whether the old leader of a change was cut off when it lost its role.
func (p *earlierFacts) wasCutOff(v replay.View, c *LeaderChange) bool {
	old := leadershipKey{c.Old, c.began}
	if _, known := p.cutOff[old]; !known || c.span().From >= p.until {
		p.cutOff[old] = viewAt(v, c.span().From).CutOff(c.Old)
	}
	return p.cutOff[old]
}

// Clone returns a copy that continues on its own. Call it between two parts.
func (k *IncidentTracker) Clone() IncidentTracker {
	c := *k
	c.leaders, c.turns = slices.Clone(k.leaders), slices.Clone(k.turns)
	c.stepDowns = maps.Clone(k.stepDowns)
	c.past.cutOff = maps.Clone(k.past.cutOff)
	return c
}

// Add reads the next part of a run. After the last one, ask about its view: the answers cover all parts.
func (k *IncidentTracker) Add(p window.Part) {
	if k.stepDowns == nil {
		k.begin(p.Timeline(), p.From)
	} else {
		k.t = p.Timeline()
	}
	if p.Last {
		return
	}
	k.Leadership(p.View, 0)
	k.t = nil
	k.past.until = p.Now() - overlap
	maps.DeleteFunc(k.stepDowns, func(at sm.Time, _ facts.StepDown) bool { return at >= k.past.until })
}
