package live

import (
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// A column is as high as all its waits together, and each layer is less than a cell from its own height.
func TestCellsAddUpToTheWaits(t *testing.T) {
	const height, full = 10, 40.0
	signs := map[latency.Class]rune{latency.Disk: '█', latency.Network: '░', latency.Computing: '▒', latency.Waiting: '·'}
	rnd := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		var s health.Stack
		for layer := range s {
			s[layer] = float64(rnd.IntN(2)) * rnd.Float64() * full / float64(len(s))
		}
		g := grid.New(1, height)
		drawStack(g.All(), s, full)

		all := 0
		for layer, sign := range signs {
			cells := strings.Count(g.Plain(), string(sign))
			if math.Abs(float64(cells)-s[layer]*height/full) >= 1 {
				t.Fatalf("%v: layer %d has %d cells", s, layer, cells)
			}
			all += cells
		}
		if want := int(math.Round(s.Total() * height / full)); all != want {
			t.Fatalf("%v: got %d cells, want %d", s, all, want)
		}
		if isBlank := strings.TrimSpace(g.Plain()) == ""; isBlank != (s.Total() == 0) {
			t.Fatalf("%v: the column is %q", s, g.Plain())
		}
	}
}

func TestLayersDifferInASCII(t *testing.T) {
	seen := map[byte]bool{theme.ASCII[theme.Levels[0]]: true}
	for _, sign := range theme.Layers {
		b, ok := theme.ASCII[sign]
		if !ok || seen[b] {
			t.Errorf("%c has no character of its own", sign)
		}
		seen[b] = true
	}
}
