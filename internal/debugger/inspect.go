package debugger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/charmbracelet/x/term"

	"raftscope/engine"
	"raftscope/internal/source"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

var _ source.Target = (*Pool)(nil)

// Stack implements source.Target.
func (p *Pool) Stack(ctx context.Context, in replay.View, event int) (source.Stack, error) {
	if err := p.mayLook(in.Timeline().At(event + 1)); err != nil {
		return nil, err
	}
	stack, err := p.stackReader.Stack(ctx, in, event)
	return stack, p.lookError(err)
}

// presentLasts is how old a moment on the wall clock may be, and still count as the present.
const presentLasts = sm.Time(time.Second / 2)

// Node implements source.Target. On the wall clock, it only knows the present.
func (p *Pool) Node(ctx context.Context, at replay.View, name string) (source.Node, error) {
	if c := p.clusterOf(at.Timeline()); c != nil && at.Timeline().WallClock() && at.Timeline().Now()-at.Now() <= presentLasts {
		n, err := c.present(name)
		return n, p.lookError(err)
	}
	if err := p.mayLook(at); err != nil {
		return source.Node{}, err
	}
	n, err := p.stackReader.Node(ctx, at, name)
	return n, p.lookError(err)
}

// mayLook says why the run cannot or may not be repeated up to a moment, or returns nil.
func (p *Pool) mayLook(at replay.View) error {
	if err := cmp.Or(p.opt.Origin.check(at), p.opt.Refuse(at)); err != nil {
		return plainError(fmt.Errorf("cannot look into raft: %w", err))
	}
	return nil
}

func (p *Pool) lookError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, engine.ErrDiverged):
		err = fmt.Errorf("cannot look into raft: %w", p.opt.Origin.Explain(err))
	}
	return plainError(err)
}

// clusterOf returns the cluster of a run, or nil.
func (p *Pool) clusterOf(run *replay.Timeline) *liveCluster {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.all {
		if c.currentSession().Run() == window.RunOf(run) {
			return c
		}
	}
	return nil
}

// present returns a node on the wall clock, once no command runs.
func (c *liveCluster) present(name string) (source.Node, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.unfollow()
	defer c.follow()
	return c.session.Present(name)
}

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
