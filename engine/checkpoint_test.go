package engine

import (
	"slices"
	"testing"
	"time"
)

// After a long run, checkpoints are dense near its end, and no part of it is far from one.
func TestThinning(t *testing.T) {
	const taken = 200
	var all []*checkpoint
	var last *checkpoint
	for now := range taken {
		if len(all) == checkpointsMax {
			leastUseful(all, now).dropped = true
			all = slices.DeleteFunc(all, func(c *checkpoint) bool { return c.dropped })
		}
		last = &checkpoint{work: time.Duration(now + 1), used: now + 1, before: last}
		all = append(all, last)
	}
	var gaps []time.Duration
	var before time.Duration
	for _, c := range all {
		gaps, before = append(gaps, c.work-before), c.work
	}
	if recent := gaps[len(gaps)-3:]; slices.Max(gaps) > 3*taken/checkpointsMax || slices.Max(recent) > taken/checkpointsMax/2 {
		t.Errorf("the gaps are %v", gaps)
	}
	t.Log(gaps)
}

func TestBudget(t *testing.T) {
	const mib = 1 << 20
	for name, c := range map[string]struct{ size, held, room, want int64 }{
		"small":                    {20, 100, 8000, 384},
		"small, without room":      {20, 100, 0, 384},
		"large":                    {900, 0, 8000, 2700},
		"large, with room for one": {900, 0, 2000, 1000},
		"it replaces that one":     {900, 900, 1100, 1000},
		"large, without room":      {900, 0, 500, 384},
	} {
		cs := &Checkpoints{room: func() int64 { return c.room * mib }, all: []*checkpoint{{bytes: c.held * mib}}}
		if got := cs.budget(c.size*mib) / mib; got != c.want {
			t.Errorf("%s: got %d MiB, want %d", name, got, c.want)
		}
	}
}

func TestCheckpointForUndoStays(t *testing.T) {
	first := &checkpoint{work: 1000, used: 1, beforeAction: true}
	action := &checkpoint{work: 1001, used: 2, before: first, beforeAction: true}
	later := &checkpoint{work: 1100, used: 3, before: action}
	if got := leastUseful([]*checkpoint{first, action, later}, 3); got != later {
		t.Errorf("the checkpoint at %d goes first, want that at %d", got.work, later.work)
	}
}

func TestLongRepetitionSkipsCheckpointsThatWouldBeThinned(t *testing.T) {
	for _, c := range []struct {
		name           string
		last, now, end int
		want           bool
	}{
		{"soon after the last one, far from the end", 1e6, 1.1e6, 3e6, true},
		{"long after the last one", 1e6, 1.4e6, 3e6, false},
		{"the same gap near the end", 2.7e6, 2.8e6, 3e6, false},
		{"at the end", 3e6, 3e6, 3e6, false},
		{"in a short run", 100, 200, 20_000, false},
	} {
		if got := wouldBeThinned(c.last, c.now, c.end); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
