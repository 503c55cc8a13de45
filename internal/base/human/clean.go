package human

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// Clean returns s without characters that could control a terminal or make a line read as
// something else: C0 and C1 controls, DEL, and characters that change the direction of text.
// Tabs and line ends become a space. Each run of bytes that are not UTF-8 becomes one U+FFFD,
// because some terminals take a single 0x9B for a control. It only allocates if it removes
// something.
func Clean(s string) string {
	for i := 0; i < len(s); i++ {
		if b := s[i]; b < 0x20 || b >= 0x7f {
			return cleanFrom(s, i)
		}
	}
	return s
}

func cleanFrom(s string, start int) string {
	if utf8.ValidString(s[start:]) && strings.IndexFunc(s[start:], Unsafe) < 0 {
		return s
	}
	var b strings.Builder
	b.Grow(len(s) + 2*brokenRuns(s[start:]))
	b.WriteString(s[:start])
	broken := false // the previous byte was not UTF-8
	for i, r := range s[start:] {
		was := broken
		broken = r == utf8.RuneError && isBroken(s[start+i:])
		switch {
		case r == '\t' || r == '\n' || r == '\r' || r == '\u2028' || r == '\u2029':
			b.WriteByte(' ')
		case !Unsafe(r) && !(was && broken):
			b.WriteRune(r) // U+FFFD for a byte that is not UTF-8
		}
	}
	return b.String()
}

// isBroken reports whether s begins with a byte that is not UTF-8. A range over s yields U+FFFD
// for such a byte, but also for a real U+FFFD.
func isBroken(s string) bool {
	_, n := utf8.DecodeRuneInString(s)
	return n == 1
}

// brokenRuns counts the runs of bytes that are not UTF-8. Cleaning makes each at most two bytes
// longer. With this number, a hostile string of 16 MiB does not make the buffer larger than needed.
func brokenRuns(s string) int {
	n, broken := 0, false
	for i, r := range s {
		was := broken
		if broken = r == utf8.RuneError && isBroken(s[i:]); broken && !was {
			n++
		}
	}
	return n
}

// Unsafe reports whether Clean removes or replaces r. Readers of recordings clean every text, so another
// set would change what existing recordings say.
func Unsafe(r rune) bool {
	switch {
	case r < 0x20, r >= 0x7f && r < 0xa0:
		return true
	case r >= '\u202a' && r <= '\u202e', r >= '\u2066' && r <= '\u2069':
		return true
	}
	return r == '\u2028' || r == '\u2029'
}

// CleanJSON returns JSON with the characters escaped that Clean removes or replaces, and that
// package json leaves as they are. Removing them would change the data.
func CleanJSON(valid []byte) []byte {
	var out []byte
	for _, r := range string(valid) {
		if r < 0x7f || Clean(string(r)) == string(r) {
			out = utf8.AppendRune(out, r)
		} else {
			out = fmt.Appendf(out, `\u%04x`, r)
		}
	}
	return out
}

// OneLine returns the clean text of an error on one line.
func OneLine(err error) string {
	return Clean(strings.Join(strings.FieldsFunc(err.Error(), func(r rune) bool { return r == '\n' }), "; "))
}

// CleanLines removes everything from a text that could control a terminal, except line
// breaks.
func CleanLines(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		b.WriteString(Clean(strings.TrimRight(line, "\r\n")) + "\n")
	}
	return b.String()
}
