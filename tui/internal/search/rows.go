package search

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"raftscope/internal/debugger"
	"raftscope/sm"
)

// OutcomeRow is a row of the outcome.
type OutcomeRow struct {
	At    sm.Time
	Place debugger.SummaryPlace
	Text  string
	Topic string   // another word for what it is about, or empty
	More  []string // what else the screen says about it

	Plain map[string]string // the screen's words for those of the texts that quote a command
}

// Words returns what to say about the row as a hit.
func (r OutcomeRow) Words() string { return cmp.Or(r.Plain[r.Text], r.Text) }

// rowsWith returns the rows that have some words. More only counts if no Text has them, because it quotes other rows. It then
// takes the place of the Text.
func rowsWith(words string, all []OutcomeRow, shown func(string) string) []OutcomeRow {
	words = unquoted(words)
	hasThem := func(text string) bool {
		return hasWords(unquoted(text), words) || hasWords(unquoted(shown(text)), words)
	}

	var byText, byMore []OutcomeRow
	for _, r := range all {
		if hasThem(r.Text) || hasThem(r.Topic) {
			byText = append(byText, r)
		} else if i := slices.IndexFunc(r.More, hasThem); i >= 0 {
			r.Text = r.More[i]
			byMore = append(byMore, r)
		}
	}
	if len(byText) > 0 {
		return byText
	}
	return byMore
}

// unquoted drops the quotes of a text, as the parser has done with those that the user typed.
func unquoted(text string) string { return strings.ReplaceAll(text, `"`, "") }

// nextRow is List.Next for at least one row. From a row it goes by their order, because a row can lead far beyond its own time.
func nextRow(rows []OutcomeRow, from Spot, dir int) (Spot, NextResult) {
	var n int
	switch {
	case from.Row > 0:
		n = from.Row + dir
	case dir > 0:
		n = 1 + sort.Search(len(rows), func(i int) bool { return from.Event < 0 || rows[i].At > from.At })
	default:
		n = sort.Search(len(rows), func(i int) bool { return rows[i].At >= from.At })
	}

	switch {
	case 1 <= n && n <= len(rows):
		return Spot{Row: n}, Ahead
	case dir > 0:
		return Spot{Row: 1}, Wrapped
	}
	return Spot{Row: len(rows)}, Wrapped
}
