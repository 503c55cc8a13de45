//go:build slow

package latency

import (
	"testing"

	"raftscope/sm"
)

func TestPercentilesStayWithinTheirRoughness(t *testing.T) {
	const step = 77
	for _, n := range []int{1, exactMax, exactMax + 1, 3 * exactMax} {
		var d durations
		for i := range n {
			d.add(sm.Time(n-i) * step)
		}
		if d.isRough() != (n > exactMax) {
			t.Errorf("%d durations are rough: %t", n, d.isRough())
		}

		spread := d.spread()
		for percent, got := range map[int]sm.Time{50: spread.Median, 99: spread.P99} {
			exact := sm.Time(n*percent/100+1) * step
			most := exact
			if n > exactMax {
				most += exact / 100
			}
			if got < exact || got > most {
				t.Errorf("p%d of %d durations is %d, expected %d to %d", percent, n, got, exact, most)
			}
		}
	}
}
