package scenario

import (
	"cmp"
	"context"

	"raftscope/internal/explain/health"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
)

// Measure runs each scenario with some seeds, from its own on. It returns the figures of each scenario's runs, in the order of
// their seeds. Any goroutine may call done, after each run.
//
// A run that a command stops is a result. The error is ctx's, or says that this computer cannot continue. The runs that have
// ended are then returned too.
func Measure(ctx context.Context, files []*grammar.File, seeds int, done func()) (runs [][]health.RunFigures, err error) {
	type result struct {
		file int
		run  health.RunFigures
		err  error
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	runs = make([][]health.RunFigures, len(files))
	// The scenarios take turns, so that each has about as many runs after an interruption.
	for r := range inParallel(ctx, len(files)*seeds, func(ctx context.Context, i int) result {
		f := *files[i%len(files)]
		f.Cluster.Seed += uint64(i / len(files))
		run, err := measure(ctx, &f)
		if err == nil {
			done()
		}
		return result{i % len(files), run, err}
	}) {
		if r.err == nil {
			runs[r.file] = append(runs[r.file], r.run)
		} else {
			err = cmp.Or(err, r.err)
			stop()
		}
	}
	return runs, err
}

func measure(ctx context.Context, f *grammar.File) (health.RunFigures, error) {
	tally := new(health.Survey)
	t := try(ctx, *f, f.Cluster, Options{tally: tally})
	if t.err != nil {
		return health.RunFigures{}, t.err
	}
	end := t.Kept.View().Later(t.Status.At)
	if err := tally.Add(ctx, window.Part{View: end, From: window.Own(t.Kept), Last: true}); err != nil {
		return health.RunFigures{}, err
	}
	r := health.FiguresOf(end, tally)
	r.Result = t.result()
	r.Seed = f.Cluster.Seed
	return r, nil
}
