package serverlog

import (
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
)

// maxListed is how many things a list names.
const maxListed = 6

// list returns "a, b and c".
func list(all []string) string { return listOf(all, len(all)) }

// listOf is list for the first ones of n things.
func listOf(all []string, n int) string {
	if n > maxListed {
		named := min(len(all), maxListed-1)
		all = append(all[:named:named], human.Count(n-named, "other"))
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

// sayIf returns a text or nothing.
func sayIf(say bool, text string) string {
	if say {
		return text
	}
	return ""
}

// withoutDigits returns what texts have in common if they only differ in numbers.
func withoutDigits(text string) string {
	rest := make([]byte, 0, 128)
	for i := range len(text) {
		if c := text[i]; c < '0' || c > '9' {
			rest = append(rest, c)
		}
	}
	if len(rest) == len(text) {
		return text
	}
	return string(rest)
}

// howOften returns "3 times in 2 s". Lines that all have the same time get no duration.
func howOften(n int, d time.Duration) string {
	if n == 1 || d < time.Millisecond {
		return human.Times(n)
	}
	return human.Times(n) + " in " + human.Lasting(d)
}
