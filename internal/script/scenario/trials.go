package scenario

import (
	"context"
	"errors"
	"io"
	"iter"

	"raftscope/engine"
	"raftscope/internal/grammar"
)

// try runs a scenario with another cluster, as one of many runs and without a transcript. A command that stops the run
// is a result: see Verdict.Stopped. An error means that the run says nothing about the scenario, for example because
// ctx has ended or the disk is full.
func try(ctx context.Context, f grammar.File, c grammar.Cluster, opt Options) (Verdict, error) {
	if err := ctx.Err(); err != nil {
		return Verdict{}, err
	}
	f.Cluster = c
	v, err := Run(ctx, &f, io.Discard, opt)
	switch {
	case ctx.Err() != nil:
		return v, ctx.Err()
	case v.Stopped != nil && !errors.Is(err, engine.ErrHost):
		return v, nil
	}
	return v, err
}

// trial is what try has returned for a cluster.
type trial struct {
	cluster grammar.Cluster
	verdict Verdict // without its timeline
	err     error
}

// trials tries a scenario with each cluster, on all processors. A failed expectation stops a run. The results come in
// the order of the clusters. When the loop ends, so have all processes.
func trials(ctx context.Context, f *grammar.File, clusters []grammar.Cluster) iter.Seq[trial] {
	return inParallel(ctx, len(clusters), func(ctx context.Context, i int) trial {
		v, err := try(ctx, *f, clusters[i], Options{failFast: true})
		v.Kept = nil // many results can wait for one slow run
		return trial{clusters[i], v, err}
	})
}
