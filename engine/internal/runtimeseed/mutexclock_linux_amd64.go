package runtimeseed

import (
	"encoding/binary"
	"os"
	"reflect"
	"syscall"
	"time"
	"unsafe"
)

// SetMutexClock makes sync.Mutex read the bubble's clock, if it can. A mutex changes to first come, first served when a
// goroutine has waited for 1 ms (internal/sync, lockSlow). On the real clock, the machine's load would decide who gets it.
//
// The mutex reads the clock through a function of its own, which codeOf must find. Its first instruction becomes a jump, in this
// process's copy of the code. Call it while the process has one processor.
func SetMutexClock(codeOf func(function string) (from, to uintptr)) {
	const jump, jumpSize = 0xe9, 5 // with a distance of 32 bits
	from, to := codeOf("internal/sync.runtime_nanotime")
	if to-from < jumpSize {
		return
	}
	target := reflect.ValueOf(mutexClock).UnsafePointer()
	offset := int(from % uintptr(os.Getpagesize()))
	page := unsafe.Slice((*byte)(unsafe.Add(target, int(from-uintptr(target))-offset)), offset+jumpSize)
	const usual = syscall.PROT_READ | syscall.PROT_EXEC
	if syscall.Mprotect(page, usual|syscall.PROT_WRITE) != nil {
		return // the system forbids it
	}
	page[offset] = jump
	binary.LittleEndian.PutUint32(page[offset+1:], uint32(uintptr(target)-(from+jumpSize)))
	syscall.Mprotect(page, usual) // the code runs either way
}

func mutexClock() int64 { return time.Now().UnixNano() }
