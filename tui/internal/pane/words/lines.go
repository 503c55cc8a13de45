package words

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// sentenceLine is one sentence of the band.
type sentenceLine struct {
	when     string   // relative to the present: "−2.50 ms"; empty if that is not known
	text     string   // clean
	rows     []string // text, as it is drawn
	unfolded bool     // it has all its rows, although it is not the present
	place, y int      // its own row, and the one that it has got. An unfolded line pushes the others down
	machine  *replay.Machine
	at       sm.Time
	part     narrate.InstantPart // what it describes, unless it comes next
}

const (
	// instantsBack is how many instants are searched for sentences. Some only have lines of raft's log.
	instantsBack = 64
	// eventsBack is how many events of one instant are searched.
	eventsBack = 4096
	// commandMax is how many characters a command's sentence may have.
	commandMax = 200

	commandSign = string(theme.Fault) + " "
	nowLabel    = "now"
	nextLabel   = "next"
	nothingNew  = "Nothing new."
)

// recentSentences returns the newest sentences, at most n, the newest first. It takes those that are among the old
// lines from there.
func recentSentences(s *pane.Scene, n int, old []sentenceLine) (lines []sentenceLine) {
	v, t := s.View, s.View.Timeline()
	for to, tries := wholeInstant(v), 0; to > t.FirstEvent() && tries < instantsBack && len(lines) < n; tries++ {
		from, _ := narrate.StepBounds(t, to-1)
		lines = append(lines, sentencesOfInstant(s, from, to, old, narrate.ShowInstant)...)
		to = from
	}
	return lines[:min(n, len(lines))]
}

// narrator returns the sentence for some events between two commands.
type narrator func(t *replay.Timeline, from, to int) string

// sentencesOfInstant is recentSentences for some events of one instant. A fault that ends by itself joins the sentence before it,
// which may be its cause.
func sentencesOfInstant(s *pane.Scene, from, to int, old []sentenceLine, narrator narrator) (lines []sentenceLine) {
	t := s.View.Timeline()
	told := false  // a command needs no line if its effects have one
	joins := false // the last line so far is about the end of a fault
	for _, part := range slices.Backward(slices.Collect(narrate.InstantParts(t, max(from, to-eventsBack), to))) {
		l := sentenceLine{part: part, at: t.At(part.To).Now()}
		known := slices.IndexFunc(old, func(l sentenceLine) bool { return l.part == part })
		switch {
		case part.Command && (told || slices.Contains(s.Refused, part.From)):
		case known >= 0:
			l.text, l.machine = old[known].text, old[known].machine
		case part.Command:
			l.text = s.Alias.In(command(t, part.From))
		default:
			l.machine = subject(t, part)
			l.text = s.Alias.In(narrate.SentenceAbout(t.At(to), part.From, part.To, narrator(t, part.From, part.To)))
		}

		switch last := len(lines) - 1; {
		case l.text == "":
		case joins:
			l.text += " " + strings.TrimPrefix(lines[last].text, commandSign)
			l.part.To = lines[last].part.To
			lines[last] = l
		default:
			lines = append(lines, l)
		}
		joins = part.Command && !t.IsGiven(part.From) && (told || l.text != "")
		told = l.text != "" && !part.Command
	}
	return lines
}

// wholeInstant returns the number of events at the end of the view's last step, or before the user's next
// command. In the middle of it, a sentence could miss what made it true.
func wholeInstant(v replay.View) int {
	t, n := v.Timeline(), v.Events()
	if n == 0 {
		return 0
	}
	for end := min(narrate.EndOfStep(t, n-1), n+eventsBack); n < end && !t.IsGiven(n); n++ {
	}
	return n
}

// subject returns the first machine that changes.
func subject(t *replay.Timeline, part narrate.InstantPart) *replay.Machine {
	for i := part.From; i < part.To; i++ {
		switch e := t.Event(i); e.Type {
		case sm.Born, sm.Moved, sm.Failed, sm.Attributed:
			return t.Machine(e.Machine)
		}
	}
	return nil
}

// command returns the line for a command whose effects have none, or "".
func command(t *replay.Timeline, event int) string {
	if !needsLine(t.CommandAt(event)) {
		return ""
	}
	return commandSign + grid.Clean(narrate.Sentence(t.At(event+1), human.Clip(narrate.TellCommand(t, event), commandMax)))
}

