package draw_test

import (
	"io"
	"testing"

	"raftscope/internal/draw"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// BenchmarkPictures draws pictures and writes them as SVG, and as PNG at scale 2.
func BenchmarkPictures(b *testing.B) {
	v := scenariotest.Run(b, "truncation").View()
	many := scenariotest.Run(b, "figure7").View() // seven nodes
	tree := func(v replay.View, root replay.MachineView) func() *draw.Scene {
		return func() *draw.Scene { return draw.Tree(v, root.Machine, draw.Options{Unfold: true}) }
	}
	for _, p := range []struct {
		name string
		draw func() *draw.Scene
	}{
		{"vote", tree(v, v.Newest(catalog.Vote, "n1"))},
		{"write", tree(v, v.Exec(5))},
		{"large election", tree(many, many.Newest(catalog.Election, "n1"))},
		{"messages", func() *draw.Scene { return messagesOf(b, v, 0, 0, draw.Options{}) }},
		{"logs", func() *draw.Scene { return draw.Logs([]replay.View{v}, draw.Options{}) }},
	} {
		b.Run(p.name+"/svg", func(b *testing.B) {
			for b.Loop() {
				p.draw().SVG(draw.Auto)
			}
		})
		b.Run(p.name+"/png", func(b *testing.B) {
			for b.Loop() {
				if err := p.draw().PNG(io.Discard, draw.Light, 2); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
