package experiments

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

const forever = facts.Forever

// trial is a cluster's run with the claims about it, and its runs without some factors.
type trial struct {
	cluster
	t         *testing.T
	actual    replay.View
	start     sm.Time // of the client
	incidents incidents.List
	phases    latency.Phases
	claims    []claim
	runs      map[string][]clientWrite  // by scenario
	elections map[string][]latency.Span // the times without a leader, by scenario
}

func newTrial(t *testing.T, c cluster) *trial {
	v := c.run(t)
	e := &trial{cluster: c, t: t, actual: v, start: v.Now() - sm.Time(c.length)}
	e.runs = map[string][]clientWrite{c.scenario(): c.clientWrites(v)}
	e.elections = map[string][]latency.Span{c.scenario(): c.leaderless(v)}
	e.claims = e.readClaims()
	return e
}

// suspects returns the factors that can delay a write.
func (e *trial) suspects() []factor {
	return slices.DeleteFunc(slices.Clone(e.factors), func(f factor) bool { return !f.isLimit() && f.node == e.nonvoter })
}

// clientWrite is a write with its retries. Its times count from the client's start, because limits move the first election.
type clientWrite struct {
	first          sm.ID
	born, answered sm.Time // without an answer, it waits until the end of the run
	served         sm.Time // when it succeeded, or else the next write that did
	ok             bool
}

func (c cluster) clientWrites(v replay.View) (all []clientWrite) {
	served := sm.Time(c.length)
	start := v.Now() - served
	for _, m := range slices.Backward(v.ByKind(catalog.Exec)) {
		if m.Born() < start || v.RetryOf(m).Known() {
			continue
		}
		call := facts.CallOf(v, m)
		w := clientWrite{first: m.ID(), born: m.Born() - start, ok: call.Told == catalog.ToldOK}
		w.answered = w.born + call.Took
		if w.ok {
			served = w.answered
		}
		w.served = max(served, w.answered)
		all = append(all, w)
	}
	slices.Reverse(all)
	return all
}

func (e *trial) writesWithout(gone ...factor) []clientWrite {
	c := e.without(gone...)
	if e.runs[c.scenario()] == nil {
		v := c.run(e.t)
		e.runs[c.scenario()], e.elections[c.scenario()] = c.clientWrites(v), c.leaderless(v)
	}
	return e.runs[c.scenario()]
}

// wait returns how long the writes of a claim wait on average, in the run without some factors. There, the write that begins
// at the nearest time stands in for each. A quick error is no relief, unless the claim is about the time until an error.
func (e *trial) wait(x claim, gone ...factor) sm.Time {
	var sum sm.Time
	writes := e.writesWithout(gone...)
	for _, w := range x.writes {
		distance := func(other clientWrite) time.Duration { return time.Duration(other.born - w.born).Abs() }
		twin := slices.MinFunc(writes, func(a, b clientWrite) int { return cmp.Compare(distance(a), distance(b)) })
		end := twin.served
		if x.countsErrors && !w.ok {
			end = twin.answered
		}
		waited := latency.Span{From: max(twin.born, x.since), To: min(end, x.until)}
		sum += max(0, waited.To-waited.From-e.longerElections(waited, gone))
	}
	return sum / sm.Time(max(1, len(x.writes)))
}

func (c cluster) leaderless(v replay.View) (all []latency.Span) {
	start := v.Now() - sm.Time(c.length)
	for _, change := range new(incidents.Tracker).LeaderChanges(v) {
		all = append(all, latency.Span{From: change.To - change.Gap() - start, To: change.To - start})
	}
	return all
}

// longerElections returns for how much longer a span has no leader without some factors. That is chance: removing anything
// shifts raft's random timers.
func (e *trial) longerElections(s latency.Span, gone []factor) (longer sm.Time) {
	for _, gap := range e.elections[e.without(gone...).scenario()] {
		longer += max(0, gap.Overlap(s))
	}
	for _, gap := range e.elections[e.scenario()] {
		longer -= max(0, gap.Overlap(s))
	}
	return max(0, longer)
}

func (e *trial) describe(x claim) string {
	blamed := e.blamedBy(x)
	return fmt.Sprintf("%s from %s: %s is blamed for %s. Without %v, the wait is %s", x.about, time.Duration(x.writes[0].born),
		x.blame.Name(), time.Duration(e.wait(x)), blamed, time.Duration(e.wait(x, blamed...)))
}
