package story

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// chronology is the first screen of open --text, as the run has stored it. It is empty in a recording of 0.5.0 or earlier.
type chronology struct {
	text    string
	summary string
	causes  []string
	table   []string // the first line is its header

	back int // how many rows the table is scrolled back from its end
}

func chronologyOf(run replay.View) chronology {
	var lines []string
	for _, i := range run.Newest(catalog.LoggedStory, "").Events() {
		if e := run.Timeline().Event(int(i)); e.Type == sm.Attributed && e.Key == catalog.AttrDetail {
			lines = append(lines, e.Text)
		}
	}
	header := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "when (") })
	if header < 0 {
		return chronology{}
	}

	unwrapped := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	paragraphs := strings.Split(strings.Join(lines[:header], "\n"), "\n! ")
	o := chronology{text: strings.Join(lines, "\n"), summary: unwrapped(paragraphs[0]), table: lines[header:]}
	for _, cause := range paragraphs[1:] {
		o.causes = append(o.causes, unwrapped(cause))
	}
	return o
}

// headline has the first sentence. The others lead the page, which has more room.
func (o *chronology) headline() narrate.Headline {
	first, _ := o.sentences()
	return narrate.Headline{Text: first}
}

func (o *chronology) sentences() (first, rest string) {
	first, rest, found := strings.Cut(o.summary, ". ")
	if found {
		first += "."
	}
	return first, rest
}

// layOut returns the rows of the page. If the table does not fit, it shows its end, below its header.
func (o *chronology) layOut(s *pane.Scene, w, h int) (page []row) {
	prose := func(text string, bad bool) {
		for _, line := range human.Wrap(s.Shown(text), min(w-2, proseMax)) {
			page = append(page, row{text: line, bad: bad})
		}
	}

	if _, rest := o.sentences(); rest != "" {
		prose(rest, false)
	}
	for _, cause := range o.causes {
		prose(cause, true)
	}
	if len(page) > 0 && len(page)+len(o.table) < h {
		page = append(page, row{})
	}
	page = append(page, row{text: grid.Clean(o.table[0])})

	lines := o.table[1:]
	if room := max(h-len(page), 2); len(lines) > room {
		hidden := len(lines) - (room - 1)
		o.back = max(0, min(o.back, hidden))
		page = append(page, row{text: scrollHint(hidden-o.back, o.back), raw: true})
		lines = lines[hidden-o.back:][:room-1]
	}
	for _, line := range lines {
		page = append(page, row{text: grid.Clean(line), bad: strings.HasSuffix(line, "  no leader")})
	}
	return page
}

func scrollHint(above, below int) string {
	if above > 0 {
		return string(grid.Ellipsis) + " " + human.Count(above, "earlier row") + ": pgup"
	}
	return string(grid.Ellipsis) + " " + human.Count(below, "later row") + ": pgdown"
}
