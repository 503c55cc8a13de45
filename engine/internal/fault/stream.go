package fault

import (
	"hash/fnv"
	"math/rand/v2"
	"sync"
	"time"

	"raftscope/replay/grammar"
)

// DurationRange is a range of durations, including both ends.
type DurationRange = grammar.DelayRange

// RandomStream is a random stream of durations. It may be used from any goroutine.
type RandomStream struct {
	mu  sync.Mutex
	rng *rand.Rand
}

// NewStream returns the stream called name of the run with the given seed.
func NewStream(seed uint64, name string) *RandomStream {
	h := fnv.New64a()
	h.Write([]byte(name))
	return &RandomStream{rng: rand.New(rand.NewPCG(seed, h.Sum64()))}
}

// Draw returns a duration that is evenly distributed over r.
func (s *RandomStream) Draw(r DurationRange) time.Duration {
	if r.Hi <= r.Lo {
		return r.Lo
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return r.Lo + time.Duration(s.rng.Int64N(int64(r.Hi-r.Lo)+1))
}

// exponentialMax limits the waits of Exponential to so many times the mean.
const exponentialMax = 50

// Exponential returns the time until the next event of a Poisson process.
func (s *RandomStream) Exponential(mean time.Duration) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Duration(min(s.rng.ExpFloat64(), exponentialMax) * float64(mean))
}

// IntN returns a number from 0 to n-1. It panics if n is not above zero.
func (s *RandomStream) IntN(n int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.rng.IntN(n)
}
