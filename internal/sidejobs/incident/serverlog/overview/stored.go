package overview

import (
	"encoding/json"
	"slices"

	"raftscope/sm/catalog"
)

// Attr is an attribute of the story in a derived run.
type Attr struct{ Key, Text string }

// The keys of a page. They are in recordings, so never change one. A story without a keyFrame can hold its table as text,
// with one catalog.AttrDetail for each line.
const (
	keyHeadline = "headline"   // the first sentence. catalog.AttrDetail has those after it
	keyCause    = "cause"      // once for each line about a cause
	keyFrame    = "chronology" // the page's Frame, as JSON
	keyRow      = "row"        // once for each of its Rows, as JSON
	keyChange   = "change"     // once for each of its Changes, as JSON
)

// Attrs returns what a run stores of the page.
func (p *Page) Attrs() []Attr {
	all := []Attr{{keyHeadline, p.Headline}, {catalog.AttrDetail, p.More}}
	add := func(key string, value any) {
		if text, err := json.Marshal(value); err == nil { // it only refuses a year above 9999
			all = append(all, Attr{key, string(text)})
		}
	}

	for _, cause := range p.Causes {
		all = append(all, Attr{keyCause, cause})
	}
	add(keyFrame, p.Frame)
	for _, row := range p.Rows {
		add(keyRow, row)
	}
	for _, change := range p.Changes {
		add(keyChange, change)
	}
	return all
}

// attrsMax limits the time that the layout of a forged recording takes. A real page has about half as many at most.
const attrsMax = 4096

// Load returns the page in a story's attributes. It returns nil if they have none, as before 0.6.0, or if a part is unreadable,
// as in a stripped recording. Its texts come from a file, so clean them before you show them.
func Load(attrs []Attr) *Page {
	if len(attrs) > attrsMax {
		return nil
	}
	if !slices.ContainsFunc(attrs, func(a Attr) bool { return a.Key == keyFrame }) {
		return loadPrinted(attrs)
	}

	p := &Page{}
	for _, a := range attrs {
		if err := p.load(a); err != nil {
			return nil
		}
	}

	lacksColumns := func(r Row) bool { return len(r.States) != len(p.Servers) }
	if len(p.Rows) == 0 || slices.ContainsFunc(p.Rows, lacksColumns) {
		return nil
	}
	return p
}

func (p *Page) load(a Attr) error {
	switch a.Key {
	case keyHeadline:
		p.Headline = a.Text
	case catalog.AttrDetail:
		p.More = a.Text
	case keyCause:
		p.Causes = append(p.Causes, a.Text)
	case keyFrame:
		return json.Unmarshal([]byte(a.Text), &p.Frame)
	case keyRow:
		p.Rows = append(p.Rows, Row{})
		return json.Unmarshal([]byte(a.Text), &p.Rows[len(p.Rows)-1])
	case keyChange:
		p.Changes = append(p.Changes, Change{})
		return json.Unmarshal([]byte(a.Text), &p.Changes[len(p.Changes)-1])
	}
	return nil
}
