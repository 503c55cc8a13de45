package timefold

import (
	"slices"
	"testing"

	"raftscope/sm"
)

func TestJoin(t *testing.T) {
	election := Burst{From: 1400, To: 1400, Election: true}
	for quiet, want := range map[sm.Time][]Burst{
		50:   {{0, 4, 3, false}, {100, 100, 0, false}, {1400, 1420, 0, true}, {1700, 2002, 300, false}},
		96:   {{0, 100, 3, false}, {1400, 1420, 0, true}, {1700, 2002, 300, false}},
		1300: {{0, 2002, 300, true}},
	} {
		parts := []Burst{Instant(2002), Instant(0), DiskWork(1, 4), Instant(100), election, Instant(1420), DiskWork(1700, 2000), Instant(1800)}
		if got := Join(parts, quiet); !slices.Equal(got, want) {
			t.Errorf("with gaps up to %d: got %v, want %v", quiet, got, want)
		}
	}
}
