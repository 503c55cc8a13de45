package human

import (
	"slices"
	"strconv"

	"raftscope/sm"
)

// Unit is a unit of time. A column names it once, above the numbers.
type Unit struct {
	Name string
	size sm.Time
}

// UnitOf returns the unit that suits a duration.
func UnitOf(d sm.Time) Unit {
	switch {
	case d < 1e6:
		return Unit{"µs", 1e3}
	case d < 1e9:
		return Unit{"ms", 1e6}
	}
	return Unit{"s", 1e9}
}

// Text returns the first three digits of a duration, or all digits before the point if there are
// more.
func (u Unit) Text(d sm.Time) string { return u.text(d, u.last(d)) }

// last returns what the last digit of Text stands for.
func (u Unit) last(d sm.Time) sm.Time {
	switch {
	case d < 10*u.size:
		return u.size / 100
	case d < 100*u.size:
		return u.size / 10
	}
	return u.size
}

// text returns a duration down to a digit.
func (u Unit) text(d, last sm.Time) string {
	if d == 0 {
		return "0"
	}
	decimals := 0
	for size := u.size; size > last; size /= 10 {
		decimals++
	}
	return strconv.FormatFloat(float64(d/last)/float64(u.size/last), 'f', decimals, 64)
}

// Column returns the texts of durations that stand below each other, and of their sum. All have the
// same number of digits after the point. Those closest to the next number are rounded up, so that
// the column adds up exactly. A text is empty if it would be zero.
func (u Unit) Column(all []sm.Time) (texts []string, total string) {
	sum := sm.Time(0)
	for _, d := range all {
		sum += d
	}
	last := u.last(sum)
	missing, rounded, rests := sum/last, make([]sm.Time, len(all)), make([]sm.Time, len(all))
	for i, d := range all {
		rounded[i], rests[i] = d-d%last, d%last
		missing -= d / last
	}
	for range missing {
		i := slices.Index(rests, slices.Max(rests))
		rounded[i], rests[i] = rounded[i]+last, 0
	}
	for _, d := range rounded {
		text := ""
		if d > 0 {
			text = u.text(d, last)
		}
		texts = append(texts, text)
	}
	return texts, u.text(sum, last)
}

// Step returns the distance between two ticks of an axis, which is at least d: 1, 2 or 5 and zeros.
func Step(d sm.Time) sm.Time {
	step := sm.Time(1)
	for i := 0; step < d; i++ {
		step = step * [...]sm.Time{20, 25, 20}[i%3] / 10
	}
	return step
}

// Tick returns a time on an axis that has a tick at every step: 0, 0.5 ms, 1.0 ms. All ticks have the
// same number of decimals.
func (u Unit) Tick(at, step sm.Time) string {
	if at == 0 {
		return "0"
	}
	last := u.size
	for last > step {
		last /= 10
	}
	return u.text(at, last) + " " + u.Name
}

// Range returns the limits of a bar: 4–6, 0.5–1.0, or 30+ if to is zero.
func (u Unit) Range(from, to sm.Time) string {
	last := u.size
	for (from%last != 0 || to%last != 0) && last%10 == 0 {
		last /= 10
	}
	if to == 0 {
		return u.text(from, last) + "+"
	}
	return u.text(from, last) + "–" + u.text(to, last)
}
