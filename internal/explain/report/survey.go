package report

import (
	"context"
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/summary"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// Survey has what a page says about the whole run, whichever machine it is about. It only keeps values. The zero value is ready.
type Survey struct {
	// After the last part, these are the results of Pick.
	Picked cond.Ref // zero if there is none
	Why    string

	picker  picker
	tracker incidents.Tracker
	phases  latency.PhaseFinder
	text    strings.Builder
}

// Add adds the next part of a run. It fails like latency.PhaseFinder.Add.
func (s *Survey) Add(ctx context.Context, p parts.Part) error {
	s.picker.add(p)
	s.tracker.Add(p)
	if err := s.phases.Add(ctx, p); err != nil || !p.Last {
		return err
	}
	if err := s.picker.review(ctx, p.View); err != nil {
		return err
	}
	s.Picked, s.Why = s.picker.pick(p.View)
	s.summarize(p.View)
	s.tracker = incidents.Tracker{} // it has the last part
	return nil
}

// summarize words the slow phases, the incidents, and what is stuck where the page ends.
func (s *Survey) summarize(v replay.View) {
	for _, text := range s.phases.Phases.Sentences() {
		paragraph(&s.text, prose(text))
	}
	end := stuck.End(v)
	hanging := stuck.At(end)
	var lines []string
	for _, x := range hanging {
		lines = append(lines, human.Sentence(x.Line))
	}
	list(&s.text, "Stuck at "+human.Roughly(end.Now()), lines)
	list(&s.text, "In this run", summary.Sentences(v, summary.Besides(v, s.tracker.At(v), hanging)))
}

func list(b *strings.Builder, title string, lines []string) {
	if len(lines) > 0 {
		fmt.Fprintf(b, "\n**%s:**\n\n", title)
	}
	for _, line := range lines {
		fmt.Fprintf(b, "- %s\n", prose(line))
	}
}
