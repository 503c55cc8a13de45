package story

import (
	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/overview"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// chronology is the first screen.
type chronology struct {
	*overview.Page // nil if the run has none

	table []overview.Line // as it was last laid out
	size  [2]int          // for which it was
	back  int             // how many rows the table is scrolled back from its end
	shown int             // how many it shows if it scrolls on its own, or else 0
}

func chronologyOf(run replay.View) chronology {
	var attrs []overview.Attr
	for _, i := range run.Newest(catalog.LoggedStory, "").Events() {
		if e := run.Timeline().Event(int(i)); e.Type == sm.Attributed {
			attrs = append(attrs, overview.Attr{Key: e.Key, Text: e.Text})
		}
	}
	return chronology{Page: overview.Load(attrs)}
}

// shownMin is the fewest rows in which the table scrolls. If the sentences leave fewer, the whole page does.
const shownMin = 3

// layOut returns the rows of the page. If the table does not fit, it shows its end, below its header.
func (o *chronology) layOut(s *pane.Scene, w, h int) (page []findingRow) {
	prose := func(text string, bad bool) {
		for _, line := range human.Wrap(s.Shown(text), min(w-2, proseMax)) {
			page = append(page, findingRow{text: line, bad: bad})
		}
	}

	if o.More != "" {
		prose(o.More, false)
	}
	for _, cause := range o.Causes {
		prose(cause, true)
	}

	if size := [2]int{w - 2, h - len(page)}; o.table == nil || size != o.size {
		o.table = o.Table(size[0], size[1])
		o.size = size
	}
	if len(page) > 0 && len(page)+len(o.table) < h {
		page = append(page, findingRow{})
	}
	page = append(page, findingRow{text: grid.Clean(o.table[0].Text)})

	lines := o.table[1:]
	o.shown = 0
	if room := h - len(page); len(lines) > room && room > shownMin {
		o.shown = room - 1
		hidden := len(lines) - o.shown
		o.back = max(0, min(o.back, hidden))
		page = append(page, findingRow{text: scrollHint(hidden-o.back, o.back), raw: true})
		lines = lines[hidden-o.back:][:o.shown]
	}
	for _, line := range lines {
		page = append(page, findingRow{text: grid.Clean(line.Text), bad: line.NoLeader})
	}
	return page
}

func scrollHint(above, below int) string {
	if above > 0 {
		return string(grid.Ellipsis) + " " + human.Count(above, "earlier row") + ": pgup"
	}
	return string(grid.Ellipsis) + " " + human.Count(below, "later row") + ": pgdown"
}
