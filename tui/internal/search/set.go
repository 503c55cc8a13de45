package search

import "math/bits"

// positionSet has positions of events. It takes one bit for each event, because a search can match most of a run.
type positionSet struct {
	words []uint64
	size  int
}

const wordBits = 64

func (s *positionSet) word(n int) uint64 {
	if n < len(s.words) {
		return s.words[n]
	}
	return 0
}

func (s *positionSet) has(i int) bool { return s.word(i/wordBits)>>(i%wordBits)&1 != 0 }

func (s *positionSet) add(i int) {
	if s.has(i) {
		return
	}
	for len(s.words) <= i/wordBits {
		s.words = append(s.words, 0)
	}
	s.words[i/wordBits] |= 1 << (i % wordBits)
	s.size++
}

func (s *positionSet) remove(i int) {
	if s.has(i) {
		s.words[i/wordBits] &^= 1 << (i % wordBits)
		s.size--
	}
}

// below counts the positions before i.
func (s *positionSet) below(i int) int {
	n := bits.OnesCount64(s.word(i/wordBits) & (1<<(i%wordBits) - 1))
	for _, w := range s.words[:min(len(s.words), i/wordBits)] {
		n += bits.OnesCount64(w)
	}
	return n
}

// nearest returns the first position from i on, in the direction 1 or -1, whose bit is set in some words. It is -1 if there is
// none below end.
func nearest(i, dir, end int, word func(n int) uint64) int {
	for 0 <= i && i < end {
		switch w, bit := word(i/wordBits), i%wordBits; {
		case w>>bit&1 != 0:
			return i
		case w != 0:
			i += dir
		case dir > 0:
			i += wordBits - bit
		default:
			i -= bit + 1
		}
	}
	return -1
}
