package scenario

import (
	"cmp"
	"context"
	"errors"
	"iter"

	"raftscope/engine"
	"raftscope/replay/grammar"
)

// trial is one of many runs of a scenario. A command that stops the run is a result: see Verdict.Stopped.
type trial struct {
	Verdict
	cluster grammar.Cluster
	err     error // the run says nothing about the scenario, for example because it was canceled or the disk is full
}

// try runs a scenario with another cluster, and without a transcript.
func try(ctx context.Context, f grammar.File, c grammar.Cluster, opt Options) trial {
	t := trial{cluster: c}
	if f.Cluster = c; ctx.Err() == nil {
		t.Verdict, t.err = Judge(ctx, &f, opt)
	}
	if t.Stopped != nil && !errors.Is(t.err, engine.ErrHost) {
		t.err = nil
	}
	t.err = cmp.Or(ctx.Err(), t.err)
	return t
}

// trials tries a scenario with each cluster, on all processors. The results come in the order of the clusters, and have
// no timelines. When the loop ends, so have all processes.
func trials(ctx context.Context, f *grammar.File, clusters []grammar.Cluster, opt Options) iter.Seq[trial] {
	return inParallel(ctx, len(clusters), func(ctx context.Context, i int) trial {
		t := try(ctx, *f, clusters[i], opt)
		t.Kept = nil // many results can wait for one slow run
		return t
	})
}

// seedTrials yields own, the trial with the scenario's own seed. If the loop continues, the other seeds from 1 to last follow.
func seedTrials(ctx context.Context, f *grammar.File, own trial, last uint64, opt Options) iter.Seq[trial] {
	var others []grammar.Cluster
	for seed := uint64(1); seed <= last; seed++ {
		if c := f.Cluster; seed != c.Seed {
			c.Seed = seed
			others = append(others, c)
		}
	}
	return func(yield func(trial) bool) {
		if yield(own) {
			trials(ctx, f, others, opt)(yield)
		}
	}
}
