package overview

import (
	"slices"
	"strings"

	"raftscope/sm/catalog"
)

// loadPrinted reads the page of a recording of 0.6.0, which stored it as printed lines of 78 columns. It returns nil if there are none.
// The words here are that release's, so they never change.
func loadPrinted(attrs []Attr) *Page {
	var lines []string
	for _, a := range attrs {
		if a.Key == catalog.AttrDetail {
			lines = append(lines, a.Text)
		}
	}
	header := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "when (") })
	if header < 0 {
		return nil
	}

	var paragraphs []string
	for wrapped := range strings.SplitSeq(strings.Join(lines[:header], "\n"), "\n! ") {
		paragraphs = append(paragraphs, strings.Join(strings.Fields(wrapped), " "))
	}

	p := &Page{Headline: paragraphs[0], Causes: paragraphs[1:]}
	if first, rest, found := strings.Cut(p.Headline, ". "); found {
		p.Headline = first + "."
		p.More = rest
	}
	for _, line := range lines[header:] {
		p.printed = append(p.printed, Line{Text: line, NoLeader: strings.HasSuffix(line, "  no leader")})
	}
	return p
}
