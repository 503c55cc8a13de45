package dialog

import (
	"slices"

	"raftscope/internal/explain/paper"
	"raftscope/tui/internal/theme"
)

// withPaper puts the differences from the Raft paper before the other pages, if the help is about them.
func withPaper(about string, pages []helpPage) []helpPage {
	if about != paper.Topic {
		return pages
	}

	page := helpPage{name: paper.Topic, narrow: true}
	for _, d := range paper.Differences {
		b := helpBlock{head: d.Subject}
		for _, note := range d.Notes() {
			b.entries = append(b.entries, helpEntry{note.Label, theme.Soft, note.Text})
		}
		page.blocks = append(page.blocks, b)
	}
	return slices.Insert(pages, 0, page)
}
