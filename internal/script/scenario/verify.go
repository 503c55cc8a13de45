package scenario

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"raftscope/engine"
	"raftscope/internal/base/human"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/sm"
)

// Verification counts the runs that were equal to the first.
type Verification struct {
	Runs, Equal int
	Digest      string // of the first run
}

// Verify runs a scenario n times. The first run's transcript goes to first. For each run
// that differs from it, out gets a line that says where. Verify stops at the first error of
// a run.
func Verify(ctx context.Context, f *grammar.File, n int, first, out io.Writer, opt Options) (Verdict, Verification, error) {
	verdict, err := Run(ctx, f, first, opt)
	if err != nil {
		return verdict, Verification{}, err
	}
	v := Verification{Runs: 1, Equal: 1, Digest: verdict.Digest}
	for v.Runs < n {
		again, err := Run(ctx, f, io.Discard, opt)
		if err != nil {
			return verdict, v, fmt.Errorf("run %d of %d: %w", v.Runs+1, n, err)
		}
		v.Runs++
		if again.Digest == verdict.Digest {
			v.Equal++
			continue
		}
		fmt.Fprintf(out, "run %d differs from the first at %s%s\n", v.Runs, difference(ctx, verdict.Kept, again.Kept), engine.WhyRunsDiffer(f.Cluster))
	}
	return verdict, v, nil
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
		around, err := parts.Load(ctx, t.View(), i, i+1)
		if err = cmp.Or(x.Err(), y.Err(), err); err != nil {
			return human.OneLine(err)
		}
		return human.Instant(around.Timeline().Event(i).At) + " " + around.Timeline().Describe(i, false)
	}
	return fmt.Sprintf("event %d: %s, instead of %s", i+1, in(b), in(a))
}
