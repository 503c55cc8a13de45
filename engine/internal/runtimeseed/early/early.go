//go:build !go1.28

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
