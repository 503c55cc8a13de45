//go:build unix

package main

import (
	"syscall"
	"time"
)

// processorTime returns how much this process has used so far, in user space and in the kernel.
func processorTime() time.Duration {
	var u syscall.Rusage
	if syscall.Getrusage(syscall.RUSAGE_SELF, &u) != nil {
		return 0
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
