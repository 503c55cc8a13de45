package report

import (
	"context"
	"fmt"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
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

// tableLines is how long the table of a page can be.
const tableLines = 16

// meanwhile writes the periods of the run. A page about a write only has those of its story.
func meanwhile(b *strings.Builder, v replay.View, m *replay.Machine, run *health.Survey) {
	whole, between := run.Fitted(tableLines)
	title, table := "In this run", whole
	if m.Kind().Model() == catalog.Exec {
		_, _, last := subjects(v, m)
		title = "At that time"
		table = whole.During(latency.Span{From: facts.FirstAttempt(v, m).Born(), To: v.Timeline().At(last).Now()})
	}

	// The page itself tells of a few writes, and of the events around them.
	const several = 3
	all := periods.Join(table.Periods...)
	if all.OK+all.Failed+all.Open >= several {
		text := table.Text(between)
		fmt.Fprintf(b, "\n**%s:**\n\n%stext\n%s%[2]s\n", title, fenceFor(text, 3), text)
	}
}

// writeOutcome writes what happened in the whole run.
func writeOutcome(b *strings.Builder, o *outcome.Outcome) {
	if o.Counts.All()+len(o.Items) == 0 {
		return
	}

	const itemsMax = 4
	for _, line := range o.Lines(itemsMax) {
		b.WriteString("-" + wordByWord(line) + "\n")
	}
	b.WriteString("\n")
}

// wordByWord escapes a text that prose would cut. Each word gets a space before it.
func wordByWord(text string) (escaped string) {
	for word := range strings.FieldsSeq(text) {
		escaped += " " + prose(word)
	}
	return escaped
}
