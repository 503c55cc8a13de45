package tui

import (
	"time"

	"raftscope/replay/grammar"
)

// timeSlices cuts a run at a factor of real time into slices of virtual time, and says when each is due. A factor
// of 0 is full speed. The zero value begins with the shortest slice.
type timeSlices struct {
	longest time.Duration // that the machine gets through in about sliceWork
	due     time.Time     // of the next slice

	since   time.Time     // when the current measurement began
	virtual time.Duration // that has passed since then
	reached float64       // the factor that the last measurement found, or 0
}

const (
	// sliceEvery is the real time between slices. Equal slices keep recordings and share lines small.
	sliceEvery = 40 * time.Millisecond
	// sliceWork is how long a slice should take in real time: long enough to keep the cluster busy, and short enough that
	// space stops it at once. For that, the longest slice is between sliceMin and sliceMax.
	sliceWork = 25 * time.Millisecond
	sliceMin  = 10 * time.Millisecond
	sliceMax  = 30 * time.Second
	// lagMax is how much real time a run catches up. More would look like a jump.
	lagMax = 250 * time.Millisecond
	// measureEvery is how often the true factor is measured, in real time.
	measureEvery = time.Second
)

// next returns the length of the next slice.
func (s *timeSlices) next(factor float64) time.Duration {
	longest := max(s.longest, sliceMin)
	if factor == 0 {
		return longest
	}
	return min(time.Duration(factor*float64(sliceEvery)).Round(grammar.DurationMin), longest)
}

// passed notes that a slice took the real time from began to now. It returns how long to wait for the next one.
func (s *timeSlices) passed(slice time.Duration, factor float64, began, now time.Time) (wait time.Duration) {
	switch took := now.Sub(began); {
	case took < sliceWork/2:
		s.longest = min(max(s.longest, 2*slice), sliceMax)
	case took > 2*sliceWork:
		s.longest = min(slice/2, sliceMax)
	}
	if s.since.IsZero() {
		s.since, s.due = began, began
	}
	s.virtual += slice
	if real := now.Sub(s.since); real >= measureEvery {
		s.reached, s.since, s.virtual = float64(s.virtual)/float64(real), now, 0
	}
	if factor == 0 {
		return 0
	}
	lag := min(max(began.Sub(s.due), 0), lagMax)
	s.due = began.Add(time.Duration(float64(slice)/factor) - lag)
	return max(0, s.due.Sub(now))
}
