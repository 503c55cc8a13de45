package serverlog

import "raftscope/internal/sidejobs/incident/serverlog/overview"

const rowMin = overview.RowMin

// Page returns the first screen, or nil if the story has no chronology.
func (s *Story) Page() *overview.Page {
	ch := s.Chronology
	if ch == nil {
		return nil
	}

	h := s.headline()
	said := s.sentencesOf(h)
	page := &overview.Page{
		Headline: said[0],
		More:     sentences(said[1:]...),
		Servers:  ch.Servers, Zone: s.Zone.String(), Days: s.spansDays(), Omitted: ch.Omitted,
	}

	for _, c := range h.causes {
		page.Causes = append(page.Causes, c.text)
	}
	for _, p := range ch.Rows {
		page.Rows = append(page.Rows, s.rowOf(p))
	}
	for _, c := range ch.Events {
		page.Changes = append(page.Changes, overview.Change{
			At: c.At.In(s.Zone), Server: c.Server, Text: c.Text, Plural: c.plural,
			File: s.shortPath(c.Line.File), Line: c.Line.Number, Weight: overview.Weight(c.weight),
		})
	}
	return page
}

func (s *Story) rowOf(p Period) overview.Row {
	row := overview.Row{From: p.From.In(s.Zone), To: p.To.In(s.Zone), Leadership: overview.UnknownLeader}
	switch {
	case p.NoLeader:
		row.Leadership = overview.NoLeader
	case p.Leader != "":
		row.Leadership = overview.Led
	}

	for _, state := range p.States {
		row.States = append(row.States, sayIf(state != StateUnknown && state != StateSilent, string(state)))
	}
	return row
}

// pluralAt returns what a change says of several servers, or nothing if it must stand alone.
func pluralAt(now *claimMoment) string {
	switch {
	case now.details&(startsUnannounced|lacksTime) != 0:
		return ""
	case now.kind == ChangeStart:
		return "start" + sayIf(now.details&startsSealed != 0, " sealed")
	case now.kind == ChangeStop && now.line.Kind == ShuttingDown:
		return "are asked to stop"
	case now.kind == ChangeStop && now.line.Kind == ShutDown:
		return "shut down"
	case now.kind == ChangeUnseal && now.line.Kind == Unsealed:
		return "are unsealed"
	}
	return ""
}

// ChronologyText returns the table in width columns. Unless all is set, it fits on a screen, and keeps what matters most.
func (s *Story) ChronologyText(width int, all bool) string {
	if s.Chronology == nil {
		return ""
	}
	return s.Page().TableText(width, all)
}
