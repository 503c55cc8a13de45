// Package figure draws the logs as the Raft paper does: a row for each node, and a box with its term for each entry. The
// logs at the end of earlier pages stand to the left of the present ones.
//
// It takes the place of the logs view while the user presents a scenario, and on the pages of a lesson that print the logs.
//
//   - column.go reads the logs of one page, and caption.go says what has happened on it.
//   - followed.go follows an entry on which the nodes disagree through the pages, and rejections.go counts rejected requests.
//   - layout.go chooses the columns and their size, and draw.go draws them.
package figure

import (
	"slices"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Page is a page of a scenario.
type Page struct {
	Label string // "(b)", or "page 2"
	End   int    // the number of events at the moment that it is about; negative while it runs
}

// View is the figure. It implements pane.View. The zero value shows only the present.
type View struct {
	pane.Base
	pages []Page // the last one is on the screen
	node  string // at the cursor

	run     *replay.Timeline // of the earlier columns
	read    []Page           // and their pages
	earlier []*logsColumn

	// Of the last drawing:
	present logsColumn
	lay     gridLayout
}

// Turn sets the pages up to and including the one on the screen.
func (p *View) Turn(pages []Page) {
	if !slices.Equal(pages, p.pages) {
		p.pages = pages
		p.Touch()
	}
}

// Move implements pane.TimelineMover.
func (p *View) Move(*replay.Timeline) { *p = View{Base: p.Base, pages: p.pages, node: p.node} }

// Draw implements pane.Pane.
func (p *View) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	if w <= 0 || h <= 0 {
		return
	}
	columns := p.columns(s)
	p.lay = arrange(columns, w, h, p.at(s))
	p.lay.draw(c)
	if focused {
		p.lay.drawCursor(c, p.at(s))
	}
}

// columns returns the columns of all pages, the oldest first.
func (p *View) columns(s *pane.Scene) []*logsColumn {
	shown, before := Page{End: -1}, p.pages
	if n := len(p.pages); n > 0 {
		shown, before = p.pages[n-1], p.pages[:n-1]
	}
	p.readEarlier(s, before)

	earlier := p.earlier
	p.present.read(s, shown.Label, newest(earlier))

	// A page that has changed nothing takes the column of the one before. While it runs, it may yet change the logs.
	if last := newest(earlier); last != nil && shown.End == s.View.Events() && p.present.looksLike(last) {
		earlier = earlier[:len(earlier)-1]
		p.present.read(s, shown.Label, newest(earlier))
	}
	return append(slices.Clip(earlier), &p.present)
}

// newest returns the last column, or nil.
func newest(all []*logsColumn) *logsColumn {
	if len(all) == 0 {
		return nil
	}
	return all[len(all)-1]
}

// readEarlier reads the columns of the earlier pages, unless it has them. A page gets none if it has changed nothing, or if
// its part of a long run is not loaded.
func (p *View) readEarlier(s *pane.Scene, pages []Page) {
	run := s.View.Timeline()
	continues := run == p.run && len(p.read) <= len(pages) && slices.Equal(p.read, pages[:len(p.read)])
	if !continues {
		p.run, p.read, p.earlier = run, nil, nil
	}
	for _, page := range pages[len(p.read):] {
		p.read = append(p.read, page)
		if page.End < run.FirstEvent() || page.End > run.Events() {
			continue
		}
		last := newest(p.earlier)
		then, col := *s, &logsColumn{}
		then.View = run.At(page.End)
		col.read(&then, page.Label, last)
		if last == nil || !col.looksLike(last) {
			p.earlier = append(p.earlier, col)
		} else {
			last.lastAlike = col
		}
	}
}

// Headline implements pane.View. It says how the logs differ.
func (p *View) Headline(s *pane.Scene) narrate.Headline {
	p.present.logs.Read(s)
	return p.present.logs.HeadlineIn(s)
}

// at returns the node at the cursor.
func (p *View) at(s *pane.Scene) string {
	l := &p.present.logs
	for _, node := range [...]string{s.Node, p.node} {
		if l.Find(node) != nil {
			return node
		}
	}
	if len(l.Nodes) == 0 {
		return ""
	}
	return l.Nodes[0].Name
}

// Enter implements pane.Pane.
func (p *View) Enter(s *pane.Scene) pane.Action {
	p.present.logs.Read(s)
	return p.pick(s, p.at(s))
}

// Do implements pane.Pane. Up and down select a node.
func (p *View) Do(v keys.Verb, s *pane.Scene) pane.Action {
	p.present.logs.Read(s)
	if by := pane.Distance(v, pane.Far); by != 0 {
		return p.pick(s, p.present.logs.Next(p.at(s), by))
	}
	if a := pane.SelectNode(s.View, p.at(s)); v == pane.Open && a.Machine != 0 {
		return pane.OpenSubject{Machine: a.Machine}
	}
	return nil
}

// Click implements pane.Pane.
func (p *View) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	for i, node := range p.lay.nodes {
		if top := p.lay.y(i); top <= y && y < top+p.lay.pitch {
			return p.pick(s, node.name), true
		}
	}
	return nil, false
}

func (p *View) pick(s *pane.Scene, node string) pane.Action {
	if node == "" {
		return nil
	}
	p.node = node
	p.Touch()
	return pane.SelectNode(s.View, node)
}

// Copy implements pane.Pane. It returns the name of the node at the cursor.
func (p *View) Copy(s *pane.Scene) string {
	p.present.logs.Read(s)
	return grid.Clean(p.at(s))
}
