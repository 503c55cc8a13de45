package scenario

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"runtime"
	"sync"
	"sync/atomic"

	"raftscope/engine"
	"raftscope/internal/base/memory"
	"raftscope/replay/grammar"
)

// trialRun is one of many runs of a scenario. A command that stops the run is a result: see Verdict.Stopped.
type trialRun struct {
	Verdict
	cluster grammar.Cluster
	err     error // the run says nothing about the scenario, for example because it was canceled or the disk is full
}

// runTrial runs a scenario with another cluster, and without a transcript.
func runTrial(ctx context.Context, f grammar.File, c grammar.Cluster, opt Options) trialRun {
	t := trialRun{cluster: c}
	if f.Cluster = c; ctx.Err() == nil {
		t.Verdict, t.err = Judge(ctx, &f, opt)
	}
	if t.Stopped != nil && !errors.Is(t.err, engine.ErrHost) {
		t.err = nil
	}
	t.err = cmp.Or(ctx.Err(), t.err)
	return t
}

// runTrials tries a scenario with each cluster, on all processors. The results come in the order of the clusters, and have
// no timelines. When the loop ends, so have all processes.
func runTrials(ctx context.Context, f *grammar.File, clusters []grammar.Cluster, opt Options) iter.Seq[trialRun] {
	return inParallel(ctx, len(clusters), func(ctx context.Context, i int) trialRun {
		t := runTrial(ctx, *f, clusters[i], opt)
		t.Kept = nil // many results can wait for one slow run
		return t
	})
}

// seedTrials yields own, the trial with the scenario's own seed. If the loop continues, the other seeds from 1 to last follow.
func seedTrials(ctx context.Context, f *grammar.File, own trialRun, last uint64, opt Options) iter.Seq[trialRun] {
	var others []grammar.Cluster
	for seed := uint64(1); seed <= last; seed++ {
		if c := f.Cluster; seed != c.Seed {
			c.Seed = seed
			others = append(others, c)
		}
	}
	return func(yield func(trialRun) bool) {
		if yield(own) {
			runTrials(ctx, f, others, opt)(yield)
		}
	}
}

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
