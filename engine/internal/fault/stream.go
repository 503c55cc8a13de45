package fault

import (
	"hash/fnv"
	"math/rand/v2"
	"sync"
	"time"

	"raftscope/replay/grammar"
)

// Range is a range of durations, including both ends.
type Range = grammar.Range

// Stream is a random stream of durations. It may be used from any goroutine.
type Stream struct {
	mu  sync.Mutex
	rng *rand.Rand
}

// NewStream returns the stream called name of the run with the given seed.
func NewStream(seed uint64, name string) *Stream {
	h := fnv.New64a()
	h.Write([]byte(name))
	return &Stream{rng: rand.New(rand.NewPCG(seed, h.Sum64()))}
}

// Draw returns a duration that is evenly distributed over r.
func (s *Stream) Draw(r Range) time.Duration {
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
func (s *Stream) Exponential(mean time.Duration) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Duration(min(s.rng.ExpFloat64(), exponentialMax) * float64(mean))
}

// IntN returns a number from 0 to n-1. It panics if n is not above zero.
func (s *Stream) IntN(n int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.rng.IntN(n)
}
