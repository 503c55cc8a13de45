package memory

import (
	"unsafe"

	"golang.org/x/sys/windows"
)

var globalMemoryStatus = windows.NewLazySystemDLL("kernel32.dll").NewProc("GlobalMemoryStatusEx")

// available returns the bytes that Windows can still give to programs, or none. It does not overcommit, so an allocation
// can fail while physical memory is free.
func available() int64 {
	var status struct { // MEMORYSTATUSEX
		size, _                uint32
		_, physical, _, commit int64
		_                      [3]int64
	}
	status.size = uint32(unsafe.Sizeof(status))
	if ok, _, _ := globalMemoryStatus.Call(uintptr(unsafe.Pointer(&status))); ok == 0 {
		return none
	}
	return min(status.physical, status.commit)
}
