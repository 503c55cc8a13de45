package live

import (
	"context"
	"io"

	"raftscope/replay"
	"raftscope/tui"
)

// Debug returns Delve for an event, which is a position in the run.
func (p *Pool) Debug(ctx context.Context, run *replay.Timeline, event int) (tui.Debugger, error) {
	if err := p.mayLook(run.At(event + 1)); err != nil {
		return nil, err
	}
	d, err := p.looker.Delve(ctx, run, event)
	if err != nil {
		return nil, p.lookError(err)
	}
	return func(ctx context.Context, in io.Reader, out io.Writer) error {
		return p.lookError(d.Run(ctx, in, out))
	}, nil
}
