package dqlite

import (
	"bytes"

	"raftscope/internal/base/plaintext"
)

// IsTrace reports whether a file that begins with start has a line from dqlite's tracer or its crash trace there. Other programs may
// have printed lines before it.
func IsTrace(start []byte) bool {
	p, l := newParser(), new(traceLine)
	for text := range bytes.Lines(plaintext.Decode(start)) {
		text = bytes.TrimSpace(plaintext.Tidy(text))
		if p.parse(text, l); l.usable() || bytes.HasPrefix(text, []byte(tracer)) {
			return true
		}
	}
	return false
}
