package human

import (
	"fmt"
	"strconv"
	"strings"
	"time"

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

// Duration returns the first three digits of a duration, and its unit: 8.26 ms, 12.4 ms, 510 ms.
func Duration(d sm.Time) string {
	u := UnitOf(d)
	return u.Text(d) + " " + u.Name
}

// Roughly returns a time or a duration as "13.2 s", or as "31 ms" if that would be no time at all.
func Roughly(t sm.Time) string {
	if t < 50*millisecond {
		return fmt.Sprintf("%d ms", t/millisecond)
	}
	return Rounded(t, 1)
}

// Lasting returns a duration as people say it: 58 ms, 1.2 s, 25 min, 13.6 h, 3 days.
func Lasting(d time.Duration) string {
	round := func(unit time.Duration) string {
		return strings.TrimSuffix(fmt.Sprintf("%.1f", float64(d)/float64(unit)), ".0")
	}
	switch {
	case d < time.Second:
		return fmt.Sprintf("%d ms", d.Round(time.Millisecond).Milliseconds())
	case d < 2*time.Minute:
		return round(time.Second) + " s"
	case d < time.Hour:
		return fmt.Sprintf("%.0f min", d.Minutes())
	case d < 72*time.Hour:
		return round(time.Hour) + " h"
	}
	return fmt.Sprintf("%.0f days", d.Hours()/24)
}

// Span returns a duration in its two largest units, like "3 h 10 min". It never rounds up.
func Span(d time.Duration) string {
	large, small := fmt.Sprintf("%d h", d/time.Hour), fmt.Sprintf(" %d min", d%time.Hour/time.Minute)
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%d s", d/time.Second)
	case d < time.Hour:
		large, small = fmt.Sprintf("%d min", d/time.Minute), fmt.Sprintf(" %d s", d%time.Minute/time.Second)
	}
	if strings.HasPrefix(small, " 0 ") {
		return large
	}
	return large + small
}

// Micros returns a time of the run in seconds, truncated to the microsecond and without a unit: 3.330120.
func Micros(at sm.Time) string {
	b, us := make([]byte, 0, 24), int64(at/microsecond)
	if us < 0 {
		b, us = append(b, '-'), -us
	}
	b = strconv.AppendInt(b, us/1e6, 10)
	point := len(b)
	b = strconv.AppendInt(b, 1e6+us%1e6, 10) // the 1 keeps the leading zeros, and gives way to the point
	b[point] = '.'
	return string(b)
}

// Instant is Micros with its unit, as in transcripts: 3.330120s.
func Instant(at sm.Time) string { return Micros(at) + "s" }

// Seconds is Instant, padded so that times align in a column.
func Seconds(at sm.Time) string { return fmt.Sprintf("%12s", Instant(at)) }

// Rounded returns a time of the run for a sentence, rounded to some decimals: 3.330 s.
func Rounded(at sm.Time, decimals int) string {
	return strconv.FormatFloat(float64(at)/1e9, 'f', decimals, 64) + " s"
}

// NoBreak keeps a number and its unit in one line of a picture or a page.
func NoBreak(text string) string { return strings.ReplaceAll(text, " ", "\u00a0") }
