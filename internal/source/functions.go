package source

import (
	"iter"
	"math"
	"reflect"
	"runtime"
	"sort"
)

// How far Functions goes, in bytes of code from the runtime on.
const (
	NearRuntime  = 1 << 20 // the linker puts the runtime before all packages that need it
	WholeProgram = math.MaxInt32
)

// Functions yields the addresses at which the functions of the running program begin, the last one first.
func Functions(reach int) iter.Seq[uintptr] {
	start := reflect.ValueOf(runtime.GC).Pointer()
	size := sort.Search(reach, func(i int) bool { return runtime.FuncForPC(start+uintptr(i)) == nil })
	return functionsFrom(start + uintptr(size) - 1)
}

// functionsFrom goes backward from the function at an address, because the runtime only tells where a function begins.
// To go forward by trying addresses would take a second.
func functionsFrom(pc uintptr) iter.Seq[uintptr] {
	return func(yield func(uintptr) bool) {
		for f := runtime.FuncForPC(pc); f != nil && yield(f.Entry()); {
			f = runtime.FuncForPC(f.Entry() - 1)
		}
	}
}
