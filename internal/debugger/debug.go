package debugger

import (
	"context"
	"io"
	"os"

	"github.com/charmbracelet/x/term"

	"raftscope/replay"
)

// Debug returns Delve for an event, which is a position in the run.
func (p *Pool) Debug(ctx context.Context, run *replay.Timeline, event int) (Delve, error) {
	if err := p.mayLook(run.At(event + 1)); err != nil {
		return nil, err
	}
	d, err := p.stackReader.Delve(ctx, run, event)
	if err != nil {
		return nil, p.lookError(err)
	}
	return func(ctx context.Context, in io.Reader, out io.Writer) error {
		if f, ok := in.(*os.File); ok {
			if before, err := term.GetState(f.Fd()); err == nil {
				defer term.Restore(f.Fd(), before) // a killed Delve leaves it raw
			}
		}
		return p.lookError(d.Run(ctx, in, out))
	}, nil
}

// Delve uses the terminal until the user quits it, or ctx ends.
type Delve func(ctx context.Context, in io.Reader, out io.Writer) error
