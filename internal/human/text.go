package human

import (
	"fmt"
	"strings"
)

// Plural returns a number with its noun: "1 event", "2 events", "2 entries".
func Plural[N int | uint64](n N, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	if stem, ok := strings.CutSuffix(thing, "ry"); ok {
		thing = stem + "rie"
	}
	return fmt.Sprintf("%d %ss", n, thing)
}

// JoinAnd joins names: "n1", "n1 and n2", "n1, n2 and n3".
func JoinAnd(names []string) string {
	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// JoinNumbers joins numbers: "1, 2, 3".
func JoinNumbers[N int | uint64](all []N) string {
	var b strings.Builder
	for i, n := range all {
		if i > 0 {
			b.WriteString(", ")
		}
		fmt.Fprint(&b, n)
	}
	return b.String()
}

// Clip shortens s to n characters and adds an ellipsis if it was longer.
func Clip(s string, n int) string {
	if len(s) <= n {
		return s
	}
	return string(AppendClip(nil, s, n))
}

// AppendClip appends the result of Clip.
func AppendClip(b []byte, s string, n int) []byte {
	if b, n = AppendPart(b, s, n); n < 0 {
		b = append(b, "…"...)
	}
	return b
}

// AppendPart appends up to left characters of s. It returns how many characters are left, or -1 if
// it cut s.
func AppendPart(b []byte, s string, left int) ([]byte, int) {
	if left < 0 || s == "" {
		return b, left
	}
	for i := range s {
		if left--; left < 0 {
			return append(b, s[:i]...), -1
		}
	}
	return append(b, s...), left
}

// Wrap breaks a text into lines, at spaces where it can. It keeps a number and its unit together.
func Wrap(text string, width int) (lines []string) {
	width = max(width, 1)
	for line := range strings.SplitSeq(text, "\n") {
		rest := []rune(line)
		for len(rest) > width {
			end := width
			for end > 0 && (rest[end] != ' ' || isUnit(rest[end+1:])) {
				end--
			}
			next := end + 1
			if end == 0 {
				end, next = width, width
			}
			lines, rest = append(lines, string(rest[:end])), rest[next:]
		}
		lines = append(lines, string(rest))
	}
	return lines
}

// isUnit reports whether a text begins with a unit of time.
func isUnit(text []rune) bool {
	word, _, _ := strings.Cut(string(text[:min(len(text), 4)]), " ")
	word = strings.TrimRight(word, ".,")
	return word == "s" || word == "ms" || word == "µs"
}
