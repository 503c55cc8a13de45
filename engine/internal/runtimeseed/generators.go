package runtimeseed

import (
	"math/bits"
	"math/rand/v2"
	"reflect"
	"runtime"
	"sync"
	"unsafe"

	_ "raftscope/engine/internal/runtimeseed/early" // the caches must be equal before the first seed
)

// chacha8 has the layout of the runtime's generator for maps and math/rand
// (internal/chacha8rand, State).
type chacha8 struct {
	block   [32]uint64 // random numbers that are ready
	seed    [4]uint64  // of the next block
	next    uint32     // in block
	ready   uint32     // in block
	counter uint32     // of blocks since the last new seed
}

// places are offsets in two structs of the runtime: m, which describes a thread, and p, which
// describes a processor. A generator that cannot be set has the offset zero, and is left alone.
type places struct {
	chacha8   uintptr // decides maps and math/rand
	cheaprand uintptr // decides selects and timers; the fields below are only valid with it
	narrow    bool    // cheaprand is a uint32. On 32-bit systems, it is a uint64

	// The runtime also draws when it adds a function to its cache for stack walks (symtab.go,
	// pcvalue), for example when a stack grows. While this counter, pcvalueCache.inUse, is above
	// zero, it does not use the cache and does not draw.
	functionsInUse uintptr

	// It also draws when a type assertion to an interface misses its cache (iface.go, typeAssert).
	// This is a state of cheaprand in which thousands of draws leave that cache alone.
	quiet uint64

	// If a processor's queue is full, further goroutines wait in a global queue. The scheduler
	// looks there whenever schedtick, a uint32, is a multiple of 61 (proc.go, findRunnable).
	p         uintptr // in m
	schedtick uintptr // in p
}

// Go keeps the next three symbols for programs that link to them (go.dev/issue/67401). So this
// package also builds with a release that it does not know.

// getm returns the m of the calling thread. It is outside the heap and never moves.
//
//go:linkname getm runtime.getm
func getm() unsafe.Pointer

// cheaprand draws from the calling thread's generator.
//
//go:linkname cheaprand runtime.cheaprand
func cheaprand() uint32

// typesByString returns the program's types with this name.
//
//go:linkname typesByString reflect.typesByString
func typesByString(s string) []unsafe.Pointer

// find finds the generators once, and keeps those that obey.
var find = sync.OnceValue(func() places {
	p := look(RuntimeType("m"), RuntimeType("p"))
	if !p.obey(sampleDraws) {
		return places{} // selects alone are of no use: any map could shift them
	}
	if !p.obey(sampleTurns) {
		return places{chacha8: p.chacha8}
	}
	p.quiet = p.findQuiet()
	return p
})

// look finds the offsets with the type information of the runtime's m and p, which may be nil.
func look(m, p reflect.Type) places {
	found := true
	place := func(in reflect.Type, name string, size uintptr) uintptr {
		f := field(in, name)
		found = found && f.Type != nil && f.Type.Size() == size
		return f.Offset
	}
	at := places{chacha8: place(m, "chacha8", unsafe.Sizeof(chacha8{}))}
	if !found || !sameLayout(field(m, "chacha8").Type, reflect.TypeFor[chacha8]()) {
		return places{}
	}
	state := field(m, "cheaprand")
	if wide := field(m, "cheaprand64"); bits.UintSize == 32 && wide.Type != nil {
		state = wide // the runtime draws from this one there
	}
	at.cheaprand, at.narrow = state.Offset, state.Type == reflect.TypeFor[uint32]()
	functions := field(m, "pcvalueCache")
	at.functionsInUse = functions.Offset + place(functions.Type, "inUse", unsafe.Sizeof(int(0)))
	at.p = place(m, "p", unsafe.Sizeof(uintptr(0)))
	at.schedtick = place(p, "schedtick", 4)
	if !found || !at.narrow && state.Type != reflect.TypeFor[uint64]() {
		return places{chacha8: at.chacha8}
	}
	return at
}

// sameLayout reports whether a type is a struct whose fields have the same types as ours, in the same order.
func sameLayout(theirs, ours reflect.Type) bool {
	if theirs.Kind() != reflect.Struct || theirs.NumField() != ours.NumField() {
		return false
	}
	for i := range ours.NumField() {
		if theirs.Field(i).Type != ours.Field(i).Type {
			return false
		}
	}
	return true
}

// field returns a field of a struct. Its Type is nil if there is none.
func field(in reflect.Type, name string) (f reflect.StructField) {
	if in != nil && in.Kind() == reflect.Struct {
		f, _ = in.FieldByName(name)
	}
	return f
}

