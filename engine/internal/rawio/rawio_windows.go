package rawio

import (
	"time"
	"unsafe"

	"golang.org/x/sys/windows"
)

var peekNamedPipe = windows.NewLazySystemDLL("kernel32.dll").NewProc("PeekNamedPipe")

// Read blocks until there is something to read. It returns zero bytes at the end.
func (Stdin) Read(b []byte) (int, error) { return windows.Read(windows.Stdin, b) }

// Readable reports whether a read would return at once.
func (Stdin) Readable() bool {
	var waiting uint32
	isOpen, _, _ := peekNamedPipe.Call(uintptr(windows.Stdin), 0, 0, 0, uintptr(unsafe.Pointer(&waiting)), 0)
	return isOpen == 0 || waiting > 0
}

// Write writes to the process's Output.
func Write(b []byte) (int, error) { return Output().Write(b) }

// Sleep sleeps in real time.
func Sleep(d time.Duration) { windows.SleepEx(uint32(d.Milliseconds()), false) }
