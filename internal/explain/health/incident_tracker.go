package health

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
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
