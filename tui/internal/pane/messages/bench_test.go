package messages

import (
	"testing"

	"raftscope/internal/testing/timelinetest"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// BenchmarkDraw draws the view over a run of a million machines, each time another moment.
func BenchmarkDraw(b *testing.B) {
	t := timelinetest.Large(b, 1_000_000)
	for name, moved := range map[string]bool{"now": false, "earlier": true} {
		b.Run(name, func(b *testing.B) {
			p, g, s := &Pane{}, grid.New(200, 36), sceneAt(t.View())
			p.Draw(g.All(), s, true)
			if moved {
				p.Do(pane.Top, s)
			}
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				s.View = t.At(t.Events() - i%64)
				p.Headline(s)
				g.Clear()
				p.Draw(g.All(), s, true)
			}
		})
	}
}
