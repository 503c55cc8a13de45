package human

import (
	"fmt"
	"strconv"

	"raftscope/sm"
)

const (
	microsecond = sm.Time(1000)
	millisecond = 1000 * microsecond
	second      = 1000 * millisecond
)

// Exact returns d in a unit that suits it, truncated to the microsecond and with all digits: 0,
// 312µs, 7.841ms, 1.318420s.
func Exact(d sm.Time) string { return string(AppendExact(nil, d)) }

// Plus is Exact with a sign: +3.120ms, +0.
func Plus(d sm.Time) string {
	if d < 0 {
		return Exact(d)
	}
	return "+" + Exact(d)
}

// AppendExact appends the result of Exact.
func AppendExact(b []byte, d sm.Time) []byte {
	if d < 0 {
		b = append(b, '-')
		if d = -d; d < 0 { // the smallest number has no positive counterpart
			d = 1<<63 - 1
		}
	}
	us := int64(d / microsecond)
	switch {
	case d == 0:
		return append(b, '0')
	case d < millisecond:
		return append(strconv.AppendInt(b, us, 10), "µs"...)
	case d < second:
		return append(appendFraction(b, us, 3), "ms"...)
	}
	return append(appendFraction(b, us, 6), 's')
}

// appendFraction appends n with a point before its last digits.
func appendFraction(b []byte, n int64, digits int) []byte {
	s := strconv.FormatInt(n, 10)
	b = append(b, s[:len(s)-digits]...)
	b = append(b, '.')
	return append(b, s[len(s)-digits:]...)
}

// Seconds returns a virtual time in seconds, padded so that times align in a column.
func Seconds(at sm.Time) string {
	us := int64(at / microsecond)
	return fmt.Sprintf("%4d.%06ds", us/1e6, us%1e6)
}
