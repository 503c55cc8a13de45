package rundiff

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftscope/internal/testing/tier"
)

func randomKeys(r *rand.Rand, n, kinds int) []int {
	keys := make([]int, n)
	for i := range keys {
		keys[i] = r.IntN(kinds)
	}
	return keys
}

// valid checks that matches are in order, and have equal keys.
func valid(t *testing.T, a, b []int, matches []matchedPositions) {
	t.Helper()
	last := matchedPositions{-1, -1}
	for _, m := range matches {
		if m.a <= last.a || m.b <= last.b || a[m.a] != b[m.b] {
			t.Fatalf("%v follows %v", m, last)
		}
		last = m
	}
}

// TestMyersFindsTheMost compares with the textbook's longest common subsequence.
func TestMyersFindsTheMost(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		a, b := randomKeys(r, r.IntN(20), 1+r.IntN(12)), randomKeys(r, r.IntN(20), 6)
		var most [21][21]int
		for i := range a {
			for j := range b {
				if most[i+1][j+1] = max(most[i][j+1], most[i+1][j]); a[i] == b[j] {
					most[i+1][j+1] = most[i][j] + 1
				}
			}
		}
		matches, _ := myers(nil, a, b, matchedPositions{})
		valid(t, a, b, matches)
		valid(t, a, b, align(a, b))
		if len(matches) != most[len(a)][len(b)] {
			t.Fatalf("%v and %v: %d matches, want %d", a, b, len(matches), most[len(a)][len(b)])
		}
	}
}

func TestAlignLongLists(t *testing.T) {
	tier.Slow(t)
	const n = 100_000
	r := rand.New(rand.NewPCG(1, 2))
	unique, few := r.Perm(n), randomKeys(r, n, 10)
	var sprinkled []int
	for part := range slices.Chunk(few, 50) {
		sprinkled = append(append(sprinkled, part...), -1)
	}
	for _, tt := range []struct {
		name  string
		a, b  []int
		least int
	}{
		{"a long insertion", unique, slices.Insert(slices.Clone(unique), 5, slices.Repeat([]int{-1}, 5000)...), n},
		{"many insertions among few keys", few, sprinkled, n - 100},
		{"nothing in common", few, slices.Repeat([]int{-1}, n), 0},
	} {
		matches := align(tt.a, tt.b)
		valid(t, tt.a, tt.b, matches)
		if len(matches) < tt.least {
			t.Errorf("%s: %d matches, want at least %d", tt.name, len(matches), tt.least)
		}
	}
}
