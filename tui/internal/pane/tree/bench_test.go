package tree_test

import (
	"testing"

	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
)

// frames returns a function that draws one frame, each time of another moment.
func frames(t *replay.Timeline, listing bool, verbs ...keys.Verb) func() {
	p, s := tree.New(), scene(t.View(), t.View().LastExec().Machine)
	if listing {
		s.Subject = 0
	}
	press(p, s, verbs...)
	g, i := grid.New(140, 40), 0
	return func() {
		i++
		s.View = t.At(t.Events() - i%64)
		p.Draw(g.All(), s, true)
	}
}

func BenchmarkDraw(b *testing.B) {
	t := timelinetest.Large(b, 1_000_000)
	for _, c := range []struct {
		name string
		draw func()
	}{
		{"tree", frames(t, false)},
		{"list", frames(t, true)},
		{"list-end", frames(t, true, pane.Bottom)},
		{"list-all", frames(t, true, pane.Fold, pane.Bottom)},
	} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				c.draw()
			}
		})
	}
}
