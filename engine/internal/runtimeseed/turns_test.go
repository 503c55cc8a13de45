//go:build !race

// The race detector makes Go's scheduler random.

package runtimeseed_test

import (
	"fmt"
	"runtime"
	"testing"

	"raftscope/engine/internal/runtimeseed"
)

// TestTurns: goroutines that do not fit into a processor's queue run in a fixed order, whatever ran
// before.
func TestTurns(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	const many = 1000
	after := func(others int) (order []int) {
		s := runtimeseed.New(1, 0)
		s.SetAside()
		for range others {
			runtime.Gosched()
		}
		s.PutBack()
		came := make(chan int, many)
		for i := range many {
			go func() { came <- i }()
		}
		for range many {
			order = append(order, <-came)
		}
		return order
	}
	const tries = 61
	orders, same := map[string]int{}, 0
	for others := range tries {
		order := fmt.Sprint(after(others))
		orders[order]++
		same = max(same, orders[order])
	}
	if same < tries/2 { // a busy machine can interrupt some of them
		t.Errorf("only %d of %d orders are the same", same, tries)
	}
}
