package human

import (
	"strings"
	"unicode/utf8"
)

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

// Indent wraps a text, and begins each line with margin. The width includes the margin.
func Indent(margin, text string, width int) string { return wrapAfter(margin, margin, text, width) }

// Hang wraps a text to the right of a label. The width includes the label.
func Hang(label, text string, width int) string {
	return wrapAfter(label, strings.Repeat(" ", utf8.RuneCountInString(label)), text, width)
}

func wrapAfter(first, rest, text string, width int) string {
	var b strings.Builder
	for _, line := range Wrap(text, width-utf8.RuneCountInString(first)) {
		b.WriteString(strings.TrimRight(first+line, " ") + "\n")
		first = rest
	}
	return b.String()
}
