package health

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/keyframe"
	"raftscope/internal/window/overview"
	"raftscope/replay"
	"raftscope/sm"
)

// Tracker finds the incidents of a run. It reads a growing run only once, and answers for any moment of it. In a long run, it only
// covers the timeline that it is asked about, unless Add has given it the earlier parts.
// The zero value is ready. It is not safe for concurrent use.
type Tracker struct {
	t     *replay.Timeline
	start sm.Time // what was over before this is left out
	past  past

	noted   int // the event at which leaders and turns continue
	leaders overview.Leaders
	turns   []turn

	writes      writes
	checkpoints []writes // to go back in time

	// These are derived when a question first needs them.
	samples   map[sm.Time]sample
	peaks     map[interval]uint64
	stepDowns map[sm.Time]facts.StepDown
	waits     map[sm.ID]latency.Blame
}

// At returns the incidents up to a view.
func (k *Tracker) At(v replay.View) Incidents {
	all := k.Since(v, 0, v.Overdue())
	if from, to := k.leaders.Overlap(v); to-from >= Noticeable && to >= k.start && !k.t.Traced() { // a trace may have two tests, or lack a line
		all = append(all, Incident{Kind: TwoLeaders, Span: latency.Span{From: from, To: to}, Open: to == v.Now()})
	}
	return all
}

// Since is At for a live view. It leaves out what was over before a time, and TwoLeaders.
// A follower lags if it still lacks an entry lagMin after the leader committed it.
func (k *Tracker) Since(v replay.View, from, lagMin sm.Time) Incidents {
	all := k.Leadership(v, from)
	from = max(from, k.start)
	if facts.RecordsOf(k.t).Raft {
		k.readWrites(v)
		all = slices.Concat(all, k.stalls(v, from, all), k.writes.retries(v), k.lags(v, from, lagMin))
	}
	for _, d := range k.Downtimes(v) {
		all = append(all, Incident{Kind: Down, Span: d.Span, Open: !d.Back, Node: d.Node, Details: Details{Downtime: d}})
	}
	return slices.DeleteFunc(all, func(x Incident) bool { return x.To < from })
}

// begin forgets everything, and begins at a position of a timeline. The events before it only say who leads and who is down.
func (k *Tracker) begin(t *replay.Timeline, from int) {
	*k = Tracker{stepDowns: map[sm.Time]facts.StepDown{}, waits: map[sm.ID]latency.Blame{}}
	if from > 0 {
		k.start = t.At(from).Now()
	}
	k.writes.next, k.writes.settled = from, k.start
	k.turnTo(t)
}

// turnTo continues with the next timeline of the same run.
func (k *Tracker) turnTo(t *replay.Timeline) {
	k.writes.count, k.peaks = 0, map[interval]uint64{}
	k.t, k.checkpoints, k.samples = t, []writes{k.writes}, map[sm.Time]sample{}
}

// read reads the notable events of a view.
func (k *Tracker) read(v replay.View) {
	t := v.Timeline()
	if k.t != t {
		k.begin(t, keyframe.First(t))
	}
	for i := t.NextNotable(k.noted-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		k.leaders.Note(t, i)
		k.noteTurn(i)
	}
	k.noted = max(k.noted, v.Events())
}

// viewAt returns an earlier moment of a view.
func viewAt(v replay.View, at sm.Time) replay.View {
	return facts.At(v, at).Later(at)
}
