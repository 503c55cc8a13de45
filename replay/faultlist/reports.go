package faultlist

import (
	"cmp"
	"math"
	"sort"
	"sync"

	"raftscope/replay/grammar"
	"raftscope/sm"
)

// Reports has what the cluster of a run has said about its rules. Some matches have no event, so it can know more than a [List]:
//
//	command              the events show   the cluster says   unseen
//	drop ... answers     0                 0                  0
//	crash n1             0                 0                  0
//	advance 200ms        0                 1                  1
//
// The number of unseen matches only grows. So it is 0 up to the crash, and 0 or 1 during the advance.
//
// Any goroutine may use it. The zero value is empty.
type Reports struct {
	mu    sync.RWMutex
	rules map[int]ruleReports // by number
}

// ruleReports has the reports about one rule, the oldest first.
type ruleReports struct {
	unseen []steadyCount // from exact reports
	fired  []steadyCount // from the others, which only give a lower bound
}

// steadyCount is a count that has not changed from one report to another.
type steadyCount struct {
	count       uint64
	first, last runMoment
}

// runMoment is a place in a run. Time can pass without an event.
type runMoment struct {
	events int
	at     sm.Time
}

func (m runMoment) isBefore(other runMoment) bool {
	return cmp.Or(cmp.Compare(m.events, other.events), cmp.Compare(m.at, other.at)) < 0
}

// Add takes the rules of a cluster that is paused at a time, after the events of a list.
func (r *Reports) Add(l List, at sm.Time, rules []grammar.RuleState) {
	r.take(l, rules, func(of *ruleReports, fired, seen uint64) {
		of.unseen = extended(of.unseen, fired-min(fired, seen), runMoment{l.events, at})
	})
}

// AddOutdated is Add for a report after which the cluster may have run on.
func (r *Reports) AddOutdated(l List, at sm.Time, rules []grammar.RuleState) {
	r.take(l, rules, func(of *ruleReports, fired, seen uint64) {
		if fired > seen {
			of.fired = extended(of.fired, fired, runMoment{l.events, at})
		}
	})
}

func (r *Reports) take(l List, rules []grammar.RuleState, add func(of *ruleReports, fired, seen uint64)) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.rules == nil {
		r.rules = map[int]ruleReports{}
	}
	for _, state := range rules {
		if rule := l.Rule(state.N); rule != nil {
			of := r.rules[state.N]
			add(&of, state.Fired, l.Hits(rule))
			r.rules[state.N] = of
		}
	}
}

// extended returns some plateaus with one more report. It ignores a report that is older than the last one.
func extended(all []steadyCount, count uint64, now runMoment) []steadyCount {
	if n := len(all); n > 0 {
		switch last := &all[n-1]; {
		case now.isBefore(last.last):
			return all
		case count == last.count:
			last.last = now
			return all
		}
	}
	return append(all, steadyCount{count, now, now})
}

// Unseen is how often a rule has matched without an event.
type Unseen struct {
	Least, Most uint64  // Most can be Unbounded
	By          sm.Time // the first Least matches had happened by then
}

// Unbounded is the Most of a count without a known limit.
const Unbounded = math.MaxUint64

// Unseen returns what the reports say about a rule at a time, after the events of a list.
func (r *Reports) Unseen(l List, at sm.Time, rule *Fault) Unseen {
	now := l.lastChance(rule, at)
	seen := l.Hits(rule)

	r.mu.RLock()
	defer r.mu.RUnlock()

	of := r.rules[rule.Rule]
	u := Unseen{Most: Unbounded}
	if p := newestBy(of.unseen, now); p.count > 0 {
		u.Least, u.By = p.count, p.first.at
	}
	if p := newestBy(of.fired, now); p.count > seen+u.Least {
		u.Least, u.By = p.count-seen, p.first.at
	}

	next := sort.Search(len(of.unseen), func(i int) bool { return !of.unseen[i].last.isBefore(now) })
	if next < len(of.unseen) {
		u.Most = of.unseen[next].count
	}
	return u
}

// newestBy returns the last plateau that has begun by a moment, or the zero value.
func newestBy(all []steadyCount, now runMoment) steadyCount {
	n := sort.Search(len(all), func(i int) bool { return now.isBefore(all[i].first) })
	if n == 0 {
		return steadyCount{}
	}
	return all[n-1]
}

// lastChance returns the list's own moment, or the one before a rule was cleared. The cluster forgets such a rule.
func (l List) lastChance(rule *Fault, at sm.Time) runMoment {
	l.h.mu.RLock()
	defer l.h.mu.RUnlock()

	if len(rule.ends) > 0 && rule.ends[0].event < l.events {
		return runMoment{rule.ends[0].event, rule.ends[0].at}
	}
	return runMoment{l.events, at}
}
