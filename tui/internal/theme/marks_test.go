package theme

import (
	"testing"

	"raftscope/tui/internal/grid"
)

// A sign that stands alone shares its character with nothing else, in Unicode and in ASCII.
func TestOneSignHasOneMeaning(t *testing.T) {
	signs := []rune{
		Leader, Committed, Writing, Conflict, Removed, Done, Failed, Refused, Resigned, Fault, Slow, Now, NotYet, Changed, Unknown,
		Contact, Fork, Note, Untaken, grid.Ellipsis,
	}
	inASCII := func(r rune) rune {
		if b, ok := ASCII[r]; ok {
			return rune(b)
		}
		return r
	}

	meanings := map[rune]rune{}
	for _, sign := range signs {
		if inASCII(sign) > '~' {
			t.Errorf("%c has no ASCII form", sign)
		}
		if other, taken := meanings[inASCII(sign)]; taken {
			t.Errorf("%c and %c are both %c", sign, other, inASCII(sign))
		}
		meanings[inASCII(sign)] = sign
	}
	for stroke := range ASCII {
		isLeader := stroke == LeaderLane // its lane means the same as its star
		if sign, taken := meanings[inASCII(stroke)]; taken && sign != stroke && !isLeader {
			t.Errorf("%c looks like the sign %c in ASCII", stroke, sign)
		}
	}
}
