package tui

import (
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
)

// legend returns the fault rules behind what the screen shows.
func (d *display) legend() (legend latency.RuleLegend) {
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

	legend.AddHits(s.View, narratedStep(s.View))
	return legend
}

// narratedStep returns the first event of the newest step that the narration tells of. A passive command has no sentence.
func narratedStep(v replay.View) int {
	t := v.Timeline()
	isPassive := func(i int) bool { return t.Event(i).Type == sm.Command && t.CommandAt(i).Class.Passive() }

	last := v.Events() - 1
	for last > t.FirstEvent() && isPassive(last) {
		last--
	}
	from, _ := narrate.StepBounds(t, last)
	return from
}

// legendForms say which commands made the fault rules that the panes mention by number. Each form has one rule less.
func (d *display) legendForms() (forms []string) {
	if len(d.scene.Last.Faults()) == 0 || facts.InLesson(d.scene.View) {
		return nil
	}

	const formsMax = 4
	legend := d.legend()
	rules := legend.Lines(d.scene.Last)
	for n := len(rules); n > 0; n = min(n-1, formsMax) {
		text := strings.Join(rules[:n], "   ")
		if n < len(rules) {
			text += "   :print rules"
		}
		forms = append(forms, grid.Clean(text))
	}
	return forms
}
