package experiments

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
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
	incidents health.Incidents
	claims    []claim
	runs      map[string]outcome // by scenario
}

// outcome is what an experiment keeps of a run. Its times count from the client's start.
type outcome struct {
	writes    []clientWrite
	elections []latency.TimeSpan // the times without a leader
	captures  []sm.Time          // when leaders began to take a snapshot
}

func (c cluster) outcome(v replay.View) outcome {
	o, start := outcome{writes: c.clientWrites(v)}, v.Now()-sm.Time(c.length)
	for _, change := range new(health.IncidentTracker).LeaderChanges(v) {
		o.elections = append(o.elections, latency.TimeSpan{From: change.To - change.Gap() - start, To: change.To - start})
	}
	for _, m := range v.ByKind(catalog.Snapshot) {
		if facts.ViewAt(v, m.Born()).NewestLeader() == m.Node() {
			o.captures = append(o.captures, m.Born()-start)
		}
	}
	return o
}

// leaderless returns for how much of a span no node leads.
func (o outcome) leaderless(s latency.TimeSpan) (sum sm.Time) {
	for _, gap := range o.elections {
		sum += max(0, gap.Overlap(s))
	}
	return sum
}

func (o outcome) meetsElection(w clientWrite) bool {
	return o.leaderless(latency.TimeSpan{From: w.born, To: w.served}) > 0
}

func newTrial(t *testing.T, c cluster) *trial {
	v := c.run(t)
	e := &trial{cluster: c, t: t, actual: v, start: v.Now() - sm.Time(c.length)}
	e.runs = map[string]outcome{c.scenario(): c.outcome(v)}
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

func (e *trial) outcomeOf(c cluster) outcome {
	if _, known := e.runs[c.scenario()]; !known {
		e.runs[c.scenario()] = c.outcome(c.run(e.t))
	}
	return e.runs[c.scenario()]
}

func (e *trial) writesWithout(gone ...factor) []clientWrite {
	return e.outcomeOf(e.without(gone...)).writes
}

// wait is waitIn for the run without some factors.
func (e *trial) wait(x claim, gone ...factor) sm.Time { return e.waitIn(e.without(gone...), x) }

// waitIn returns how long the writes of a claim wait on average in another run. There, the write that begins at the nearest
// time stands in for each. A quick error is no relief, unless the claim is about the time until an error.
//
// Removing anything shifts raft's random timers. So a longer election does not count, and a write that met none gets a twin that met none.
func (e *trial) waitIn(c cluster, x claim) sm.Time {
	var sum sm.Time
	actual, other := e.outcomeOf(e.cluster), e.outcomeOf(c)
	led := slices.DeleteFunc(slices.Clone(other.writes), other.meetsElection)
	for _, w := range x.writes {
		twins := led
		if actual.meetsElection(w) {
			twins = other.writes
		}
		distance := func(twin clientWrite) time.Duration { return time.Duration(twin.born - w.born).Abs() }
		twin := slices.MinFunc(twins, func(a, b clientWrite) int { return cmp.Compare(distance(a), distance(b)) })
		end := twin.served
		if x.countsErrors && !w.ok {
			end = twin.answered
		}
		waited := latency.TimeSpan{From: max(twin.born, x.since), To: min(end, x.until)}
		byChance := max(0, other.leaderless(waited)-actual.leaderless(waited))
		sum += max(0, waited.To-waited.From-byChance)
	}
	return sum / sm.Time(max(1, len(x.writes)))
}

func (e *trial) describe(x claim) string {
	blamed := e.blamedBy(x)
	return fmt.Sprintf("%s from %s: %s is blamed for %d %% of %s. Without %v, the wait is %s", x.about, time.Duration(x.span().From),
		latency.Culprits{Causes: x.causes}.Name(), x.percent, time.Duration(e.wait(x)), blamed, time.Duration(e.wait(x, blamed...)))
}
