package periods

import "raftscope/sm"

// Sample is the answer to one call. The zero value is none.
type Sample struct {
	ID       sm.ID // of the attempt
	Position int   // of the event
	At, Took sm.Time
}

// Exists reports whether there was such a call.
func (s Sample) Exists() bool { return s.ID != 0 }

// Began returns when its first attempt began.
func (s Sample) Began() sm.Time { return s.At - s.Took }

// Samples are single calls of a period. They give exact times where a slice only has sums, and a view can open them.
type Samples struct {
	FirstOK, LastOK         Sample
	FirstFailed, LastFailed Sample
	Slowest                 Sample // of the writes with a final answer
	SlowestFailed           Sample
	Oldest                  Sample // of all attempts of writes: the one that Began first
	FirstTwice              Sample
	SlowestTwice            Sample
	FirstFailedRead         Sample
}

func (s *Samples) add(other *Samples) {
	s.FirstOK.keepFirst(other.FirstOK)
	s.LastOK.keepLast(other.LastOK)
	s.FirstFailed.keepFirst(other.FirstFailed)
	s.LastFailed.keepLast(other.LastFailed)
	s.Slowest.keepSlowest(other.Slowest)
	s.SlowestFailed.keepSlowest(other.SlowestFailed)
	s.Oldest.keepOldest(other.Oldest)
	s.FirstTwice.keepFirst(other.FirstTwice)
	s.SlowestTwice.keepSlowest(other.SlowestTwice)
	s.FirstFailedRead.keepFirst(other.FirstFailedRead)
}

func (s *Sample) keepFirst(other Sample) {
	if !s.Exists() || other.Exists() && other.Position < s.Position {
		*s = other
	}
}

func (s *Sample) keepLast(other Sample) {
	if other.Exists() && other.Position >= s.Position {
		*s = other
	}
}

func (s *Sample) keepOldest(other Sample) {
	if !s.Exists() || other.Exists() && other.Began() < s.Began() {
		*s = other
	}
}

func (s *Sample) keepSlowest(other Sample) {
	if other.Took == s.Took {
		s.keepFirst(other)
	} else if other.Took > s.Took {
		*s = other
	}
}
