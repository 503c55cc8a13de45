package latency

import (
	"testing"

	"raftscope/sm"
)

// Clients that wait for each answer send few writes while those are slow. Thinning must keep these.
func TestThinningKeepsASlowPhase(t *testing.T) {
	var l attemptLog
	now, began := sm.Time(0), sm.Time(0)
	for ; l.count < 100_000; l.count++ {
		took := sm.Time(1e6)
		if l.count >= 60_001 && l.count < 60_041 {
			took = 1e9
		}
		if l.count == 60_001 {
			began = now
		}
		l.kept = append(l.kept, logged{timed: timed{id: sm.ID(l.count + 1), born: now, took: took, ok: true}, nth: l.count})
		now += took
	}
	l.thin(1000)
	all := phasesOf(&l, func(Phase) Blame { return Blame{} })
	if len(l.kept) > 2000 || len(all) != 3 || all[1].Median != 1e9 || all[1].From < began-1e9 || all[1].From > began+1e9 {
		t.Errorf("%d attempts are left, in %d phases", len(l.kept), len(all))
	}
}

func TestPercentilesStayWithinTheirRoughness(t *testing.T) {
	for _, n := range []int{1, exactMax, exactMax + 1, 3 * exactMax} {
		var d durations
		for i := range n {
			d.add(sm.Time(n-i) * 77)
		}
		got, want := d.spread().Median, sm.Time(n/2+1)*77
		most := want
		if n > exactMax {
			most += want / 100
		}
		if got < want || got > most || d.isRough() != (n > exactMax) {
			t.Errorf("the median of %d is %d, want %d", n, got, want)
		}
	}
}
