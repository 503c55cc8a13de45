package history

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
)

// manyKeys makes 10,000 calls on 10 keys by 20 concurrent clients.
func manyKeys(ops string, unknown float64) []*simulated {
	rnd := rand.New(rand.NewPCG(1, 2))
	var all []*simulated
	for k := range 10 {
		all = append(all, simulate(rnd, 1000, 20, fmt.Sprintf("k%d", k), ops, unknown)...)
	}
	slices.SortStableFunc(all, func(a, b *simulated) int { return cmp.Compare(a.start, b.start) })
	return all
}

// BenchmarkCheck checks 10,000 calls on 10 keys. Each key has 20 concurrent clients.
func BenchmarkCheck(b *testing.B) {
	for _, c := range []struct {
		name, ops string
		unknown   float64
	}{{"set-get", "SSgg", 0}, {"set-get-unknown", "SSgg", 0.05}, {"incr-unknown", "iig", 0.05}, {"append", "Ag", 0}, {"mixed", "Sgcd", 0.02}} {
		b.Run(c.name, func(b *testing.B) {
			h := historyOf(b, manyKeys(c.ops, c.unknown))
			b.ResetTimer()
			b.ReportAllocs()
			for range b.N {
				k := &orderChecker{left: budget}
				if v := k.check(h); v.Result != Linearizable {
					b.Fatal(v.Lines())
				}
				b.ReportMetric(float64(budget-k.left)/float64(len(h.Calls)), "steps/call")
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*len(h.Calls)), "ns/call")
		})
	}
}

// BenchmarkOf reads the calls from the events.
func BenchmarkOf(b *testing.B) {
	v := played(manyKeys("SSgg", 0)).view(b)
	b.ReportAllocs()
	for b.Loop() {
		Of(v)
	}
}

// BenchmarkBlame finds the contradiction in a history of 1,000 calls.
func BenchmarkBlame(b *testing.B) {
	all := simulate(rand.New(rand.NewPCG(1, 2)), 1000, 20, "x", "SSgg", 0.02)
	const after = 1_000_000 // all other calls
	all = append(all, &simulated{command: "set x last", result: "last", start: after, end: after + 1, index: after},
		&simulated{command: "get x", result: "v3", start: after + 2, end: after + 3})
	h := historyOf(b, all)
	for b.Loop() {
		if v := h.Check(); v.OK() {
			b.Fatal(v.Lines())
		}
	}
}
