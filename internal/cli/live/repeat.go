package live

import (
	"context"
	"fmt"

	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/tui"
)

// Repeat implements tui.Brancher.
func (p *Pool) Repeat(ctx context.Context, run replay.View, with grammar.Cluster, number int) (r tui.Repeated, err error) {
	j, err := p.journal(run)
	if err != nil {
		return r, plainError(fmt.Errorf("cannot repeat the run: %w", err))
	}
	v := j.With(with)
	p.varying.Store(v)
	defer p.varying.Store(nil)
	s, err := v.Run(ctx, p.SessionOptions())
	if err != nil {
		return r, plainError(fmt.Errorf("cannot repeat the run: %w", p.opt.Origin.Explain(err)))
	}
	record := p.recording(number)
	record.start(s)
	c, err := p.add(s, record)
	if err != nil {
		return r, err
	}
	if v.Ended != nil {
		c.(*cluster).report(v.Ended)
	}
	r = tui.Repeated{Run: s.Timeline(), Controller: c, Refused: v.Refused}
	for _, m := range v.Misfits {
		r.Misfits = append(r.Misfits, m.String())
	}
	return r, nil
}
