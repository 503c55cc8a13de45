package probe

import (
	"bytes"
	"runtime"
	"strconv"
)

// goroutineID returns the number of the calling goroutine. It takes about a microsecond. The probe
// needs it for heartbeats. Raft handles them on a goroutine of the transport, where it can write a
// new term while the main goroutine handles another request (raft.go, processHeartbeat).
func goroutineID() int64 {
	var buf [64]byte
	s := bytes.TrimPrefix(buf[:runtime.Stack(buf[:], false)], []byte("goroutine "))
	if i := bytes.IndexByte(s, ' '); i > 0 {
		s = s[:i]
	}
	id, _ := strconv.ParseInt(string(s), 10, 64)
	return id
}
