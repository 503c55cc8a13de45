package dqlite

import "bytes"

// IsTrace reports whether a file that begins with start has a line from dqlite's tracer there. Other programs may have printed
// lines before it.
func IsTrace(start []byte) bool {
	return bytes.HasPrefix(start, []byte(tracer)) || bytes.Contains(start, []byte("\n"+tracer))
}
