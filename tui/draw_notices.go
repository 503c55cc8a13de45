package tui

import (
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Notices stand below a view. They say what is wrong besides the subject, whose headline would otherwise look like an all-clear.
// They also take the faults that have no room in a fixed frame.

// styledRows are rows of texts in several styles.
type styledRows [][]styledText

type styledText struct {
	style grid.Style
	text  string
}

// with adds a text after a sign, for a screen of w columns. It takes at most some rows, or all that it needs for 0.
func (rows styledRows) with(sign styledText, text string, w, most int) styledRows {
	if text == "" {
		return rows
	}

	sign.text += " "
	for _, line := range grid.Wrap(text, w-4, most) {
		rows = append(rows, []styledText{sign, {theme.Ink, line}})
		sign.text = "  "
	}
	return rows
}

// draw draws the rows from a cell on.
func (rows styledRows) draw(c grid.Canvas, left, top int) {
	w, _ := c.Size()
	for y, row := range rows {
		x := left
		for _, part := range row {
			x = c.Cut(x, top+y, w-x, part.style, part.text)
		}
	}
}

var faultSign = styledText{theme.Ink, string(theme.Fault)}

// notices returns those for the layout, the most important first.
func (d *display) notices() (rows styledRows) {
	w, shown := d.size.W, d.scene.Shown
	if d.hasTreeFrame() {
		rows = rows.with(failedSign, shown(d.violationBehindSubject()), w, 2)
		rows = rows.with(failedSign, shown(d.wrongDataBehindSubject()), w, 1)
		rows = append(rows, d.truncationNews()...)
		rows = rows.with(failedSign, shown(d.stuckBehindSubject()), w, 2)
	}
	if at := d.layout.cluster; !at.Empty() && !d.derived() {
		rows = rows.with(faultSign, d.panes.cluster.Overflow(d.scene, at.W, at.H), w, 0)
	}
	return rows
}

// violationBehindSubject returns the violation of an app, unless the headline has it.
func (d *display) violationBehindSubject() string {
	s := d.scene
	b, ok := s.View.AppViolation()
	if !ok {
		return ""
	}

	text := narrate.Violation(narrate.SpelledOut(b))
	if text == d.viewPane().Headline(s).Text {
		return ""
	}
	return text
}

// wrongDataBehindSubject names the nodes whose data is wrong because of another entry than that of the write in the tree.
func (d *display) wrongDataBehindSubject() string {
	v := d.scene.View
	if d.page() != pageTree || len(v.Faults()) == 0 || !pane.IsWrite(v.Machine(d.scene.Subject)) {
		return ""
	}

	var nodes []string
	for _, node := range v.Roster() {
		if _, isWrong := v.Diverged(node); isWrong && !d.scene.Reason().Nodes.On(node).IsSpoiled() {
			nodes = append(nodes, node)
		}
	}
	if len(nodes) == 0 {
		return ""
	}
	return "The data on " + narrate.List(nodes) + " is wrong. Press O to see why."
}

// stuckBehindSubject returns the worst thing that is stuck at this moment, or else a large snapshot, if the tree shows
// a call that has ended. A truncation in progress says by itself what it waits for.
func (d *display) stuckBehindSubject() string {
	v := d.scene.View
	m := v.Machine(d.scene.Subject)
	if !m.Known() || facts.IsOpen(m) || !catalog.IsCall(m.Kind().Model()) || d.truncation.InProgress() {
		return ""
	}

	return d.frame.stuck.lineAt(v)
}

// lineAt returns the notice for a moment, or "".
func (known *worstStuck) lineAt(v replay.View) string {
	if known.at != v {
		*known = worstStuck{at: v}
		if wrong := health.StateAt(v).Wrong(v).Of(health.Stuck, health.Overdue); len(wrong) > 0 {
			known.line = "Stuck: " + wrong[0].Line + "."
		} else if all := narrate.Shipments(v, ""); len(all) > 0 {
			known.line = all[0] + "."
		}
	}
	return known.line
}

// worstStuck is the last result of stuckBehindSubject, and the moment that it is about.
type worstStuck struct {
	at   replay.View
	line string
}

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
