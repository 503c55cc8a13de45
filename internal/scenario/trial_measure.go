package scenario

import (
	"cmp"
	"context"
	"sync"

	"raftscope/internal/explain/health"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
)

// Measurement is what Measure has found out about one scenario.
type Measurement struct {
	Runs    []health.RunFigures // in the order of their seeds
	Misfits []Misfit            // each with the first seed that shows it
}

// Measure runs each of some variants of a scenario with some seeds, from its own on. Any goroutine may call done, after each run.
//
// A run that a command stops is a result. The error is ctx's, or says that this computer cannot continue. The runs that have
// ended are then returned too.
func Measure(ctx context.Context, original *grammar.File, variants []*grammar.File, seeds int, done func()) (all []Measurement, err error) {
	type result struct {
		variant int
		run     health.RunFigures
		misfits []Misfit
		err     error
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()

	originals := make([]func() seedCommands, seeds)
	for i := range originals {
		originals[i] = sync.OnceValue(func() seedCommands { return seedCommandsOf(ctx, withLaterSeed(original, i)) })
	}

	all = make([]Measurement, len(variants))
	// The variants take turns, so that each has about as many runs after an interruption.
	for r := range inParallel(ctx, len(variants)*seeds, func(ctx context.Context, i int) result {
		r := result{variant: i % len(variants)}
		round := i / len(variants)
		f := withLaterSeed(variants[r.variant], round)

		var own seedCommands
		if r.run, r.err = measure(ctx, f, &own.ran); r.err != nil {
			return r
		}
		if variants[r.variant] != original {
			own.written, _ = writtenActs(f)
			r.misfits = misfitsBetween(originals[round](), own, f.Cluster.Seed)
		}
		done()
		return r
	}) {
		if r.err != nil {
			err = cmp.Or(err, r.err)
			stop()
			continue
		}
		m := &all[r.variant]
		m.Runs = append(m.Runs, r.run)
		m.Misfits = appendNew(m.Misfits, r.misfits)
	}
	return all, err
}

func withLaterSeed(f *grammar.File, by int) *grammar.File {
	later := *f
	later.Cluster.Seed += uint64(by)
	return &later
}

// measure also notes what each command stood for.
func measure(ctx context.Context, f *grammar.File, ran *fileCommands) (health.RunFigures, error) {
	tally := new(health.Survey)
	t := runTrial(ctx, *f, f.Cluster, Options{tally: tally, acts: ran})
	if t.err != nil {
		return health.RunFigures{}, t.err
	}
	tally.KnownHistory = &t.History
	end := t.Kept.View().Later(t.Status.At)
	if err := tally.Add(ctx, window.Part{View: end, From: window.ExactFrom(t.Kept), Last: true}); err != nil {
		return health.RunFigures{}, err
	}
	r := health.FiguresOf(end, tally)
	r.RunResult = t.result()
	r.Seed = f.Cluster.Seed
	return r, nil
}
