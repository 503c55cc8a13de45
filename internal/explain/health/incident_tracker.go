package health

import (
	"maps"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/replay/window/overview"
	"raftscope/sm"
)

// IncidentTracker finds who led a run, and who was down. It reads a growing run only once, and answers for any moment of it. In a long run, it only
// covers the timeline that it is asked about, unless Add has given it the earlier parts.
// The zero value is ready. It is not safe for concurrent use.
type IncidentTracker struct {
	t     *replay.Timeline
	start sm.Time // what was over before this is left out
	past  earlierFacts

	noted   int // the event at which leaders and turns continue
	leaders overview.Leaders
	turns   []downtimeEvent

	stepDowns map[sm.Time]facts.StepDown // derived when a question first needs them; nil before the first one
}

// At returns the changes of the leader and the downtimes up to a view.
func (k *IncidentTracker) At(v replay.View) Incidents {
	all := k.Leadership(v, 0)
	for _, d := range k.Downtimes(v) {
		all = append(all, Incident{Kind: Down, TimeSpan: d.TimeSpan, Open: !d.Back, Node: d.Node, Downtime: d})
	}
	if from, to := k.leaders.Overlap(v); to-from >= Noticeable && to >= k.start && !k.t.Records().InferredState { // a trace may have two tests, or lack a line
		all = append(all, Incident{Kind: TwoLeaders, From: from, To: to, Open: to == v.Now()})
	}
	return all
}

// begin forgets everything, and begins at a position of a timeline. The events before it only say who leads and who is down.
func (k *IncidentTracker) begin(t *replay.Timeline, from int) {
	*k = IncidentTracker{t: t, past: earlierFacts{cutOff: map[leadershipKey]bool{}}, stepDowns: map[sm.Time]facts.StepDown{}}
	if from > 0 {
		k.start = t.At(from).Now()
	}
}

// read reads the notable events of a view.
func (k *IncidentTracker) read(v replay.View) {
	t := v.Timeline()
	if k.t != t {
		k.begin(t, t.FirstEvent())
	}
	for i := t.NextNotable(k.noted-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		k.leaders.Note(t, i)
		k.noteTurn(i)
	}
	k.noted = max(k.noted, v.Events())
}

// viewAt returns an earlier moment of a view.
func viewAt(v replay.View, at sm.Time) replay.View {
	return facts.ViewAt(v, at).Later(at)
}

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
