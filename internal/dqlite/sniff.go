package dqlite

import (
	"bytes"

	"raftscope/internal/files/plaintext"
)

// IsTrace reports whether a file that begins with start has a line from dqlite's tracer there. Other programs may have printed
// lines before it.
func IsTrace(start []byte) bool {
	for line := range bytes.Lines(plaintext.Decode(start)) {
		if bytes.HasPrefix(bytes.TrimSpace(line), []byte(tracer)) {
			return true
		}
	}
	return false
}
