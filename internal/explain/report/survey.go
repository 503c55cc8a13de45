package report

import (
	"context"
	"fmt"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/window"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// Survey has what a page says about the whole run, whichever machine it is about. It only keeps values. The zero value is ready.
type Survey struct {
	// After the last part, these are the results of Pick.
	Picked cond.Ref // zero if there is none
	Why    string

	picker picker
	run    health.Survey
}

// Add adds the next part of a run. It fails like health.Survey.Add.
func (s *Survey) Add(ctx context.Context, p window.Part) error {
	s.picker.add(p)
	s.run.WantsBugs = true
	if err := s.run.Add(ctx, p); err != nil || !p.Last {
		return err
	}
	s.run.Detach() // the page may load another part
	err := s.picker.review(ctx, p.View)
	s.Picked, s.Why = s.picker.pick(p.View)
	return err
}

// meanwhile writes what happened in the run. A page about a write only has what happened during its story.
func meanwhile(b *strings.Builder, v replay.View, m *replay.Machine, all health.Findings) {
	all = all.Where(func(f health.Finding) bool { return !f.IsWrong() && !f.Quiet })
	if m.Kind().Model() != catalog.Exec {
		list(b, "In this run", all.Told().Texts())
		return
	}
	_, _, last := subjects(v, m)
	story := latency.Span{From: facts.FirstAttempt(v, m).Born(), To: v.Timeline().At(last).Now()}
	during := all.Where(func(f health.Finding) bool { return f.Overlap(story) >= 0 })
	list(b, "At that time", during.Told().Texts())
	if len(during) < len(all) {
		paragraph(b, "`raftscope slow` says what happened at other times of this run.")
	}
}

func list(b *strings.Builder, title string, lines []string) {
	if len(lines) > 0 {
		fmt.Fprintf(b, "\n**%s:**\n\n", title)
	}
	for _, line := range lines {
		fmt.Fprintf(b, "- %s\n", prose(line))
	}
}
