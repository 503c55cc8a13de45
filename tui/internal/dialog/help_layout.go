package dialog

import (
	"slices"
	"strings"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// helpPage is a page of the help.
type helpPage struct {
	name   string
	narrow bool // only one column, even on a wide screen
	blocks []helpBlock
}

// helpBlock is a part of a page under a heading.
type helpBlock struct {
	head    string // may be empty
	about   string // below the heading; may be empty
	stacked bool   // the explanations are below the words, not next to them
	entries []helpEntry
}

// helpEntry is a word and its explanation, both clean.
type helpEntry struct {
	word  string
	style grid.Style
	text  string
}

// helpRow is a line of a page.
type helpRow struct {
	word, text   string
	style, plain grid.Style // of the word and of the text
	at           int        // column of the text
}

func (r *helpRow) draw(c grid.Canvas) {
	w, _ := c.Size()
	limit := w
	if r.text != "" {
		limit = r.at - 1
	}
	c.Cut(0, 0, limit, r.style, r.word)
	c.Cut(r.at, 0, w-r.at, r.plain, r.text)
}

// filtered returns the blocks with only the entries that have all words of a filter. None is empty.
// A heading counts as part of each entry.
func (p helpPage) filtered(filter string) (kept []helpBlock) {
	words := strings.Fields(strings.ToLower(filter))
	for _, b := range p.blocks {
		if len(words) > 0 {
			b.entries = slices.DeleteFunc(slices.Clone(b.entries), func(e helpEntry) bool {
				all := strings.ToLower(b.head + "\n" + e.word + "\n" + e.text)
				return slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(all, w) })
			})
		}
		if len(b.entries) > 0 {
			kept = append(kept, b)
		}
	}
	return kept
}

// linesMax is the largest number of lines of an explanation.
const linesMax = 20

// wordsWidest is the largest width of the words next to explanations.
const wordsWidest = 26

// textColumn returns where the explanations begin if the page is w columns wide. It is the same in all blocks.
func (p *helpPage) textColumn(w int) int {
	at := 0
	for _, b := range p.blocks {
		for _, e := range b.entries {
			if !b.stacked {
				at = max(at, grid.Width(e.word))
			}
		}
	}
	return min(at, wordsWidest, w/2) + 2
}

// lay appends the lines of the block, w columns wide. The explanations begin in column at.
func (b *helpBlock) lay(rows []helpRow, w, at int) []helpRow {
	if len(rows) > 0 {
		rows = append(rows, helpRow{})
	}
	if b.head != "" {
		rows = append(rows, helpRow{word: b.head, style: theme.Strong})
	}
	if b.about != "" {
		for _, line := range grid.Wrap(b.about, min(w, pane.ProseWidth), linesMax) {
			rows = append(rows, helpRow{text: line, plain: theme.Soft})
		}
	}
	for _, e := range b.entries {
		rows = e.lay(rows, w, at, b.stacked)
	}
	return rows
}

// stackedIndent is the indentation of explanations below words.
const stackedIndent = 4

func (e *helpEntry) lay(rows []helpRow, w, at int, stacked bool) []helpRow {
	words := []string{e.word}
	if stacked {
		at = stackedIndent
		words = grid.Wrap(e.word, w, linesMax)
	}
	if stacked || grid.Width(e.word) > at-2 { // on its own lines
		for _, word := range words {
			rows = append(rows, helpRow{word: word, style: e.style})
		}
		words = []string{""}
	}
	for i, line := range grid.Wrap(e.text, min(w-at, pane.ProseWidth), linesMax) {
		r := helpRow{text: line, at: at, style: e.style}
		if i == 0 {
			r.word = words[0]
		}
		rows = append(rows, r)
	}
	return rows
}

// columns divides lines into n columns of about the same length. No column starts with a
// blank line or ends with a heading.
func columns(rows []helpRow, n int) [][]helpRow {
	var out [][]helpRow
	for ; n > 0 && len(rows) > 0; n-- {
		at := (len(rows) + n - 1) / n
		for at > 1 && at < len(rows) && (rows[at-1].at == 0 || rows[at].word == "" && rows[at].at > 0) {
			at--
		}
		if n == 1 {
			at = len(rows)
		}
		out = append(out, rows[:at])
		rows = rows[at:]
		for len(rows) > 0 && rows[0] == (helpRow{}) {
			rows = rows[1:]
		}
	}
	return out
}

// text returns the page as plain text.
func (p *helpPage) text() string {
	var rows []helpRow
	for _, b := range p.blocks {
		rows = b.lay(rows, helpWidest, p.textColumn(helpWidest))
	}
	var out strings.Builder
	for i := range rows {
		r := &rows[i]
		line := r.word
		if r.text != "" {
			line += strings.Repeat(" ", max(0, r.at-grid.Width(r.word))) + r.text
		}
		out.WriteString(line + "\n")
	}
	return out.String()
}
