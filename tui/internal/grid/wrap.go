package grid

import "raftscope/internal/base/human"

// Wrap breaks a clean text into lines of at most w columns, between words if possible. After most-1
// lines, the last one has all the rest, even if that is too long. If most is 0, there is no limit. If
// not even one character fits, the text stays in one line. A number stays with its unit.
func Wrap(text string, w, most int) []string { return WrapInto(nil, text, w, most) }

// WrapInto is Wrap, but reuses the memory of lines.
func WrapInto(lines []string, text string, w, most int) []string {
	for lines = lines[:0]; len(lines) != most-1 && !Fits(text, w); {
		end, next, used := 0, 0, 0
		for i, r := range text {
			if r == ' ' && i > 0 && (end == 0 || !human.IsBeforeUnit(rune(text[i-1]), text[i+1:])) {
				end, next = i, i+1
			}
			if used += RuneWidth(r); used > w {
				if end == 0 {
					end, next = i, i
				}
				break
			}
		}
		if end == 0 {
			break
		}
		lines = append(lines, text[:end])
		text = text[next:]
	}
	return append(lines, text)
}

// Clip returns a clean text that is at most w columns wide, and ends in an ellipsis if some of it had to go.
func Clip(text string, w int) string {
	if Fits(text, w) {
		return text
	}

	used := 0
	for i, r := range text {
		used += RuneWidth(r)
		if used >= w {
			return text[:i] + string(Ellipsis)
		}
	}
	return text
}

// Fits reports whether a clean text is at most w columns wide. Unlike Width, it stops when it
// knows.
func Fits(text string, w int) bool {
	for _, r := range text {
		if w -= RuneWidth(r); w < 0 {
			return false
		}
	}
	return true
}
