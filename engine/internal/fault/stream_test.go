package fault_test

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/internal/fault"
)

// draw waits n times and returns how long that took.
func draw(s *fault.RandomStream, r fault.DurationRange, n int) []time.Duration {
	all := make([]time.Duration, n)
	for i := range all {
		all[i] = s.Draw(r)
		time.Sleep(all[i])
	}
	return all
}

// drawn returns what a new stream draws.
func drawn(t *testing.T, seed uint64, name string, r fault.DurationRange, n int) (all []time.Duration) {
	synctest.Test(t, func(*testing.T) { all = draw(fault.NewStream(seed, name), r, n) })
	return all
}

var wide = fault.DurationRange{Lo: time.Millisecond, Hi: 3 * time.Millisecond}

func TestStreamIsItsOwn(t *testing.T) {
	want := drawn(t, 7, "disk n1", wide, 100)
	for _, c := range []struct {
		seed uint64
		name string
		same bool
	}{{7, "disk n1", true}, {8, "disk n1", false}, {7, "disk n2", false}, {7, "net n1>n2", false}, {7, "", false}} {
		got := drawn(t, c.seed, c.name, wide, 100)
		if slices.Equal(got, want) != c.same {
			t.Errorf("stream %q of seed %d draws the same: %v, want %v", c.name, c.seed, !c.same, c.same)
		}
		common := 0
		for i := range got {
			if got[i] == want[i] {
				common++
			}
		}
		if !c.same && common > 3 {
			t.Errorf("stream %q of seed %d has %d draws in common", c.name, c.seed, common)
		}
	}
}

// Recordings and golden files contain seeds, so the draws of a seed must never change.
func TestStreamIsFixed(t *testing.T) {
	got := fmt.Sprint(drawn(t, 7, "disk n1", wide, 3))
	if want := "[2.427721ms 1.18836ms 1.270584ms]"; got != want {
		t.Errorf("seed 7 draws %s, want %s", got, want)
	}
}

func TestDrawWithinRange(t *testing.T) {
	for _, r := range []fault.DurationRange{{Lo: 0, Hi: 3}, {Lo: 5, Hi: 5}, {Lo: 0, Hi: 0}, {Lo: 900, Hi: 1}, wide} {
		all := drawn(t, 1, "x", r, 2000)
		lo, hi := slices.Min(all), slices.Max(all)
		if lo < r.Lo || hi > max(r.Hi, r.Lo) {
			t.Errorf("%v: draws from %v to %v", r, lo, hi)
		}
		if r == wide && hi-lo < (r.Hi-r.Lo)*9/10 {
			t.Errorf("%v: draws only from %v to %v", r, lo, hi)
		}
	}
}

func TestExponential(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := fault.NewStream(1, "x")
		const n, mean = 20_000, 5 * time.Millisecond
		var sum time.Duration
		short := 0
		for range n {
			d := s.Exponential(mean)
			time.Sleep(d)
			sum += d
			if d < mean {
				short++
			}
			if d < 0 || d > 50*mean {
				t.Fatalf("waits %v", d)
			}
		}
		if got := sum / n; got < mean*97/100 || got > mean*103/100 {
			t.Errorf("waits %v on average, want %v", got, mean)
		}
		if share := float64(short) / n; share < 0.61 || share > 0.65 { // 1 - 1/e
			t.Errorf("%.3f of the waits are shorter than their mean, want 0.632", share)
		}
	})
}
