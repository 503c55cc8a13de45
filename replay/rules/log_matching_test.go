package rules_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

func TestMismatchFollowsTheDefinition(t *testing.T) {
	rnd := rand.New(rand.NewPCG(1, 0))
	draw := func() []uint64 {
		terms := []uint64{1}
		for i := range rnd.IntN(7) {
			terms = append(terms, terms[i]+rnd.Uint64N(2))
		}
		return terms
	}

	for range 500 {
		a := draw()
		b := draw()
		want := false
		for i := range min(len(a), len(b)) {
			want = want || a[i] == b[i] && !slices.Equal(a[:i], b[:i])
		}
		got := rules.MismatchOf(map[string]catalog.ForgedLog{"n1": {First: 1, Terms: a}, "n2": {}, "n3": {First: 1, Terms: b}})
		if got.Exists() != want {
			t.Fatalf("%v and %v: %#v", a, b, got)
		}
	}
}
