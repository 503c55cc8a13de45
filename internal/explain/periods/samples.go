package periods

import "raftscope/sm"

// CallSample is the answer to one call. The zero value is none.
type CallSample struct {
	ID       sm.ID // of the attempt
	Position int   // of the event
	At, Took sm.Time
}

// Exists reports whether there was such a call.
func (s CallSample) Exists() bool { return s.ID != 0 }

// Began returns when its first attempt began.
func (s CallSample) Began() sm.Time { return s.At - s.Took }

// CallSamples are single calls of a period. They give exact times where a slice only has sums, and a view can open them.
type CallSamples struct {
	FirstOK, LastOK         CallSample
	FirstFailed, LastFailed CallSample
	Slowest                 CallSample // of the writes with a final answer
	SlowestFailed           CallSample
	Oldest                  CallSample // of all attempts of writes: the one that Began first
	FirstTwice              CallSample
	SlowestTwice            CallSample
	FirstFailedRead         CallSample
}

func (s *CallSamples) add(other *CallSamples) {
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

func (s *CallSample) keepFirst(other CallSample) {
	if !s.Exists() || other.Exists() && other.Position < s.Position {
		*s = other
	}
}

func (s *CallSample) keepLast(other CallSample) {
	if other.Exists() && other.Position >= s.Position {
		*s = other
	}
}

func (s *CallSample) keepOldest(other CallSample) {
	if !s.Exists() || other.Exists() && other.Began() < s.Began() {
		*s = other
	}
}

func (s *CallSample) keepSlowest(other CallSample) {
	if other.Took == s.Took {
		s.keepFirst(other)
	} else if other.Took > s.Took {
		*s = other
	}
}
