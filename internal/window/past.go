package window

import (
	"context"

	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
)

var _ parts.Past = place{}

func (p place) Own() int { return p.own }

func (p place) Whole() any { return p.run }

func (p place) Load(ctx context.Context, from, to int) (*replay.Timeline, error) {
	return p.run.Load(ctx, from, to)
}

func (p place) Scan(ctx context.Context, from, to int, do func(Part) error) error {
	return p.run.Scan(ctx, from, to, do)
}

func (place) Events(ctx context.Context, v replay.View, skip int, do func([]sm.Event) error) error {
	return Events(ctx, v, skip, do)
}

func (place) Commands(v replay.View, from int) (all []parts.Command) {
	for _, c := range Commands(v, from) {
		all = append(all, parts.Command(c))
	}
	return all
}

func (place) With(ctx context.Context, v replay.View, refs ...cond.Ref) (replay.View, bool, error) {
	return With(ctx, v, refs...)
}
