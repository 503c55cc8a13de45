package cluster

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftscope/replay/window"
	"raftscope/sm"
)

func TestOutlineSpansPages(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	random := rand.New(rand.NewPCG(1, 0))

	var o instantIndex
	var all []window.InstantBorder
	for b := (window.InstantBorder{}); len(o.pages) < 3 || len(o.pages[2].data) == 0; {
		b = window.InstantBorder{Events: b.Events + 1 + random.IntN(999), At: b.At + sm.Time(random.Int64N(1e12)), Unsure: random.IntN(2) == 0}
		o.add(b)
		all = append(all, b)
	}

	for _, n := range []int{0, len(all) * 3 / 4, len(all) - 1} {
		if got := slices.Collect(o.from(all[n].Events)); !slices.Equal(got, all[n:]) || o.size == 0 {
			t.Errorf("from border %d of %d: got %d other ones, with %d bytes on disk", n, len(all), len(got), o.size)
		}
	}
}
