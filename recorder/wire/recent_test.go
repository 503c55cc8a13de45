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
		if got, ok := Recall(&recent, key); ok && got != n {
			t.Fatalf("%s has the value %d", key, got)
		}

		Remember(&recent, key, n)
		if got, ok := Recall(&recent, key); !ok || got != n {
			t.Fatalf("right after Remember, %s gives %d, %v", key, got, ok)
		}
	}
}
