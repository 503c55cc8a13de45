package recap

import (
	"raftscope/internal/base/human"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/search"
)

// Searchable returns the rows of the list for a search. The headline belongs to the row on which the list opens.
func Searchable(run *RunSummary, s *pane.Scene) (all []search.OutcomeRow) {
	rows := rowsOf(run, s.End, s.Notes, pane.TimeRange{})
	for _, r := range rows {
		more := []string{r.detail}
		if r.lost > 0 {
			more = append(more, r.text+". "+human.Count(r.lost, "write")+human.Pick(r.lost, " is lost", " are lost"))
		}
		plain := map[string]string{r.text: r.plain.text, r.detail: r.plain.detail}
		found := search.OutcomeRow{At: r.at, Place: r.place, Text: r.text, More: more, Plain: plain}
		if len(r.stalls) > 0 { // the live view's word for it
			found.Topic = "outage"
		}
		all = append(all, found)
	}

	first := &all[firstSelected(rows)]
	first.More = append(first.More, run.quoting.Text, run.quoting.More)
	first.Plain[run.quoting.Text] = run.headline.Text
	return all
}
