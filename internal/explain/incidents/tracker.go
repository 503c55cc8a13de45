package incidents

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/leaders"
	"raftscope/replay"
	"raftscope/sm"
)

// Tracker finds the incidents of a run. It reads a growing run only once, and answers for any moment of it.
// The zero value is ready. It is not safe for concurrent use.
type Tracker struct {
	t *replay.Timeline

	noted   int // the event at which leaders and turns continue
	leaders leaders.History
	turns   []turn

	writes      writes
	checkpoints []writes // to go back in time

	// These are derived when a question first needs them.
	samples   map[sm.Time]sample
	stepDowns map[sm.Time]facts.StepDown
	waits     map[*replay.Machine]latency.Blame
}

// Of returns the incidents up to a view.
func Of(v replay.View) List { return new(Tracker).At(v) }

// At returns the incidents up to a view.
func (k *Tracker) At(v replay.View) List {
	all := k.Since(v, 0, v.Overdue())
	if from, to := k.leaders.Overlap(v); to-from >= Noticeable && !k.t.Traced() { // a trace may have two tests, or lack a line
		all = append(all, Incident{Kind: TwoLeaders, Span: latency.Span{From: from, To: to}, Open: to == v.Now()})
	}
	return all
}

// Since is At for a live view. It leaves out what was over before a time, and TwoLeaders.
// A follower lags if it still lacks a committed entry lagMin after the leader stored it.
func (k *Tracker) Since(v replay.View, from, lagMin sm.Time) List {
	all := k.Leadership(v, from)
	if facts.RecordsOf(k.t).Raft {
		k.readWrites(v)
		all = slices.Concat(all, k.stalls(v, from, all), k.writes.retries(v), lags(v, k.sampled(v, from), lagMin))
	}
	for _, d := range k.Downtimes(v) {
		all = append(all, Incident{Kind: Down, Span: d.Span, Open: !d.Back, Node: d.Node, Details: Details{Downtime: d}})
	}
	return slices.DeleteFunc(all, func(x Incident) bool { return x.To < from })
}

// read reads the notable events of a view.
func (k *Tracker) read(v replay.View) {
	t := v.Timeline()
	if k.t != t {
		*k = Tracker{t: t, checkpoints: make([]writes, 1),
			samples: map[sm.Time]sample{}, stepDowns: map[sm.Time]facts.StepDown{}, waits: map[*replay.Machine]latency.Blame{}}
	}
	for i := t.NextNotable(k.noted-1, 1); i >= 0 && i < v.Events(); i = t.NextNotable(i, 1) {
		k.leaders.Note(t, i)
		k.noteTurn(i)
	}
	k.noted = max(k.noted, v.Events())
}

// viewAt returns an earlier moment of a view.
func viewAt(v replay.View, at sm.Time) replay.View {
	t := v.Timeline()
	return t.At(min(t.AtTime(at).Events(), v.Events())).Later(at)
}
