package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"raftscope/engine"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// NoSeedError says that a scenario fails with all seeds that were tried.
type NoSeedError struct {
	Last  uint64 // the seeds were the scenario's own, and 1 to Last
	Best  uint64 // the first one that got furthest
	Alike int    // how many others got as far
	Why   string // Best failed
}

// Error returns one line.
func (e *NoSeedError) Error() string {
	best := fmt.Sprintf("Seed %d gets furthest", e.Best)
	if e.Alike > 0 {
		best += fmt.Sprintf(", like %d more", e.Alike)
	}
	return fmt.Sprintf("no seed up to %d works. %s: %s", e.Last, best, e.Why)
}

// Reseed returns the first seed with which a scenario passes. It tries the scenario's own, and then 1 to last. If there is
// none, the error is a *NoSeedError. It calls failed after each seed that fails.
func Reseed(ctx context.Context, f *grammar.File, last uint64, failed func()) (uint64, error) {
	if f.Cluster.Wall {
		return 0, errors.New("a seed does not decide what happens on the wall clock, expected a scenario in virtual time")
	}
	opt := Options{failFast: true}
	none, furthest := &NoSeedError{Last: last}, grammar.Pos{}
	for t := range seedTrials(ctx, f, runTrial(ctx, *f, f.Cluster, opt), last, opt) {
		if t.err != nil || t.OK() && t.Undecided() == nil {
			return t.cluster.Seed, t.err
		}
		reached, why := grammar.Pos{Line: math.MaxInt}, "all expectations hold, but it has a violation: "+t.Failure()
		if stopped := t.Stopped; stopped != nil {
			reached, why = stopped.Pos, stopped.Error()
		} else if t.OK() {
			why = t.Undecided().Error()
		}
		switch order := comparePos(reached, furthest); {
		case order > 0:
			furthest, none.Best, none.Alike, none.Why = reached, t.cluster.Seed, 0, why
		case order == 0:
			none.Alike++
		}
		failed()
	}
	return 0, none
}

func comparePos(a, b grammar.Pos) int {
	return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column))
}

// WrongLeader says that a scenario fails because of who won the first election.
type WrongLeader struct {
	Won    string
	At     grammar.Pos // of the first failure
	Better []string    // with each of these as the first leader, the scenario gets past it
}

// blameEventsMax is how far into a run BlameLeader looks. Nobody has asked for that work, so it must be quick.
const blameEventsMax = 50_000

// BlameLeader finds out whether the first election is the cause of a run's failure. It runs the
// scenario up to that failure with each voter as the first leader. The answer is yes if it fails again with the node
// that has won, and passes with another one. If it passes with the same winner, the cause is only timing.
func BlameLeader(ctx context.Context, f *grammar.File, v Verdict) (w WrongLeader, ok bool) {
	w.At, ok = firstFailure(v)
	slow := cmp.Or(v.missedAfter, v.Events) > blameEventsMax || len(grammar.FilesRead(f.Commands())) > 0
	if !ok || slow || f.Cluster.Leader != "" || f.Cluster.Wall {
		return w, false
	}
	voters := f.Cluster.Electable()
	if w.Won = firstLeader(v.Kept.View()); len(voters) < 2 || !slices.Contains(voters, w.Won) {
		return w, false
	}
	var clusters []grammar.Cluster
	for _, node := range slices.Concat([]string{w.Won}, slices.DeleteFunc(voters, func(n string) bool { return n == w.Won })) {
		c := f.Cluster
		c.Leader = node
		clusters = append(clusters, c)
	}
	for t := range runTrials(ctx, upTo(f, w.At), clusters, Options{failFast: true}) {
		stopped := t.Stopped
		switch {
		case t.err != nil, t.cluster.Leader == w.Won && (stopped == nil || stopped.Pos != w.At):
			return w, false
		case stopped == nil:
			w.Better = append(w.Better, t.cluster.Leader)
		}
	}
	return w, len(w.Better) > 0
}

// firstFailure returns the position of the first expectation or command that failed.
func firstFailure(v Verdict) (at grammar.Pos, ok bool) {
	switch {
	case len(v.Missed) > 0:
		return v.Missed[0], true
	case v.Stopped != nil && errors.As(v.Stopped, new(*engine.CommandError)):
		return v.Stopped.Pos, true
	}
	return at, false
}

// firstLeader returns the winner of the first election, or "".
func firstLeader(v replay.View) string {
	for _, m := range v.ByKind(catalog.Election) {
		if v.Of(m).StateName() == catalog.Won {
			return m.Node()
		}
	}
	return ""
}

// upTo returns a scenario without the commands after a position.
func upTo(f *grammar.File, last grammar.Pos) *grammar.File {
	commands := slices.DeleteFunc(f.Commands(), func(c grammar.Command) bool { return comparePos(c.Position(), last) > 0 })
	return &grammar.File{Name: f.Name, Cluster: f.Cluster, Lines: []grammar.Line{{Commands: commands}}}
}
