package diff

import (
	"math"
	"strconv"
	"strings"
)

// whole is how many bytes of each text a recording keeps if it has all of its payload.
const whole = math.MaxInt

// uncut returns the beginning of a text and its full length. A recording can have "set p...[16
// bytes]" or "[16 bytes]" in place of a text, see recorder.Payload.
func uncut(text string) (begin string, length int) {
	rest, ok := strings.CutSuffix(text, " bytes]")
	if !ok {
		return text, len(text)
	}
	if i := strings.LastIndexByte(rest, '['); i >= 0 {
		begin, dots := strings.CutSuffix(rest[:i], "...")
		if n, err := strconv.Atoi(rest[i+1:]); err == nil && n > len(begin) && (dots || i == 0) {
			return begin, n
		}
	}
	return text, len(text)
}

// sameText reports whether two texts are equal, as far as the recordings have kept them.
func sameText(a, b string) bool {
	a, m := uncut(a)
	b, n := uncut(b)
	return m == n && (strings.HasPrefix(a, b) || strings.HasPrefix(b, a))
}
