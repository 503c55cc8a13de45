package tui

import (
	"slices"
	"strings"
	"time"

	"raftscope/engine/truncation"
	"raftscope/internal/debugger"
	"raftscope/internal/debugger/stops"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// One line shows how far a truncation has come, and then its result. A tree has it in the status line, and other views below their headline:
//
//	◆ losing set x 1   ✓ cut n2 off ── ● new leader ── ○ rival entry ── ○ heal ── ○ n2 removes entry 3

// shownTruncation is the newest truncation at the moment on the screen. Its Progress is zero if there is none.
type shownTruncation struct {
	truncation.Progress
	at      replay.View
	isNews  bool   // the user has not moved on since its end
	finding string // what is stuck on its way, or empty
}

// resultShown is how long the result stays under load. The charts of the live view cover as much.
const resultShown = sm.Time(30 * time.Second)

// moveTo finds the newest truncation at a moment.
func (t *shownTruncation) moveTo(v replay.View, finder *stops.Finder) {
	*t = shownTruncation{at: v}
	if p, ok := finder.Truncations.At(v); ok {
		hasScrolledOut := p.Loaded && v.Now()-p.EndAt > resultShown
		t.Progress = p
		t.finding = debugger.StuckOnWay(v, p)
		t.isNews = p.InProgress() || !(hasScrolledOut || finder.Truncations.ActedSince(p.End, v))
	}
}

// followTruncation keeps the shown truncation up to date.
func (m *Model) followTruncation() {
	shown := &m.display.truncation
	if shown.at == m.scene.View {
		return
	}

	was := *shown
	shown.moveTo(m.scene.View, m.branch().finder())
	m.scene.Truncating = shown.InProgress()                           // it only changes with the view
	if m.isGuided() && was.InProgress() && shown.Event == was.Event { // the text of a slide is about the removal
		m.selectRemoval()
	}
}

// subjectIsRemoved reports whether the truncation has removed the entry of the subject.
func (d *display) subjectIsRemoved() bool {
	return d.truncation.Removal.Operation != 0 && d.subjectIsLost()
}

// subjectIsLost reports whether the truncation has ended with the loss of the subject's entry.
func (d *display) subjectIsLost() bool {
	v, p := d.scene.View, d.truncation
	if p.Stage != truncation.Ended || !(replay.Outcome{Fate: p.Fate}).IsGone() {
		return false
	}
	stake, ok := facts.StakeOf(v, v.Machine(d.scene.Subject))
	if !ok || stake.Entry == nil {
		return false
	}

	term, index, _ := stake.Entry.Position()
	return term == p.Term && p.Entries.Has(index)
}

// subjectHasLostEntry reports whether the subject is a part of a write that the truncation is about.
func (d *display) subjectHasLostEntry() bool {
	v, p := d.scene.View, d.truncation
	return slices.ContainsFunc(d.scene.Origin(), func(m *replay.Machine) bool {
		stake, _ := facts.StakeOf(v, v.Of(m))
		if stake.Entry == nil {
			return m.ID() == p.Call
		}

		term, index, _ := stake.Entry.Position()
		return term == p.Term && p.Entries.Has(index)
	})
}

// truncationRows lays out the progress and the news, for a view without a tree.
func (d *display) truncationRows() styledRows {
	p := d.truncation
	switch {
	case d.page().has(timeless) || d.onFiles():
		return nil
	case p.InProgress():
		return append(styledRows{d.progressRow(p.Progress, d.size.W-2)}, d.truncationNews()...)
	}
	return d.truncationNews()
}

// truncationNews lays out the result of a truncation, and what is in its way.
func (d *display) truncationNews() (rows styledRows) {
	p := d.truncation
	isSubject := p.Call != 0 && p.Call == d.scene.Subject
	isRemoval := d.scene.Subject != 0 && (d.scene.Subject == p.Removal.Request || d.scene.Subject == p.Removal.Operation)
	showsRemoval := isRemoval && d.page() == pageTree && p.Hindrance == nil
	showsOtherTree := d.page() == pageTree && !p.InProgress() && !isSubject && !isRemoval && !d.subjectHasLostEntry()
	if !(p.isNews || isSubject) || showsRemoval || showsOtherTree {
		return nil
	}

	sign := faultSign
	text := p.Trouble(p.finding)
	if p.finding != "" && len(p.Hindrance.Faults) > 0 && len(grid.Wrap(text, d.size.W-4, headlineRows+1)) > headlineRows {
		text = p.Trouble("") // the command at its end must stay
	}

	isWrite := facts.IsKind(d.scene.View.Machine(d.scene.Subject), catalog.Exec)
	verdictHasLoss := d.page() == pageTree && isWrite && d.subjectIsLost() && d.scene.Verdict().Is == facts.VerdictLost
	switch {
	case p.InProgress():
	case verdictHasLoss:
		sign = lostSign
		text = strings.TrimSpace(p.OtherLosses() + " " + text)
	default:
		sign = resultSign(p.Fate)
		text = strings.TrimSpace(p.Result() + " " + text)
	}
	if text == "" {
		return nil
	}
	return rows.with(sign, d.scene.Shown(text+d.wayOn(p.Progress)), d.size.W, headlineRows)
}

func resultSign(fate string) styledText {
	if facts.IsCommitted(fate) {
		return goodSign
	}
	return lostSign
}

// wayOn names the key that gets a truncation back on its way, if its own faults no longer do.
func (d *display) wayOn(p truncation.Progress) string {
	isHealedEarly := p.Fate == replay.FateUndecided && p.Healer != truncation.NotHealed
	if isHealedEarly || facts.IsCommitted(p.Fate) || p.Fate == replay.FateNeverStored {
		return " Press X to try again."
	}
	return ""
}

// progressRow returns the line of stages for w columns. Without room, it leaves out the links, then the finished stages, and then those
// before the last one. Crashes decide the fate, and nobody expects them. So their stage goes last, after the final one. The same goes for the
// stage in which nodes forget an acknowledged write, until it has come.
func (d *display) progressRow(p truncation.Progress, w int) []styledText {
	link := " " + strings.Repeat(string(theme.Shaft), 2) + " "
	final := max(truncation.Removing, p.Stage)
	first, last := truncation.Cutting, final-1
	decisive, hasDecisive := truncation.Cutting, len(p.Crashed) > 0
	if p.Stage == truncation.Acknowledging {
		decisive, hasDecisive = truncation.Forgetting, true
	}
	hasFinal := true
	isShown := func(s truncation.Stage) bool {
		return first <= s && s <= last || s == p.Stage || s == decisive && hasDecisive || s == final && hasFinal
	}

	for {
		row := d.stagesRow(p, isShown, link)
		width := 0
		for _, part := range row {
			width += grid.Width(part.text)
		}

		switch {
		case width <= w:
			return row
		case link != "  ":
			link = "  "
		case first < p.Stage:
			first++
		case last > p.Stage:
			last--
		case hasDecisive && hasFinal:
			hasFinal = false
		case hasDecisive:
			hasDecisive = false
		default:
			return row
		}
	}
}

func (d *display) stagesRow(p truncation.Progress, isShown func(truncation.Stage) bool, link string) []styledText {
	row := []styledText{{theme.Spike, string(theme.Fault)}, {theme.Ink, " losing " + d.scene.Shown(p.Subject())}}
	gap := "   "
	for stage := truncation.Cutting; stage < truncation.Ended; stage++ {
		words := d.scene.Shown(p.Words(stage))
		if words == "" || !isShown(stage) {
			continue
		}

		sign, style := styledText{theme.Soft, string(theme.NotYet)}, theme.Soft
		switch isHealed := stage == truncation.Healing && p.Healer != truncation.NotHealed; {
		case stage == p.Stage:
			sign = styledText{theme.Strong, string(theme.Now)}
			style = theme.Strong
		case stage < p.Stage || isHealed:
			sign = styledText{theme.Good, string(theme.Done)}
			style = theme.Ink
		}
		row = append(row, styledText{theme.Line, gap}, sign, styledText{style, " " + words})
		gap = link
	}
	return row
}
