package recap

import (
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/search"
)

// Searchable returns the rows of the list for a search. The headline belongs to the row on which the list opens.
func Searchable(run *Run, s *pane.Scene) (all []search.Row) {
	rows := rowsOf(run, s.End, s.Notes)
	for _, r := range rows {
		all = append(all, search.Row{At: r.at, Place: r.place, Text: r.text, More: []string{r.detail}})
	}

	first := &all[firstSelected(rows)]
	first.More = append(first.More, run.headline.Text, run.headline.More)
	return all
}
