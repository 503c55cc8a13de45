package live

import (
	"strings"
	"testing"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

func TestColumnsShowTheirShare(t *testing.T) {
	for share, want := range map[float64]string{0.001: " ▀|▁||", 0.5: " █|▇||", 0.75: "▁█|█▀||", 1: "▅█|██||"} {
		g := grid.New(2, 3)
		drawRising(g.All().Sub(grid.Rect{W: 1, H: 2}), theme.Chart, share)
		drawHanging(g.All().Sub(grid.Rect{X: 1, W: 1, H: 2}), share)
		if got := strings.ReplaceAll(g.Plain(), "\n", "|"); got != want {
			t.Errorf("%v: got %q, want %q", share, got, want)
		}
	}
}

func TestBandDiffersInASCII(t *testing.T) {
	for _, sign := range append(theme.Levels[:], theme.Hanging) {
		if b := theme.ASCII[sign]; b == 0 || b == theme.ASCII[theme.Outage] {
			t.Errorf("%c is %q", sign, b)
		}
	}
}

func TestFailuresGetRowsWithoutMovingTheCharts(t *testing.T) {
	for h := 1; h < 80; h++ {
		calm := arrange(120, h, 0)
		for fates := 1; fates <= 6; fates++ {
			l := arrange(120, h, fates)
			if l.top(partsEnd) > h || l.rows[fatesList] == 0 || l.top(fatesHeader) != calm.top(fatesHeader) {
				t.Fatalf("%d rows, %d fates: %v", h, fates, l.rows)
			}
		}
	}
}
