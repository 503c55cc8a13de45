package latency

import (
	"fmt"

	"raftscope/sm"
)

// roughness is by how much a percentile of a spectrum can be too high.
const roughness = 0.01

// Roughness says that in words.
var Roughness = fmt.Sprintf("up to %g%% too high", 100*roughness)

// spectrum counts any number of durations by their group.
type spectrum []band

type band struct {
	count   int
	longest sm.Time
}

func (s *spectrum) grow(groups int) {
	if groups > len(*s) {
		*s = append(*s, make([]band, groups-len(*s))...)
	}
}

func (s *spectrum) add(took sm.Time) {
	g := group(took)
	s.grow(g + 1)
	b := &(*s)[g]
	b.count, b.longest = b.count+1, max(b.longest, took)
}

// nth returns the longest duration in the group of the one that k others do not exceed. There must be more than k.
func (s spectrum) nth(k int) sm.Time {
	for _, b := range s {
		if k -= b.count; k < 0 {
			return b.longest
		}
	}
	return 0
}
