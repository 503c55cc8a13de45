package human

import (
	"strings"
	"unicode/utf8"
)

// This file shortens the texts of errors. Go wraps an error by putting words before it, so the end says what went wrong:
//
//	msgpack decode error [pos 20081]: read tcp 127.0.0.1:54136->127.0.0.1:12002: i/o timeout

const separator = ": "

// ErrorCause returns the innermost error of a chain, like "i/o timeout". A single word, like a number or a path, keeps the part before it.
func ErrorCause(text string) string {
	for end := len(text); ; {
		end = strings.LastIndex(text[:end], separator)
		if end < 0 {
			return text
		}
		if cause := text[end+len(separator):]; strings.Contains(cause, " ") || cause == "EOF" {
			return cause
		}
	}
}

// ClipError is Clip for an error. It leaves out the middle, if that keeps the ErrorCause.
func ClipError(text string, n int) string {
	end := separator + ErrorCause(text)
	room := n - utf8.RuneCountInString(end)
	if room < 0 || utf8.RuneCountInString(text) <= n {
		return Clip(text, n)
	}
	return Clip(text, room) + end
}
