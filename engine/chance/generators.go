package chance

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"runtime"
	"sync"
	"unsafe"

	_ "raftscope/engine/chance/early" // the caches must be equal before the first seed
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
// describes a processor.
type places struct {
	chacha8   uintptr
	cheaprand uintptr // a uint64; decides selects and timers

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

// errUnsupported means that the runtime's generators were not found or cannot be set.
var errUnsupported = errors.New("this Go runtime does not let raftscope set its random generators")

// find finds the generators once and checks that setting them works.
var find = sync.OnceValues(func() (places, error) {
	p, found := look()
	if !found || !p.obey() {
		return places{}, fmt.Errorf("%w: %s on %s/%s", errUnsupported, runtime.Version(), runtime.GOOS, runtime.GOARCH)
	}
	p.quiet = p.findQuiet()
	return p, nil
})

// look finds the offsets with the runtime's own type information.
func look() (at places, found bool) {
	m, p := runtimeType("m"), runtimeType("p")
	if m == nil || p == nil {
		return places{}, false
	}
	found = true
	place := func(in reflect.Type, name string, size uintptr) uintptr {
		f, ok := in.FieldByName(name)
		found = found && ok && f.Type.Size() == size
		return f.Offset
	}
	at = places{
		chacha8:   place(m, "chacha8", unsafe.Sizeof(chacha8{})),
		cheaprand: place(m, "cheaprand", 8),
		p:         place(m, "p", unsafe.Sizeof(uintptr(0))),
		schedtick: place(p, "schedtick", 4),
	}
	functions, ok := m.FieldByName("pcvalueCache")
	if !ok || functions.Type.Kind() != reflect.Struct {
		return places{}, false
	}
	at.functionsInUse = functions.Offset + place(functions.Type, "inUse", unsafe.Sizeof(int(0)))
	return at, found
}

// runtimeType returns a struct type of the runtime, or nil.
func runtimeType(name string) reflect.Type {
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
	m := getm()
	*(*uint64)(unsafe.Add(m, p.cheaprand)) = mix(turns)
	c := (*chacha8)(unsafe.Add(m, p.chacha8))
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
func (p places) state() state {
	m := getm()
	return state{*(*chacha8)(unsafe.Add(m, p.chacha8)), *(*uint64)(unsafe.Add(m, p.cheaprand))}
}

//go:norace
func (p places) setState(s state) {
	m := getm()
	*(*chacha8)(unsafe.Add(m, p.chacha8)) = s.chacha8
	*(*uint64)(unsafe.Add(m, p.cheaprand)) = s.cheaprand
}

// skipFunctions keeps the calling thread from drawing when it walks a stack.
//
//go:norace
func (p places) skipFunctions() { *(*int)(unsafe.Add(getm(), p.functionsInUse)) = 1 }

// firstTurn resets the schedtick of the calling thread's processor.
//
//go:norace
func (p places) firstTurn() {
	processor := *(*unsafe.Pointer)(unsafe.Add(getm(), p.p))
	*(*uint32)(unsafe.Add(processor, p.schedtick)) = 0
}

//go:norace
func (p places) setCheaprand(state uint64) {
	*(*uint64)(unsafe.Add(getm(), p.cheaprand)) = state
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

// obey reports whether equal seeds give equal picks, and different seeds different ones.
func (p places) obey() bool {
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

// sample returns what a select, a map and math/rand pick now.
func sample() (picked uint64) {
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
	for key := range map[uint64]bool{1: true, 2: true, 3: true, 4: true, 5: true} {
		picked = picked*7 + key
	}
	return picked ^ rand.Uint64()
}
