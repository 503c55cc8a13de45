package tui

import (
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// legend returns the fault rules behind what the screen shows.
func (d *display) legend() (legend latency.Legend) {
	s := d.scene
	switch {
	case d.page() == pageLive:
		legend.Add(facts.RulesSince(s.View, s.View.Now()-health.TrafficSpan)...)
	case d.view == viewTime && s.Unmoved:
		legend.Add(facts.RulesSince(s.Last, 0)...)
	case d.view == viewTime:
		legend.Add(facts.RulesSince(s.View, 0)...)
	case d.view == viewTree:
		legend.AddPath(s.Path(s.View.Machine(s.Subject)).Stretches)
		legend.Add(facts.FaultOn(s.View.Machine(s.Selected)).By.Rule)
	}

	newest, _ := narrate.Bounds(s.View.Timeline(), s.View.Events()-1) // the instant that the narration tells of
	legend.AddHits(s.View, newest)
	return legend
}

// drawLegend says on the lowest hairline which commands made the fault rules that the panes mention by number.
func (d *display) drawLegend(c grid.Canvas, width int) {
	if len(d.layout.rules) == 0 || len(d.scene.Last.Faults()) == 0 {
		return
	}
	legend := d.legend()
	rules := legend.Lines(d.scene.Last)
	if len(rules) == 0 {
		return
	}
	const more = ":print rules"
	room, text := width-4, strings.Join(rules, "   ")
	for n := len(rules) - 1; n > 0 && !grid.Fits(text, room); n-- {
		text = strings.Join(append(rules[:n], more), "   ")
	}
	c.Cut(1, d.layout.rules[0], room+2, theme.Soft, " "+grid.Clean(text)+" ")
}
