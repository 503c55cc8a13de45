package scenario

import (
	"context"
	"iter"
	"runtime"
	"sync"
	"sync/atomic"

	"raftscope/internal/base/memory"
)

// runBytes is the memory to set aside for a run and its cluster. A long run stays near this, because its past is on disk.
const runBytes = 500 << 20

// inParallel calls run with 0 to n-1, on all processors that have memory for a run. The results come in that order. Once ctx has
// ended, run must return quickly. When the loop ends, so have all calls.
func inParallel[T any](ctx context.Context, n int, run func(ctx context.Context, i int) T) iter.Seq[T] {
	return func(yield func(T) bool) {
		var workers sync.WaitGroup
		defer workers.Wait()
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		results := make([]chan T, n)
		for i := range results {
			results[i] = make(chan T, 1)
		}
		var begun atomic.Int64
		for range min(int64(runtime.GOMAXPROCS(0)), max(memory.Tightest(0).Left/runBytes, 1)) {
			workers.Go(func() {
				for i := int(begun.Add(1)) - 1; i < n; i = int(begun.Add(1)) - 1 {
					results[i] <- run(ctx, i)
				}
			})
		}
		for _, result := range results {
			if !yield(<-result) {
				return
			}
		}
	}
}
