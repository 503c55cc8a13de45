package tui

import (
	"strings"

	"raftscope/internal/explain/latency"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// drawLegend says on the lowest hairline which fault rules the panes mention by number. It reads the screen, because only
// that shows which sentences had room.
func (d *display) drawLegend(c grid.Canvas) {
	if len(d.layout.rules) == 0 || len(d.scene.Last.Faults()) == 0 {
		return
	}
	rules := latency.Legend(d.scene.Last, d.frame.screen.Find("rule", d.size.W))
	if len(rules) == 0 {
		return
	}
	const more = ":print rules"
	room, text := d.size.W-4, strings.Join(rules, "   ")
	for n := len(rules) - 1; n > 0 && !grid.Fits(text, room); n-- {
		text = strings.Join(append(rules[:n], more), "   ")
	}
	c.Cut(1, d.layout.rules[0], room+2, theme.Soft, " "+grid.Clean(text)+" ")
}
