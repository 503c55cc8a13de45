package walk

import (
	"regexp"
	"slices"
	"strconv"

	"raftscope/tui/internal/pane/figure"
)

// HasFigure reports whether the walk has pages that a figure can show. A still keeps its own page. w may be nil.
func (w *Walk) HasFigure() bool {
	return w != nil && !w.IsOnStill() && slices.ContainsFunc(w.pages, func(p scenarioPage) bool { return !p.choosesView() })
}

// Figure returns the pages that have run in this branch before the one on the screen, and then that one.
func (s ScreenState) Figure() (all []figure.Page) {
	w := s.Walk
	if w.onCover() {
		return nil
	}
	shown := w.shown(s.View.Events())
	for number := range shown + 1 {
		p := &w.pages[number]
		switch {
		case number >= w.at:
			all = append(all, figure.Page{Label: p.label(number), End: -1})
		case number == shown || !p.elsewhere:
			all = append(all, figure.Page{Label: p.label(number), End: p.moment()})
		}
	}
	return all
}

// partOfFigure matches the beginning of a paragraph that is about a part of a figure: "(b) n5 wins".
var partOfFigure = regexp.MustCompile(`^\(\w{1,2}\)`)

// label returns what the page's text calls it, or else its number.
func (p *scenarioPage) label(number int) string {
	for _, paragraph := range p.Text {
		if label := partOfFigure.FindString(paragraph); label != "" {
			return label
		}
	}
	return "slide " + strconv.Itoa(number+1)
}
