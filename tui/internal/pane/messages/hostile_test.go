//go:build slow

package messages

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// TestHostile draws runs that make no sense in all sizes, while keys are pressed. Exactly one row is marked.
func TestHostile(t *testing.T) {
	tier.Slow(t)
	verbs := slices.Concat(Keys.Bindings, pane.Motion.Bindings)
	for seed := range uint64(tier.Size(10)) {
		r := rand.New(rand.NewPCG(seed, 0))
		tl := timelinetest.Hostile(t, r, 1+r.IntN(40))
		p := &Pane{}
		for range 50 {
			s := sceneAt(tl.At(r.IntN(tl.Events() + 1)))
			s.Selected, s.Alias = sm.ID(r.IntN(300)), pane.NewAliases(tl.View().Nodes())
			w, h := r.IntN(210), r.IntN(62)
			g := grid.New(w, h)
			p.Do(verbs[r.IntN(len(verbs))].Verb, s)
			p.Click(r.IntN(100), r.IntN(60), s)
			p.Copy(s)
			p.Headline(s)
			for _, focused := range []bool{true, false} {
				g.Clear()
				p.Draw(g.All(), s, focused)
				marked := 0
				for y := range h {
					if _, style := g.At(0, y); style&grid.Selected != 0 {
						marked++
					}
				}
				if want := map[bool]int{true: 1}[focused]; marked != want && w > timeWidth && h > 1 {
					t.Fatalf("seed %d, %dx%d, focused %v: %d rows are marked\n%s", seed, w, h, focused, marked, g.Plain())
				}
			}
		}
	}
}
