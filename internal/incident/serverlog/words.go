package serverlog

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"raftscope/internal/base/human"
)

// list returns "a, b and c". It names at most six.
func list(all []string) string {
	if len(all) > 6 {
		all = append(all[:5:5], human.Count(len(all)-5, "other"))
	}
	return human.JoinAnd(all)
}

// offsetText returns "2 s ahead" or "8 h behind".
func offsetText(d time.Duration) string {
	if d < 0 {
		return human.Lasting(-d) + " behind"
	}
	return human.Lasting(d) + " ahead"
}

// sentences joins those that are not empty.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

// withoutDigits returns what texts have in common if they only differ in numbers.
func withoutDigits(text string) string {
	return strings.Join(strings.FieldsFunc(text, unicode.IsDigit), "")
}

// howOften returns "3 times in 2 s". Lines that all have the same time get no duration.
func howOften(n int, d time.Duration) string {
	if n == 1 || d < time.Millisecond {
		return human.Times(n)
	}
	return human.Times(n) + " in " + human.Lasting(d)
}
