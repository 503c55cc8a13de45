package wire

import (
	"math/rand/v2"
	"strconv"
	"testing"
)

func TestRecentNeverGivesTheValueOfAnotherKey(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var recent Recent[int]

	for range 20_000 {
		n := random.IntN(2000) // more keys than slots
		key := strconv.Itoa(n)
		if got, ok := recent.Get(key); ok && got != n {
			t.Fatalf("%s has the value %d", key, got)
		}

		recent.Put(key, n)
		if got, ok := recent.Get(key); !ok || got != n {
			t.Fatalf("right after Put, %s gives %d, %v", key, got, ok)
		}
	}
}
