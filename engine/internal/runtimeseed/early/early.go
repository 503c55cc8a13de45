// Package early seeds the runtime before the other packages are initialized.
//
// A type assertion that misses its cache draws a random number, and fills the cache at one draw in
// 1024 (runtime, iface.go). Packages use fmt while they are initialized, so one process in 200 would
// begin with other caches. It would then draw fewer numbers, and its selects could go another way.
//
// Of the packages whose imports are initialized, Go takes the first by name (the language
// specification, "Program initialization"). So this one comes before sync and syscall, and before
// all that need them. It must not import anything but unsafe.
package early

import "unsafe"

// bytesMax limits the search for the generator's state in the runtime's m, which is at most 2 KiB.
const bytesMax = 2048

//go:linkname getm runtime.getm
func getm() unsafe.Pointer

//go:linkname cheaprand runtime.cheaprand
func cheaprand() uint32

// init sets the generator of the main thread, which initializes all packages. Without reflect, it
// knows the state by its step. If the runtime has another generator, it changes nothing.
//
//go:norace
func init() {
	for offset := uintptr(0); offset < bytesMax; offset += unsafe.Sizeof(state(0)) {
		word := (*state)(unsafe.Add(getm(), offset))
		before := *word
		if cheaprand(); *word-before == step {
			*word = quiet
			return
		}
	}
}
