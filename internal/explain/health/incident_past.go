package health

import (
	"maps"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/window"
	"raftscope/sm"
)

// past has the facts that only the earlier parts of a run could derive. It is zero for a single timeline.
type past struct {
	until   sm.Time // the newest part answers from this time on
	closing bool    // that part is about to go, so its facts are kept

	standings  memo[leadership, standing]
	roundTrips memo[leadership, sm.Time]
	voteWrites memo[leadership, sm.Time]
}

// overlap is for how long before its end a part's facts are derived again in the next one, which also has what followed.
const overlap sm.Time = 100e6

// memo has facts of the past.
type memo[K comparable, V any] map[K]V

// at returns a fact about a time.
func (m *memo[K, V]) at(p *past, at sm.Time, key K, derive func() V) V {
	value, known := (*m)[key]
	if known && at < p.until {
		return value
	}
	if value = derive(); p.closing {
		if *m == nil {
			*m = memo[K, V]{}
		}
		(*m)[key] = value
	}
	return value
}

// Clone returns a copy that continues on its own. Call it between two parts.
func (k *Tracker) Clone() Tracker {
	c := *k
	c.leaders, c.turns = slices.Clone(k.leaders), slices.Clone(k.turns)
	c.stepDowns = maps.Clone(k.stepDowns)
	p := &c.past
	p.standings, p.roundTrips = maps.Clone(p.standings), maps.Clone(p.roundTrips)
	p.voteWrites = maps.Clone(p.voteWrites)
	return c
}

// Add reads the next part of a run. After the last one, ask about its view: the answers cover all parts.
func (k *Tracker) Add(p window.Part) {
	if k.stepDowns == nil {
		k.begin(p.Timeline(), p.From)
	} else {
		k.t = p.Timeline()
	}
	if p.Last {
		return
	}
	k.past.closing = true
	k.Leadership(p.View, 0)
	k.t, k.past.closing, k.past.until = nil, false, p.Now()-overlap
	maps.DeleteFunc(k.stepDowns, func(at sm.Time, _ facts.StepDown) bool { return at >= k.past.until })
}
