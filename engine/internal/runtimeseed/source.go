package runtimeseed

import (
	"hash/fnv"
	"math/rand"
	"os"
	"runtime"
	"time"
)

// Source is the seed of one run. The zero value does not seed anything.
type Source struct {
	at    places
	turns uint64 // decides selects and timers
	draws uint64 // decides maps and math/rand
	aside state  // see SetAside

	isAside bool   // between SetAside and PutBack
	sum     uint64 // see Sum

	ask, back chan struct{} // to and from the goroutine of PutBackDuring; nil until it is needed
}

// New returns the source of a run and seeds the calling thread with it. Two runs with
// the same seed and different schedules draw the same random numbers, but their
// goroutines interleave differently.
func New(seed, schedule uint64) *Source {
	draws := mix(seed) | 1 // never zero
	s := &Source{at: usable(), turns: mix(draws ^ schedule), draws: draws}
	if s.at.reach() == OwnTimeouts {
		seedMathRand(draws)
	}
	s.Seed(0)
	s.sum = 0 // what came before the first seed is no part of the run
	return s
}

// seedMathRand gives the global functions of math/rand a generator of their own, without touching
// the runtime. Raft draws its timeouts from them. It takes 10 µs, so a run does it only once.
func seedMathRand(seed uint64) {
	os.Setenv("GODEBUG", os.Getenv("GODEBUG")+",randseednop=0")
	//lint:ignore SA1019 raft uses the global functions, so a local generator would not reach it
	rand.Seed(int64(seed))
}

// Who identifies a goroutine or a group of goroutines for [Source.Seed].
type Who uint64

// Name returns the Who with the given names.
func Name(names ...string) Who {
	h := fnv.New64a()
	for _, name := range names {
		h.Write([]byte(name))
		h.Write([]byte{0})
	}
	return Who(h.Sum64())
}

// Seed seeds the calling thread from the run's seed, the current virtual time and who. Call it last
// before returning into raft. Random numbers that were drawn before, for example for a log line,
// then have no effect on what raft does next.
func (s *Source) Seed(who Who) {
	if s.at.chacha8 != 0 {
		s.SeedAt(who, time.Now())
	}
}

// SeedAt repeats what Seed does at another time.
func (s *Source) SeedAt(who Who, t time.Time) {
	if s.at.chacha8 == 0 {
		return
	}
	s.addToSum()
	now := mix(uint64(t.UnixNano())) + uint64(who)
	s.at.set(s.turns^now, s.draws^now)
	s.at.skipFunctions()
}

// Sum returns a checksum of how far both generators had come before each seed. It changes with the number of draws, even if
// nothing depends on them. What is drawn while the generators are set aside does not count.
//
//go:norace
func (s *Source) Sum() uint64 { return s.sum }

// addToSum runs on all goroutines of a run. They take turns, but the race detector does not know that.
//
//go:norace
func (s *Source) addToSum() {
	if !s.isAside {
		s.sum = mix(s.sum ^ s.at.position())
	}
}

//go:norace
func (s *Source) markAside(is bool) { s.isAside = is }

// Quiet prepares the calling thread so that thousands of operations leave the runtime's caches
// alone. Otherwise, the first run of a program would draw more random numbers than the second. Call
// it before the first run.
func Quiet() {
	p := usable()
	p.setCheaprand(p.quiet)
}

// SetAside saves the state of the generators until PutBack. What the calling goroutine draws in
// between has no effect on the run.
func (s *Source) SetAside() {
	s.markAside(true)
	s.aside = s.at.state()
	s.at.setCheaprand(s.at.quiet)
}

// Rewind undoes all draws since SetAside. The generators stay set aside.
func (s *Source) Rewind() {
	s.at.setState(s.aside)
	s.at.setCheaprand(s.at.quiet)
}

// PutBack restores what SetAside saved, even on another thread.
func (s *Source) PutBack() {
	s.markAside(false)
	s.at.setState(s.aside)
	s.at.firstTurn()
	s.at.skipFunctions()
}

// PutBackDuring calls wait, which must block. What SetAside has saved is back as soon as it does, and is
// set aside again when it returns. So what wait draws before it blocks has no effect on the run, for example
// in a select. Otherwise, the run would depend on how often the caller waits.
func (s *Source) PutBackDuring(wait func()) {
	if s.ask == nil {
		s.ask, s.back = make(chan struct{}), make(chan struct{}, 1)
		go func() {
			for range s.ask {
				s.PutBack()
				s.back <- struct{}{}
			}
		}()
		runtime.Gosched() // so that it waits for the first call too
	}
	s.ask <- struct{}{} // the goroutine that was woken last runs first
	wait()
	<-s.back
	s.SetAside()
}

// Drawn says which of the runtime's generators a function has used.
type Drawn struct {
	Turns   bool // that of selects, timers and type assertions
	Numbers bool // that of maps and math/rand
}

// Observe calls f, which must not block or seed, and reports what it draws. A generator that s cannot seed counts as unused.
func (s *Source) Observe(f func()) Drawn {
	before := s.at.state()
	f()
	after := s.at.state()
	return Drawn{Turns: after.cheaprand != before.cheaprand, Numbers: after.chacha8 != before.chacha8}
}

// Isolate calls f, which must not let another goroutine run. What it draws has no effect on the run. Unlike SetAside,
// it works on any goroutine.
func (s *Source) Isolate(f func()) {
	defer s.at.setState(s.at.state())
	s.at.setCheaprand(s.at.quiet)
	f()
}

// Close ends the goroutine that PutBackDuring has started.
func (s *Source) Close() {
	if s.ask != nil {
		close(s.ask)
	}
}

// mix spreads the bits of x (the finalizer of splitmix64).
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
