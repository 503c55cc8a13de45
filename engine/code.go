//go:build linux || windows

package engine

import (
	"reflect"
	"runtime"
	"syscall"
)

// codeOf returns the addresses of a function in the runtime's assembly, or an empty range. The runtime also defines
// syscall.Exit, and its assembly follows its Go code.
func codeOf(name string) (from, to uintptr) {
	const step, distanceMax = 16, 1 << 20
	start := reflect.ValueOf(syscall.Exit).Pointer()
	for to = start; to < start+distanceMax; to += step {
		if f := runtime.FuncForPC(to); f.Name() == name {
			from = f.Entry()
		} else if from != 0 {
			return from, to
		}
	}
	return 0, 0
}
