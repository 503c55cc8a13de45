package words

import (
	"slices"
	"time"

	"raftscope/internal/debugger/stops"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

const (
	// instantsAhead is how far a frame searches for the next stop. An election of seven nodes fits in.
	instantsAhead = 200
	// dueSlack is how much later than announced an operation can end, because each gets an instant of its own.
	dueSlack = sm.Time(100 * time.Nanosecond)
)

// coming returns up to n things that come after a moment. The first one is the next step: as it is recorded, or else as it is expected.
func (p *Pane) coming(s *pane.Scene, v replay.View, w, n int) []narrate.ForecastItem {
	if n <= 0 {
		return nil
	}
	expected := p.expected(v, n)
	stop, ok := p.stops.NextWithin(v, instantsAhead)
	if !ok {
		return expected
	}

	// A forecast that came true stays, so that a step back shows the lines that the user has seen.
	if len(expected) > 0 && expected[0].At != 0 && expected[0].At <= stop.At && stop.At <= expected[0].At+dueSlack {
		return expected
	}

	later := slices.DeleteFunc(expected, func(next narrate.ForecastItem) bool { return next.At <= stop.At && !isHeld(v, next) })
	return slices.Insert(later[:min(len(later), n-1)], 0, p.announce(s, v, stop, w))
}

// expected returns what comes next, as far as the events up to a moment tell. It leaves out what the steps skip.
func (p *Pane) expected(v replay.View, n int) []narrate.ForecastItem {
	if write := p.stops.Followed(v); write.Known() {
		return []narrate.ForecastItem{narrate.NextFor(v, write.Machine, p.stops.TreeAt(v).Watches)}
	}

	in, ok := p.stops.Truncations.OnCourse(v)
	if !ok {
		return narrate.Forecast(v, n)
	}

	if next, ok := narrate.FirstDue(v, in.Watches); ok {
		return []narrate.ForecastItem{next}
	}
	if clause := in.Progress(v).NextStep(v); clause != "" {
		return []narrate.ForecastItem{{Text: narrate.Sentence(v, clause)}}
	}
	return slices.DeleteFunc(narrate.Forecast(v, n), func(next narrate.ForecastItem) bool { return !isHeld(v, next) })
}

// announce returns the beginning of what the band will say at a stop.
func (p *Pane) announce(s *pane.Scene, v replay.View, stop stops.Stop, w int) narrate.ForecastItem {
	next := narrate.ForecastItem{At: stop.At, Text: nothingNew}
	narrator := narrate.TellInstant
	if write := p.stops.Followed(v); write.Known() {
		narrator = p.tellOfWrite
		next.Text = narrate.Waiting(v, write.Machine)
	}

	if lines := sentencesOfInstant(s, stop.From, stop.To, nil, narrator); len(lines) > 0 {
		next.Text = fit(lines[0].text, w, 1)[0]
		if s.View.Of(lines[0].machine).Known() {
			next.Machine = lines[0].machine
		}
	}
	return next
}

func isHeld(v replay.View, next narrate.ForecastItem) bool {
	return next.Machine != nil && v.Of(next.Machine).IsHeld()
}
