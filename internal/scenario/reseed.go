package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"

	"raftscope/replay/grammar"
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
