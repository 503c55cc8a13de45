//go:build !linux

package rawio

import "time"

// On these systems reads and writes go through package os. Virtual time does not advance
// during them either: a goroutine in a system call is not durably blocked, and neither is
// one that waits on a channel from outside the bubble.

// Stdin is the process's standard input. It reads ahead, because there is no portable poll.
type Stdin = Queued

// OpenStdin returns standard input. It must be called outside the bubble.
func OpenStdin() *Stdin { return QueueStdin() }

// Write writes to the process's Output.
func Write(b []byte) (int, error) { return Output().Write(b) }

// Sleep does nothing here. It is for tests that need raw system calls.
func Sleep(time.Duration) {}
