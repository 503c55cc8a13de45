package draw

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// labelOf returns what a row is about.
func (t *treePicture) labelOf(i int) narrate.MachineLabel {
	r := &t.rows[i]
	if r.wait != nil {
		return narrate.MachineLabel{What: clean(r.wait.Label())}
	}
	l := narrate.RowLabel(t.v, &r.TreeRow)
	if r.InferredLink {
		l.What += narrate.InferredMark
	}
	switch {
	case len(r.more) == 0:
	case r.Kind().Ordinary() == catalog.Entry:
		_, first, _ := r.Position()
		_, last, _ := r.last().Position()
		return narrate.MachineLabel{What: narrate.Entries(first, last)}
	case catalog.IsMessage(r.Kind().Model()):
		l.Detail += ", " + strconv.Itoa(1+len(r.more)) + " times"
	default: // the first write of a vote has the term, the last one the candidate
		l.What += "s"
		l.Detail += ", " + narrate.LabelOf(t.v, r.last().Machine).Detail
	}
	return l
}

// removed reports whether a row is about an entry that was removed. A restart makes a new machine for the entry.
func (t *treePicture) removed(i int) bool {
	m := t.rows[i].MachineView
	if _, isForgotten := facts.ForgottenAt(t.v, m); isForgotten {
		return true
	}
	if _, _, ok := m.Position(); ok && m.Kind().Model() == catalog.Entry && m.Abandoned() {
		m = t.v.CopyOn(m.Node(), m.Machine)
	}
	return m.Removed()
}

// reasonOf returns why the machine of a row failed, to write it after its bar.
func (t *treePicture) reasonOf(i int) string {
	m := t.rows[i].last()
	if !m.Failed() || t.rows[i].wait != nil {
		return ""
	}
	text := clean(latency.FailureOf(t.v, m))
	if text == t.labelOf(i).Detail {
		return "" // a refused vote request has its term as the reason
	}
	if t.removed(i) {
		text += ", removed later"
	}
	return text
}

// label writes what a row is about. Entries that were removed are struck out. The tooltip has the states.
func (t *treePicture) label(i int) {
	l := t.labelOf(i)
	what, detail := Style{Size: t.size.text, Bold: true}, Style{Size: t.size.text, Role: Soft}
	if t.removed(i) {
		what.Role, what.Struck = Bad, true
		detail.Role, detail.Struck = Bad, true
	}
	x, y, end := t.labels+t.indent(i), t.middle(i)+t.size.text*0.36, t.left-18
	x = t.Text(x, y, what.Cut(l.What, end-x), what) + 7
	if end-x > 12 {
		t.Text(x, y, detail.Cut(l.Detail, end-x+1), detail)
	}

	if r := &t.rows[i]; r.wait == nil {
		t.Fill(rect(t.labels, t.middle(i)-t.size.bar/2, end-t.labels, t.size.bar), 0, None, t.stateSequence(r.last()))
	}
}

// addDescription adds words to the description of the picture.
func (t *treePicture) addDescription(text string) { t.words.WriteString(text) }

// begin begins the sentence about a row: "set x 10 on n1:".
func (t *treePicture) begin(i int) {
	l := t.labelOf(i)
	t.addDescription(strings.TrimSpace(l.What + " " + l.Detail))
	if node := t.rows[i].Node(); node != "" {
		t.addDescription(" on " + clean(node))
	}
	t.addDescription(":")
}

// end ends the sentence about a machine.
func (t *treePicture) end(m replay.MachineView, motion replay.Motion, took sm.Time) {
	t.addDescription(" " + t.stateSequence(m))
	how := " done"
	switch ending, why := latency.EndingOf(t.v, m); {
	case motion == replay.NeverMoved && !ending.IsBad():
		t.addDescription(".\n")
		return
	case motion == replay.Running && ending == latency.BarHeld:
		how = " still held"
	case motion == replay.Running:
		how = " still running"
	case ending == latency.BarInterrupted:
		how = " no longer recorded"
	case ending == latency.BarFailed:
		how = " failed"
	case ending == latency.BarRemoved:
		how = " removed"
	case ending == latency.BarForgotten:
		how = " " + why
	case ending == latency.BarCached:
		how = " only cached"
	}
	t.addDescription(";" + how + " after " + human.Duration(took) + ".\n")
}

// stateTooltip returns the first sentence about a state, for a tooltip.
func stateTooltip(v replay.View, m replay.MachineView, state sm.State) string {
	doc, _, _ := strings.Cut(narrate.MeaningAt(v, m, state), ". ")
	if doc == "" {
		return ""
	}
	return ". " + strings.TrimSuffix(clean(doc), ".") + "."
}

// legend explains the marks that occur, and says what was left out. It returns its lower edge.
func (t *treePicture) legend(y float64) float64 {
	l := legendLayout{t.Scene, margin, margin, y}
	box := func(x, y float64) Box { return rect(x, y-10, 26, 12) }
	l.add(t.used[latency.Disk], 26, "disk at work", func(x, y float64) { t.Fill(box(x, y), 2, Disk, "") })
	l.add(t.used[latency.Computing], 26, "executing, applying", func(x, y float64) { t.Fill(box(x, y), 2, Compute, "") })
	l.add(t.used[latency.Network], 26, "message that arrived", func(x, y float64) {
		t.Arrow(Network, 2, Pt(x, y-4), Pt(x+26, y-4))
	})
	l.add(t.hasFlight, 26, "on its way", func(x, y float64) { t.Line(Network, 2, Pt(x, y-4), Pt(x+26, y-4)) })
	l.add(t.hasLoss, 18, "lost", func(x, y float64) {
		t.Line(Bad, 1.6, Pt(x, y-4), Pt(x+10, y-4))
		t.Cross(Bad, Pt(x+14, y-4), 3.5)
	})
	l.add(t.continues, 9, "continues", func(x, y float64) { t.ellipsis(x, y-4) })
	waiting := "waiting"
	if len(t.rows) > 1 {
		waiting = "waiting for the steps below, or for others"
	}
	l.add(t.used[latency.Waiting], 26, waiting, func(x, y float64) {
		t.Outline(box(x, y), 2, Paper, Edge, "")
	})
	if t.axis.Sections != nil {
		l.y += 22
		t.Text(margin, l.y, latency.FoldNote, softStyle)
	}
	if slices.ContainsFunc(t.rows, func(r treeRow) bool { return r.InferredLink }) {
		l.y += 22
		t.Text(margin, l.y, narrate.InferredNote, softStyle)
	}
	if text := t.leftOut(); text != "" {
		l.y += 22
		t.Text(margin, l.y, text, softStyle)
	}
	return l.y
}

// leftOut says what the picture does not show.
func (s *treeRows) leftOut() string {
	var all []string
	if s.full {
		all = append(all, "steps after the first "+strconv.Itoa(treeRowsMax)+" rows")
	}
	all = append(all, s.walk.LeftOut()...)
	if s.deeper {
		all = append(all, "deeper steps")
	}
	return narrate.Around("Not shown: ", human.JoinAnd(all), ".")
}
