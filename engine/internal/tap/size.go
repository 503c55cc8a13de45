package tap

import (
	"bytes"
	"strconv"

	"github.com/hashicorp/raft"
)

// sizeMark separates the modeled size of an entry from the rest of its Log.Extensions. There, raft stores and sends it.
var sizeMark = []byte(" size=")

// WithSize adds a modeled size to the extensions of an entry, unless it is zero.
func WithSize(extensions []byte, size int64) []byte {
	if size == 0 {
		return extensions
	}
	return strconv.AppendInt(append(extensions, sizeMark...), size, 10)
}

// CutSize undoes WithSize for the extensions of a simulated write. It returns others as they are.
func CutSize(extensions []byte) (rest []byte, size int64) {
	rest, digits, found := bytes.Cut(extensions, sizeMark)
	if !found || !bytes.HasPrefix(rest, []byte(WritePrefix)) {
		return extensions, 0
	}
	if n, err := strconv.ParseUint(string(digits), 10, 32); err == nil {
		size = int64(n)
	}
	return rest, size
}

// WritePrefix begins the extensions of a simulated write. Its number follows.
const WritePrefix = "exec@"

// Size returns how many bytes the data of an entry count for.
func Size(log *raft.Log) int {
	if _, size := CutSize(log.Extensions); size > 0 {
		return int(size)
	}
	return len(log.Data)
}
