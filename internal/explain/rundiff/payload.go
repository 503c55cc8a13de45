package rundiff

import (
	"math"
	"strings"

	"raftscope/recorder/strip"
)

// whole is how many bytes of each text a recording keeps if it has all of its payload.
const whole = math.MaxInt

// uncut returns the beginning of a text and its full length. See recorder.Payload.
func uncut(text string) (begin string, length int) {
	c, _ := strip.ParseClipped(text)
	return c.Kept, c.Bytes
}

// withoutTag returns the label of an entry without its keyed hash, which says nothing about another recording.
func withoutTag(label string) string {
	if c, cut := strip.ParseClipped(label); cut {
		return c.String()
	}
	return label
}

// sameText reports whether two texts are equal, as far as the recordings have kept them.
func sameText(a, b string) bool {
	a, m := uncut(a)
	b, n := uncut(b)
	return m == n && (strings.HasPrefix(a, b) || strings.HasPrefix(b, a))
}
