package words

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// followed returns the write that the band is about, or the zero view. The step that settles it still counts.
func (p *Pane) followed(v replay.View) replay.MachineView {
	if write := p.stops.Followed(v); write.Known() || p.stops.Subject == 0 {
		return write
	}

	t := v.Timeline()
	from, _ := narrate.StepBounds(t, v.Events()-1)
	if hasTimePassed := v.Now() > t.At(v.Events()).Now(); hasTimePassed {
		return replay.MachineView{}
	}
	return p.stops.Followed(t.At(from))
}

// pastOfWrite is recentSentences for the steps of the followed write.
func (p *Pane) pastOfWrite(s *pane.Scene, n int) (lines []sentenceLine) {
	t := s.View.Timeline()
	end := wholeInstant(s.View)
	earlier := p.stops.Earlier(t.At(end))

	told := end // the events from here on have their lines
	for _, position := range append([]int{end - 1}, earlier...) {
		if position >= told || len(lines) >= n {
			continue
		}
		from, to := narrate.StepBounds(t, position)
		lines = append(lines, sentencesOfInstant(s, from, min(to, end), nil, p.tellOfWrite)...)
		told = from
	}
	return lines[:min(n, len(lines))]
}

// tellOfWrite is narrate.ShowInstant for what concerns the followed write, and for what a command has caused.
func (p *Pane) tellOfWrite(t *replay.Timeline, from, to int) string {
	if !t.At(to).Machine(p.stops.Subject).Known() {
		return ""
	}

	followsAction := from > 0 && t.Event(from-1).Type == sm.Command && !t.CommandAt(from-1).Class.Passive()
	isCaused := followsAction && t.Event(from-1).At == t.Event(from).At
	if !isCaused && !p.stops.Concerns(t.At(from), t.At(to)) {
		return ""
	}

	text := narrate.TellAbout(t, from, to, p.stops.Focus(t.At(from), t.At(to)))
	if text == "" && isCaused { // such as another write that the user has typed
		return narrate.ShowInstant(t, from, to)
	}
	return text
}

// failsNow reports whether a write, which may be the zero view, has just got an error. That matters more than the next step.
func failsNow(v replay.View, write replay.MachineView) bool {
	if !write.Known() {
		return false
	}
	began, _ := narrate.StepBounds(v.Timeline(), v.Events()-1)
	last := facts.LastAttempt(v, write.Machine)
	return last.Failed() && facts.LastMove(last) >= began
}
