package human

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// JoinAnd joins names: "n1", "n1 and n2", "n1, n2 and n3".
func JoinAnd(names []string) string { return joinWith(" and ", names) }

// JoinOr joins alternatives: "a, b or c".
func JoinOr(names []string) string { return joinWith(" or ", names) }

func joinWith(conjunction string, names []string) string {
	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], ", ") + conjunction + names[last]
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

// Capital returns a text with its first letter in upper case. Do not use it for names.
func Capital(text string) string {
	r, n := utf8.DecodeRuneInString(text)
	if n == 0 {
		return ""
	}
	return string(unicode.ToUpper(r)) + text[n:]
}

// Sentence ends a text with a period, unless it has one or is empty.
func Sentence(text string) string {
	if text == "" || strings.HasSuffix(text, ".") {
		return text
	}
	return text + "."
}
