package report

import (
	"fmt"
	"strings"
)

// Note is a user's note, as a section of a page.
type Note struct {
	Text    string
	Clock   string // its moment
	Branch  int    // 0 if the note is on the page's own branch
	Picture Picture
	Table   string // lines of plain text, for a page that has no picture
}

// Slide is a slide of the opened scenario that the run has not reached.
type Slide struct {
	Number int
	Text   string
}

// Picture is a file that a page shows. The zero value is none.
type Picture struct {
	Path  string // from the folder of the page, with slashes
	Shows string // in plain text, for readers who cannot see it
}

// Shows reports whether the text of a page has a picture.
func Shows(page, path string) bool { return strings.Contains(page, imageTarget(path)) }

// writeSlides writes a section for each slide.
func writeSlides(b *strings.Builder, all []Slide) {
	for _, s := range all {
		fmt.Fprintf(b, "\n### Slide %d, which this run has not reached\n", s.Number)
		paragraph(b, typed(s.Text))
	}
}

// writeNotes writes a section for each note. They have the numbers that they have in the cockpit.
func writeNotes(b *strings.Builder, all []Note) {
	for i, n := range all {
		fmt.Fprintf(b, "\n### Note %d, at %s", i+1, n.Clock)
		if n.Branch != 0 {
			fmt.Fprintf(b, " on branch %d, where the run took another course", n.Branch)
		}
		b.WriteString("\n")

		paragraph(b, typed(n.Text))
		paragraph(b, preformatted(n.Table))
		paragraph(b, image(n.Picture))
	}
}