// RuntimeType returns a struct type of the runtime, or nil.
func RuntimeType(name string) reflect.Type {
	for _, t := range typesByString("*runtime." + name) {
		// An interface begins with a pointer to its type.
		ptr := reflect.TypeOf(*(*any)(unsafe.Pointer(&[2]unsafe.Pointer{t, nil})))
		if ptr.Elem().Kind() == reflect.Struct {
			return ptr.Elem()
		}
	}
	return nil
}

// set seeds the generators of the calling thread: turns for selects and timers, draws for maps and
// math/rand. Only the calling thread uses its m, but the race detector does not know that.
//
//go:norace
func (p places) set(turns, draws uint64) {
	p.setCheaprand(mix(turns))
	if p.chacha8 == 0 {
		return
	}
	c := (*chacha8)(unsafe.Add(getm(), p.chacha8))
	for i := range c.seed {
		c.seed[i] = mix(draws + uint64(i))
	}
	c.next, c.ready, c.counter = 0, 0, 0 // the next draw makes a new block
}

// state is the state of both generators.
type state struct {
	chacha8   chacha8
	cheaprand uint64
}

//go:norace
func (p places) state() (s state) {
	m := getm()
	if p.chacha8 != 0 {
		s.chacha8 = *(*chacha8)(unsafe.Add(m, p.chacha8))
	}
	if p.narrow {
		s.cheaprand = uint64(*(*uint32)(unsafe.Add(m, p.cheaprand)))
	} else if p.cheaprand != 0 {
		s.cheaprand = *(*uint64)(unsafe.Add(m, p.cheaprand))
	}
	return s
}

// position returns a hash of how far both generators have come. It leaves out the block, which is stale after a seed.
func (p places) position() uint64 {
	s := p.state()
	c := &s.chacha8
	return mix(s.cheaprand) ^ c.seed[0] ^ uint64(c.counter)<<32 ^ uint64(c.next)
}

//go:norace
func (p places) setState(s state) {
	if p.chacha8 != 0 {
		*(*chacha8)(unsafe.Add(getm(), p.chacha8)) = s.chacha8
	}
	p.setCheaprand(s.cheaprand)
}

// skipFunctions keeps the calling thread from drawing when it walks a stack.
//
//go:norace
func (p places) skipFunctions() {
	if p.cheaprand != 0 {
		*(*int)(unsafe.Add(getm(), p.functionsInUse)) = 1
	}
}

// firstTurn resets the schedtick of the calling thread's processor.
//
//go:norace
func (p places) firstTurn() {
	if p.cheaprand != 0 {
		processor := *(*unsafe.Pointer)(unsafe.Add(getm(), p.p))
		*(*uint32)(unsafe.Add(processor, p.schedtick)) = 0
	}
}

//go:norace
func (p places) setCheaprand(state uint64) {
	if p.narrow {
		*(*uint32)(unsafe.Add(getm(), p.cheaprand)) = uint32(state)
	} else if p.cheaprand != 0 {
		*(*uint64)(unsafe.Add(getm(), p.cheaprand)) = state
	}
}

// findQuiet returns a state after which about 6000 draws leave the type cache alone. The root
// goroutine needs about 200. The runtime adds to the cache at one draw in 1024.
func (p places) findQuiet() (quiet uint64) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	const draws = 1 << 19
	p.setCheaprand(1)
	state, n, most := uint64(1), 0, 0
	for range draws {
		n++
		if cheaprand()&1023 != 0 {
			continue
		}
		if n > most {
			quiet, most = state, n
		}
		state, n = p.state().cheaprand, 0
	}
	return quiet
}

// obey reports whether equal seeds give equal samples, and different seeds different ones.
func (p places) obey(sample func() uint64) bool {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	const seeds, tries = 8, 10
	picks := map[uint64]bool{}
	for seed := range uint64(seeds) {
		same := false
		// A runtime lock that another thread holds costs one extra draw, so a single
		// difference proves nothing.
		for try := 0; try < tries && !same; try++ {
			p.set(seed, seed)
			first := sample()
			p.set(seed, seed)
			same = sample() == first
			picks[first] = true
		}
		if !same {
			return false
		}
	}
	return len(picks) >= seeds
}

// sampleTurns returns what selects pick now.
func sampleTurns() (picked uint64) {
	const picks = 24
	a, b := make(chan int, picks), make(chan int, picks)
	for i := range picks {
		a <- i
		b <- i
	}
	for range picks {
		picked <<= 1
		select {
		case <-a:
		case <-b:
			picked++
		}
	}
	return picked
}

// sampleDraws returns what a map and math/rand pick now.
func sampleDraws() (picked uint64) {
	for key := range map[uint64]bool{1: true, 2: true, 3: true, 4: true, 5: true} {
		picked = picked*7 + key
	}
	return picked ^ rand.Uint64()
}
