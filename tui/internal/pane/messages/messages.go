// Package messages draws the messages between the nodes. Time runs down the screen, and every node has a lane.
package messages

import (
	"math"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/sequence"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Pane is the messages view. Its cursor stays on the moment shown until the user moves it.
type Pane struct {
	pane.Base
	moved    bool
	cursor   cursorPosition // if moved
	chosen   sm.ID          // the message that is selected whenever it leaves in the row of the cursor
	scrolled int            // how many nodes were skipped with h and l, see lanes

	w, h    int // of the last drawing
	from    diagramKey
	picture *sequenceDiagram
}

// cursorPosition is where the cursor is: on the row that shows a machine at some time.
type cursorPosition struct {
	machine sm.ID
	at      sm.Time
	nth     int // among the rows of that time, from 1; 0: the machine decides
}

// diagramKey is everything that a picture depends on, besides its lanes.
type diagramKey struct {
	view   replay.View
	moved  bool
	cursor cursorPosition
	h      int
}

const verbGo keys.Verb = "go here"

// Keys are the keys of the view, besides those of pane.Motion.
var Keys = keys.Map{Name: "messages", Bindings: []keys.Binding{
	{Verb: verbGo, Keys: []string{"o"}, Short: "go there", Help: "go to the moment under the cursor"},
}}

// Keys implements pane.Pane.
func (p *Pane) Keys() *keys.Map { return &Keys }

// Headline implements pane.View.
func (p *Pane) Headline(s *pane.Scene) narrate.Headline {
	h := sequence.Headline(s.View)
	if leader := s.View.NewestLeader(); leader != "" {
		h.Side, h.Value = leader+" became leader", "now"
		node := s.View.Newest(catalog.Node, leader)
		if node.Resumed() && node.Since() == node.Born() {
			h.Value = "before its recording"
		} else if d := s.View.Now() - node.Since(); d > 0 {
			h.Value = human.Duration(d) + " ago"
		}
	}
	return h
}

// Move implements pane.TimelineMover.
func (p *Pane) Move(*replay.Timeline) { p.from, p.picture = diagramKey{}, nil }

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	p.w, p.h = c.Size()
	if p.w < timeWidth+1 || p.h < 2 {
		return
	}
	pic := p.layout(s)
	p.drawNames(c, s, pic, focused)
	cursor := p.row(pic)
	d := diagramPainter{sequenceDiagram: pic, s: s, w: p.w, h: p.h - 1, top: p.top(pic, cursor),
		c: c.Rows(1, p.h-1)}
	if focused && len(pic.leaving(cursor)) > 1 {
		d.marked = p.message(pic, cursor)
	}
	d.draw()
	if !d.showsNow() {
		c.Right(timeWidth-1, 0, theme.Soft, "s")
	}
	if focused {
		pane.MarkRow(d.c, d.y(cursor))
	}
}

// layout returns the picture for a scene. It only reads the events around the cursor.
func (p *Pane) layout(s *pane.Scene) *sequenceDiagram {
	fit := lanes(s, p.w, p.scrolled)
	is := diagramKey{s.View, p.moved, p.cursor, p.h}
	if p.picture != nil && p.from == is && slices.Equal(fit, p.picture.lanes) {
		return p.picture
	}
	t, last := s.View.Timeline(), s.View.Events()
	first := sequence.Skip(t, last, -2*p.h)
	if p.moved {
		if at := t.AtTime(p.cursor.at).Events(); at <= sequence.Skip(t, last, -p.h) {
			first = sequence.Skip(t, at, -2*p.h)
			last = min(last, sequence.Skip(t, at, 2*p.h))
		}
	}
	build := sequence.Of
	if len(fit) > 1 && fit[1].x-fit[0].x < pitchMin {
		build = sequence.Abbreviated
	}
	seq := build(s.View, first, last)
	for i := range seq.Notes {
		seq.Notes[i].Text = s.Shown(seq.Notes[i].Text)
	}
	p.picture = newSequenceDiagram(seq, fit, s.View.Now())
	p.from = is
	return p.picture
}

// row returns the row of the cursor.
func (p *Pane) row(pic *sequenceDiagram) int {
	if !p.moved {
		return max(0, pic.now)
	}
	if row := pic.nthRow(p.cursor); row >= 0 {
		return row
	}
	best, found, distance := 0, false, sm.Time(math.MaxInt64)
	for i := range pic.rows {
		same := pic.rows[i].id() == p.cursor.machine
		d := max(pic.rows[i].first-p.cursor.at, p.cursor.at-pic.rows[i].first)
		if same && !found || same == found && d < distance {
			best, found, distance = i, same, d
		}
	}
	return best
}

// top returns the first visible row. The moment shown is near the bottom, unless the cursor is above.
func (p *Pane) top(pic *sequenceDiagram, cursor int) int {
	h := p.h - 1
	end := len(pic.rows)
	if pic.now >= 0 {
		end = min(end, max(cursor+1, pic.past+max(1, h/4)))
	}
	above := min(2, h-1) // rows above the cursor
	return max(0, min(end-h, cursor-above))
}
