//go:build !go1.28 && (amd64 || arm64)

package runtimeseed

import (
	"bytes"
	"reflect"
	"slices"
	"unsafe"
)

// Go keeps this symbol for programs that link to it (symtab.go). It says where the program's variables are.
//
//go:linkname lastModule runtime.lastmoduledatap
var lastModule unsafe.Pointer

// idleReasons are the waits during which virtual time passes (runtime2.go, isIdleInSynctest).
var idleReasons = []string{
	"chan receive (nil chan)", "chan send (nil chan)", "select (no cases)", "sleep", "sync.Cond.Wait", "coroutine", "synctest.Run",
	"synctest.Wait", "chan receive (durable)", "chan send (durable)", "select (durable)", "sync.WaitGroup.Wait (durable)",
}

// lookForIdleFlags returns the entries for mutexReasons in the runtime's table isIdleInSynctest, or nil. The linker lets no
// program name that table. So it is found by its contents, which must be exactly as expected, and in only one place.
func lookForIdleFlags() (flags []*byte) {
	reasons := findReasons(variables("data"))
	var table []byte
	for _, reason := range idleReasons {
		i := slices.Index(reasons, headerOf(reason))
		if i < 0 {
			return nil
		}
		table = append(table, make([]byte, max(0, i+1-len(table)))...)
		table[i] = 1
	}
	data := variables("noptrdata")
	at := bytes.Index(data, table)
	if at < 0 || bytes.Contains(data[at+1:], table) {
		return nil
	}
	for _, reason := range mutexReasons {
		i := slices.Index(reasons, headerOf(reason))
		if i < 0 || i >= len(table) {
			return nil
		}
		flags = append(flags, &data[at+i])
	}
	return flags
}

// variables returns the memory of a section of the program, or nil.
func variables(section string) []byte {
	module := RuntimeType("moduledata")
	from, to := field(module, section), field(module, "e"+section)
	if address := reflect.TypeFor[uintptr](); from.Type != address || to.Type != address {
		return nil
	}
	size := *(*uintptr)(unsafe.Add(lastModule, to.Offset)) - *(*uintptr)(unsafe.Add(lastModule, from.Offset))
	return unsafe.Slice(*(**byte)(unsafe.Add(lastModule, from.Offset)), size)
}

// header is the address and the length of a string. The linker stores equal constants once, so they have equal headers, and
// the search follows no pointer.
type header [2]uintptr

func headerOf(s string) header {
	return header{uintptr(unsafe.Pointer(unsafe.StringData(s))), uintptr(len(s))}
}

// findReasons returns the memory that begins with the names of all wait reasons (runtime2.go, waitReasonStrings), or nil.
func findReasons(data []byte) []header {
	const (
		size       = int(unsafe.Sizeof(header{}))
		reasonsMax = 64
	)
	second := headerOf("GC assist marking") // the first name is empty
	at := bytes.Index(data, unsafe.Slice((*byte)(unsafe.Pointer(&second)), size)) - size
	if at < 0 {
		return nil
	}
	return copyHeaders(data[at:], min(reasonsMax, (len(data)-at)/size))
}

// copyHeaders may read past the names into other variables, which the race detector must not see.
//
//go:norace
func copyHeaders(data []byte, n int) []header {
	all := make([]header, n)
	for i := range all {
		all[i] = *(*header)(unsafe.Pointer(&data[i*int(unsafe.Sizeof(header{}))]))
	}
	return all
}
