package memory

import "golang.org/x/sys/unix"

// available returns the bytes that macOS can still give to programs, or none. That is at most the share of the memory
// that memory_pressure(1) calls free.
func available() int64 {
	total, err := unix.SysctlUint64("hw.memsize")
	if err != nil {
		return none
	}
	// The kernel counts pages that it could compress as free. So that figure alone would let a run push all other programs out.
	left := int64(total)*3/4 - Own() - reported.Load()
	if percent, err := unix.SysctlUint32("kern.memorystatus_level"); err == nil {
		left = min(left, int64(total)*int64(percent)/100)
	}
	return left
}
