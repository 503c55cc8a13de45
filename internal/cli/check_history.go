package cli

import (
	"context"
	"io"
	"math"

	"raftscope/internal/explain/history"
	"raftscope/replay/window"
)

// checkCalls checks the history of a run with an index, up to a position.
func checkCalls(ctx context.Context, run *window.Run, to int) (history.CheckVerdict, error) {
	return history.Check(func(do func(window.Part) error) error { return run.Scan(ctx, 0, to, do) })
}

// rescan reads a run again for a history with too many keys for one pass. The first pass has kept nothing.
func (in *runFiles) rescan(ctx context.Context) history.RunScanner {
	return func(do func(window.Part) error) error {
		r, err := in.index(ctx, verified.Options, io.Discard, (*window.Reader).Read)
		if err != nil {
			return err
		}
		return r.run.Scan(ctx, 0, math.MaxInt, do)
	}
}
