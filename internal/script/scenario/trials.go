package scenario

import (
	"context"
	"errors"
	"io"
	"iter"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
)

// trial is the result of a scenario with another cluster.
type trial struct {
	cluster grammar.Cluster
	stopped *PlaceError // the first expectation or command that failed; nil if the run reached its end
	broken  string      // the unexpected violations at the end
	err     error       // the run says nothing about the scenario, for example because the disk is full
}

func (t trial) passed() bool { return t.stopped == nil && t.broken == "" && t.err == nil }

// try runs a scenario with another cluster, up to its first failure.
func try(ctx context.Context, f grammar.File, c grammar.Cluster) trial {
	f.Cluster = c
	v, err := Run(ctx, &f, io.Discard, Options{failFast: true})
	t := trial{cluster: c}
	switch {
	case ctx.Err() != nil:
		t.err = ctx.Err()
	case err != nil && (errors.Is(err, engine.ErrHost) || !errors.As(err, &t.stopped)):
		t.err = err
	case err == nil && v.Violations > 0:
		t.broken = "it has " + human.Plural(v.Violations, "unexpected violation")
	case err == nil && !v.OK():
		t.broken = "its history is not linearizable"
	}
	return t
}

// trials tries a scenario with each cluster, on all processors. The results come in the order of the clusters. When the
// loop ends, so have all processes.
func trials(ctx context.Context, f *grammar.File, clusters []grammar.Cluster) iter.Seq[trial] {
	return inParallel(ctx, len(clusters), func(ctx context.Context, i int) trial {
		if err := ctx.Err(); err != nil {
			return trial{err: err}
		}
		return try(ctx, *f, clusters[i])
	})
}
