package human

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Wrap breaks a text into lines, at spaces where it can. It keeps a number and its unit together.
func Wrap(text string, width int) (lines []string) {
	width = max(width, 1)
	for line := range strings.SplitSeq(text, "\n") {
		rest := []rune(line)
		for len(rest) > width {
			end := width
			for end > 0 && (rest[end] != ' ' || IsBeforeUnit(rest[end-1], string(rest[end+1:min(len(rest), end+unitMax+2)]))) {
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

// unitMax is the number of letters in the longest unit.
const unitMax = 3

// IsBeforeUnit reports whether a space parts a number from its unit of time or size. It gets what precedes and follows that space.
func IsBeforeUnit(before rune, after string) bool {
	if !unicode.IsDigit(before) {
		return false
	}

	if end := strings.IndexAny(after, " .,:;)/"); end >= 0 {
		after = after[:end]
	}
	switch after {
	case "ns", "µs", "ms", "s", "min", "h", "B", "kB", "KB", "MB", "GB", "KiB", "MiB", "GiB":
		return true
	}
	return false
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
