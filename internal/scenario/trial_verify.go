package scenario

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Verify repeats a run of a scenario until there are n runs, and reports whether all are equal. It prints where each run
// differs from the first, and then how many do not. Equal runs have the same events, and draw the same random numbers.
func Verify(ctx context.Context, f *grammar.File, first Verdict, n int, out io.Writer, opt Options) (bool, error) {
	equal := n
	for run := 2; run <= n; run++ {
		t := runTrial(ctx, *f, f.Cluster, opt)
		if t.err != nil {
			return false, fmt.Errorf("run %d of %d: %w", run, n, t.err)
		}
		switch {
		case t.Digest != first.Digest || t.Stopped != nil:
			equal--
			where := difference(ctx, first.Kept, t.Kept)
			fmt.Fprintf(out, "run %d differs from the first at %s%s\n", run, where, engine.WhyRunsDiffer(f.Cluster))
		case t.Status.Draws != first.Status.Draws:
			equal--
			fmt.Fprintf(out, "run %d differs from the first in the random numbers that it draws, but not yet in its events%s\n",
				run, engine.WhyRunsDiffer(f.Cluster))
		}
	}
	_, err := fmt.Fprintf(out, "= %d of %d runs are equal, digest %s\n", equal, n, first.Digest)
	return equal == n, err
}

// difference describes the first event that differs between the runs of two timelines.
func difference(ctx context.Context, a, b *replay.Timeline) string {
	x, y := window.NewCursor(ctx, a), window.NewCursor(ctx, b)
	defer x.Close()
	defer y.Close()
	i := 1
	for i < a.Events() && i < b.Events() && sm.SameEvent(x.Event(i), y.Event(i)) && x.Err() == nil {
		i++
	}
	in := func(t *replay.Timeline) string {
		if i >= t.Events() {
			return "the end"
		}
		around, err := window.LoadBetween(ctx, t.View(), i, i+1)
		if err = cmp.Or(x.Err(), y.Err(), err); err != nil {
			return human.OneLine(err)
		}
		return human.Instant(around.Timeline().Event(i).At) + " " + around.Timeline().Describe(i, false)
	}
	return fmt.Sprintf("event %d: %s, instead of %s", i+1, in(b), in(a))
}
