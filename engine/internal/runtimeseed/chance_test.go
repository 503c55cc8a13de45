package runtimeseed_test

import (
	"math/rand/v2"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/engine/internal/runtimeseed"
)

// TestReproducible fails if a new Go release has its generators elsewhere.
func TestReproducible(t *testing.T) {
	if err := runtimeseed.Reproducible(); err != nil {
		t.Fatal(err)
	}
}

// tries is how many times a test tries to get equal picks. A runtime lock that another thread holds
// costs an extra draw. Raftscope's process has no such threads.
const tries = 5

// picks returns what selects and math/rand pick right after Seed.
func picks(s *runtimeseed.Source, who runtimeseed.Who) (picked, draws uint64) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	s.Seed(who)
	draws = rand.Uint64()
	return selects(), draws
}

// selects returns what 32 selects pick.
func selects() (picked uint64) {
	const n = 32
	a, b := make(chan bool, n), make(chan bool, n)
	for range n {
		a <- true
		b <- true
	}
	for range n {
		picked <<= 1
		select {
		case <-a:
		case <-b:
			picked++
		}
	}
	return picked
}

func TestSource(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // so that no time passes between two calls
		me := runtimeseed.Name("me")
		picks(runtimeseed.New(1, 0), me) // a stack that grows for the first time draws, too
		selects, draws := picks(runtimeseed.New(1, 0), me)
		for _, c := range []struct {
			name                   string
			source                 *runtimeseed.Source
			who                    runtimeseed.Who
			after                  time.Duration
			sameSelects, sameDraws bool
		}{
			{"the same", runtimeseed.New(1, 0), me, 0, true, true},
			{"another schedule", runtimeseed.New(1, 1), me, 0, false, true},
			{"another seed", runtimeseed.New(2, 0), me, 0, false, false},
			{"another goroutine", runtimeseed.New(1, 0), runtimeseed.Name("m", "e"), 0, false, false},
			{"another instant", runtimeseed.New(1, 0), me, time.Nanosecond, false, false},
		} {
			time.Sleep(c.after)
			s, d := picks(c.source, c.who)
			for try := 0; try < tries && s != selects && c.sameSelects; try++ {
				selects, _ = picks(runtimeseed.New(1, 0), me)
				s, d = picks(c.source, c.who)
			}
			if (s == selects) != c.sameSelects || (d == draws) != c.sameDraws {
				t.Errorf("%s: the same selects %v, want %v; the same draws %v, want %v", c.name, s == selects, c.sameSelects, d == draws, c.sameDraws)
			}
		}
	})
}

// deep grows the stack, for which the runtime would draw.
func deep(depth int) {
	runtime.Callers(0, make([]uintptr, 64))
	if depth > 0 {
		deep(depth - 1)
	}
}

// TestSetAside: what happens between SetAside and PutBack has no effect on later picks.
func TestSetAside(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // so that no time passes
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		after := func(aside func()) uint64 {
			for seed := range uint64(10) {
				s := runtimeseed.New(seed, 0)
				s.SetAside()
				aside()
				s.PutBack()
			}
			deep(2)
			return selects()
		}
		for _, depth := range []int{10, 20} {
			want, got := uint64(0), uint64(1)
			for try := 0; try < tries && got != want; try++ {
				want, got = after(func() {}), after(func() { deep(depth) })
			}
			if got != want {
				t.Errorf("after a stack %d deep, selects pick %b instead of %b", depth, got, want)
			}
		}
	})
}

func TestObserveAndIsolate(t *testing.T) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	s := runtimeseed.New(1, 0)
	both := func() { selects(); rand.Uint64() }
	for _, c := range []struct {
		name string
		f    func()
		want runtimeseed.Drawn
	}{
		{"nothing", func() {}, runtimeseed.Drawn{}},
		{"a select", func() { selects() }, runtimeseed.Drawn{Turns: true}},
		{"math/rand", func() { rand.Uint64() }, runtimeseed.Drawn{Numbers: true}},
		{"both, isolated", func() { s.Isolate(both) }, runtimeseed.Drawn{}},
	} {
		got := s.Observe(c.f)
		for try := 0; try < tries && got != c.want; try++ {
			got = s.Observe(c.f)
		}
		if got != c.want {
			t.Errorf("%s: got %+v, want %+v", c.name, got, c.want)
		}
	}
}

func BenchmarkSeed(b *testing.B) {
	s, me := runtimeseed.New(1, 0), runtimeseed.Name("me")
	for b.Loop() {
		s.Seed(me)
	}
}
