package runtimeseed

import (
	"encoding/binary"
	"errors"
	"os"
	"reflect"
	"syscall"
	"time"
	"unsafe"
)

// SetMutexClock makes sync.Mutex read the bubble's clock, or says why it cannot.
// A mutex changes to first come, first served when a goroutine has waited for 1 ms (internal/sync, lockSlow).
// On the real clock, the machine's load would decide who gets it.
//
// The mutex reads the clock through a function of its own, which codeOf must find. Its first instruction becomes a jump, in this
// process's copy of the code. Call it while the process has one processor.
//
// A dry run fails in the same way, but changes no code. It is safe in any process, one call at a time.
func SetMutexClock(codeOf func(function string) (from, to uintptr), dryRun bool) error {
	const jump, jumpSize = 0xe9, 5 // with a distance of 32 bits
	from, to := codeOf("internal/sync.runtime_nanotime")
	if to-from < jumpSize {
		return errors.New("the clock of sync.Mutex was not found")
	}
	target := reflect.ValueOf(mutexClock).UnsafePointer()
	offset := int(from % uintptr(os.Getpagesize()))
	page := unsafe.Slice((*byte)(unsafe.Add(target, int(from-uintptr(target))-offset)), offset+jumpSize)
	const usual = syscall.PROT_READ | syscall.PROT_EXEC
	if syscall.Mprotect(page, usual|syscall.PROT_WRITE) != nil {
		return ErrNoMprotect
	}
	if !dryRun {
		page[offset] = jump
		binary.LittleEndian.PutUint32(page[offset+1:], uint32(uintptr(target)-(from+jumpSize)))
	}
	syscall.Mprotect(page, usual) // the code runs either way
	return nil
}

func mutexClock() int64 { return time.Now().UnixNano() }