// needsLine is false for commands that only let time pass, for plans, which the cockpit shows by itself, and for refused commands.
func needsLine(c grammar.RecordedCommand) bool {
	switch c.Typed.(type) {
	case grammar.Write, grammar.Read, grammar.Crash, grammar.Restart, grammar.Stop: // their effects always have a line
		return false
	}
	_, isPlan := c.Plan()
	return !isPlan && !c.Refused && c.Class != grammar.WaitClass
}

// nowRows is how many rows the present has, whether it needs them or not. So the next step keeps its row too.
const nowRows = 2

// story returns the lines for a number of rows, and which one is the present. That is always in the same row.
func (p *Pane) story(s *pane.Scene, w, h int) (_ []sentenceLine, now int) {
	v := s.View
	above := min(s.EarlierRows, h-1)
	h -= above

	write := p.followed(v)
	p.isFiltered = write.Known()
	var earlier []sentenceLine
	if write.Known() {
		earlier = p.pastOfWrite(s, above+1)
	} else {
		earlier = recentSentences(s, above+1, p.lines)
	}

	present := sentenceLine{when: nowLabel, text: nothingNew, at: v.Now()}
	switch {
	case v.Events() == 0:
		present.text = "Nothing has happened yet."
	case len(earlier) > 0 && earlier[0].at >= v.Now():
		present = earlier[0]
		present.when = nowLabel
		earlier = earlier[1:]
	case p.stops.Followed(v).Known():
		present.text = s.Alias.In(narrate.Waiting(v, write.Machine))
	case s.Loaded:
		present.text = "Clients keep sending requests."
	}
	present.rows = fit(present.text, w, h)
	if hidesNext := len(present.rows) == h && h > 2 && !p.shown.focused; hidesNext && !failsNow(v, write) {
		if shorter := fit(present.text, w, h-1); grid.Fits(shorter[len(shorter)-1], w) {
			present.rows = shorter
		}
	}
	present.place = above

	lines := make([]sentenceLine, 0, above+h)
	earlier = earlier[:min(len(earlier), above)]
	for i, l := range slices.Backward(earlier) {
		if l.when = "just now"; l.at < v.Now() {
			l.when = "−" + human.Duration(v.Now()-l.at)
		}
		l.rows = []string{l.text}
		l.place = above - 1 - i
		lines = append(lines, l)
	}
	lines = append(lines, present)

	used := max(len(present.rows), min(nowRows, h-1))
	after := v.Timeline().At(wholeInstant(v)).Later(v.Now()) // what the present says does not also come next
	for _, n := range p.coming(s, after, w, h-used) {
		text := s.Alias.In(n.Text)
		if text == present.text && n.At == 0 { // both say what the write waits for
			continue
		}

		l := sentenceLine{text: text, rows: []string{text}, place: above + used, machine: n.Machine, at: n.At}
		timed := withDelay(text, n.At-v.Now())
		isStillHeld := n.At == 0 && isHeld(after, n) // that is part of the present, but a recorded release comes next
		switch isFirst := len(lines) == len(earlier)+1; {
		case isFirst && n.At > v.Now() && grid.Fits(timed, w):
			l.when = nextLabel
			l.rows[0] = timed
		case n.At > v.Now():
			l.when = "+" + human.Duration(n.At-v.Now())
		case isFirst && !isStillHeld:
			l.when = nextLabel
		}
		lines = append(lines, l)
	}
	return lines, len(earlier)
}

// withDelay says in the first sentence of a text when it happens.
func withDelay(text string, delay sm.Time) string {
	step, remark, _ := strings.Cut(text+" ", ". ")
	return strings.TrimSpace(strings.TrimSpace(step) + " (in " + human.Duration(delay) + "). " + remark)
}

// fit breaks a sentence into at most h rows. If it is too long, it leaves out the last clauses, which
// are the least important ones, and then the reasons.
func fit(text string, w, h int) []string {
	rows := grid.Wrap(text, w, 0)
	for _, end := range []string{"; ", ". ", ": "} {
		for i := strings.LastIndex(text, end); len(rows) > h && i > 0; i = strings.LastIndex(text, end) {
			text = text[:i]
			rows = grid.Wrap(text+".", w, 0)
		}
	}
	if len(rows) > h {
		rows = append(rows[:h-1], strings.Join(rows[h-1:], " "))
	}
	return rows
}
