package early

import "unsafe"

// state is the state of the runtime's generator (rand.go, cheaprand).
type state = uint32

const (
	step  state = 0x53c5ca59 // what each draw adds
	quiet state = 0x8b50b97e // the next 6000 draws fill no cache; initialization takes about 230
)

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
