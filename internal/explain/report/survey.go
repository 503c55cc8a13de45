package report

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/omission"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

// Survey has what a page says about the whole run, whichever machine it is about. It only keeps values. The zero value is ready.
type Survey struct {
	Picked PickedOperation // after the last part
	run    health.Survey
}

// Add adds the next part of a run. It fails like health.Survey.Add.
func (s *Survey) Add(ctx context.Context, p window.Part) (err error) {
	s.run.WantsBugs = true
	s.run.OmitsOutages = true
	s.run.Top = 1
	if err := s.run.Add(ctx, p); err != nil || !p.Last {
		return err
	}

	s.Picked, err = Pick(ctx, p.View, &s.run)
	s.run.Detach() // the page may load another part
	return err
}

// Omit adds what the reader of the run has not read, after the last part.
func (s *Survey) Omit(unread omission.List) { s.run.Outcome.Omit(unread) }

// tableLines is how long the table of a page can be.
const tableLines = 16

// meanwhile writes the periods and the changes of the run. A page about a write only has those of its story, unless it stands
// for the whole run, or its write was lost after that story.
func (s *Survey) meanwhile(b *strings.Builder, v replay.View, m *replay.Machine, isTakenBack bool) {
	title := "In this run"
	table := s.run.Table(health.PeriodsMax)
	if m.Kind().Model() == catalog.Exec && m.Ref() != s.Picked.Operation && !isTakenBack {
		_, _, last := subjects(v, m)
		title = "At that time"
		table = table.During(latency.TimeSpan{From: facts.FirstAttempt(v, m).Born(), To: v.Timeline().At(last).Now()})
	}

	const several = 3 // the page itself tells of fewer writes
	all := periods.Join(table.Periods...)
	if all.OK+all.Failed+all.Open >= several || slices.ContainsFunc(table.Events, periods.Event.Disturbs) {
		short, between := table.Fitted(tableLines)
		text := short.Text(between)
		fmt.Fprintf(b, "\n**%s:**\n\n%stext\n%s%[2]s\n", title, fenceFor(text, 3), text)
	}
}

// writeOutcome writes what happened in the whole run.
func writeOutcome(b *strings.Builder, said *toldSentences, o *outcome.Outcome) {
	if o.IsEmpty() {
		return
	}

	// Each line keeps its first sentence, which says what it is about. Other lines may only have that as a circumstance.
	const itemsMax = 4
	lines := o.Lines(itemsMax)
	for _, line := range lines {
		harm, _ := said.cut(line)
		said.add(harm)
	}
	for _, line := range lines {
		harm, circumstances := said.cut(line)
		b.WriteString("- " + block(harm+" "+said.fresh(circumstances)) + "\n")
	}
	b.WriteString("\n")
}
