// Package code is the view "source": goroutines or the lines that a machine has passed, the stack of one of them,
// the source around one of its frames, and raft's variables. It only draws the scene's pane.SourceAnswer.
package code

import (
	"slices"
	"strings"

	"raftscope/internal/explain/narrate"
	"raftscope/sm"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Pane is the view. Its zero value is ready to use.
type Pane struct {
	pane.Base
	answer  *pane.SourceAnswer // that the cursors are in
	machine sm.ID              // the last one that was shown, to return to from the nodes

	places, frames pane.ListCursor
	inStack        bool // the cursor is among the frames
	scrolled       int  // lines of the source, from the frame's

	layout viewLayout
	tabs   []topicTab
}

// Keys says what the keys of pane.Motion do here.
var Keys = keys.Map{Name: "source", Bindings: []keys.Binding{
	{Verb: pane.Unfold, Keys: []string{"l", "right"}, Help: "show the goroutines of the next node"},
	{Verb: pane.Fold, Keys: []string{"h", "left"}, Help: "show the previous node, or the selected operation again"},
	{Verb: pane.Open, Keys: []string{"enter"}, Help: "move the cursor into the stack, or back"},
	{Verb: pane.PageDown, Keys: []string{"pgdown", "ctrl+d"}, Help: "scroll the source down"},
	{Verb: pane.PageUp, Keys: []string{"pgup", "ctrl+u"}, Help: "scroll it up"},
}}

// Chosen moves the cursors into the scene's answer, and returns the chosen place, or nil. After a step, the cursor stays
// on its goroutine, or goes to the latest line.
func (p *Pane) Chosen(s *pane.Scene) *pane.SourcePlace {
	a, old, was := s.Source, p.answer, p.place()
	if p.answer = a; a == old || a == nil {
		return p.place()
	}
	if a.Machine != 0 {
		p.machine = a.Machine
	}
	switch {
	case was == nil || a.SourceTopic != old.SourceTopic:
		p.places, p.inStack = pane.ListCursor{At: a.Start}, false
	case a.Diff != nil: // its places never change
	case a.Parked:
		p.places.At = max(0, slices.IndexFunc(a.Places, func(g pane.SourcePlace) bool { return g.Name == was.Name }))
	default:
		p.places.At = a.Latest
	}
	is := p.place()
	if is == nil || was == nil || !slices.Equal(is.Stack, was.Stack) {
		p.frames, p.scrolled = pane.ListCursor{}, 0
	}
	return is
}

func (p *Pane) place() *pane.SourcePlace {
	if p.answer == nil || len(p.answer.Places) == 0 {
		return nil
	}
	return &p.answer.Places[p.places.At]
}

// Headline implements pane.View.
func (p *Pane) Headline(s *pane.Scene) narrate.Headline {
	switch at := p.Chosen(s); {
	case at != nil:
		return narrate.Headline{Text: at.Sentence}
	case s.Source != nil && s.Source.Machine != 0 && s.Mode == pane.Live && s.View.Timeline().WallClock():
		return narrate.Headline{Text: "On the wall clock, past moves have no stack. Press l for a node's goroutines."}
	case s.Source != nil:
		return narrate.Headline{Text: narrate.Sentence(s.Last, s.Source.Err.Error())}
	}
	return narrate.Headline{Text: "Looking into raft…"}
}

// Enter implements pane.Pane. If nothing is selected, it selects the node that the view shows instead.
func (p *Pane) Enter(s *pane.Scene) pane.Action {
	p.Chosen(s)
	if node := s.Topic().Node; node != "" {
		return pane.SelectNode(s.View, node)
	}
	return nil
}

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	p.Touch()
	switch at := p.Chosen(s); {
	case v == pane.Fold:
		return p.turn(s, -1)
	case v == pane.Unfold:
		return p.turn(s, 1)
	case at == nil:
	case v == pane.Open:
		p.inStack = !p.inStack
	case v == pane.PageUp, v == pane.PageDown:
		p.scrolled += pane.Distance(v, p.layout.source.H-2)
	case p.inStack:
		p.frames.Do(v, len(at.Stack), 0)
		p.scrolled = 0
	default:
		p.places.Do(v, len(p.answer.Places), 0)
		p.frames, p.scrolled = pane.ListCursor{}, 0
	}
	return nil
}

// Click implements pane.Pane.
func (p *Pane) Click(x, y int, s *pane.Scene) (pane.Action, bool) {
	p.Touch()
	switch at, l := p.Chosen(s), &p.layout; {
	case l.tabs.Contains(x, y):
		return p.clickTab(s, x), false
	case at == nil:
	case l.places.Contains(x, y):
		p.places.At = min(p.places.Top+y-l.places.Y, len(p.answer.Places)-1)
		p.frames, p.scrolled, p.inStack = pane.ListCursor{}, 0, false
		return nil, true
	case l.stack.Contains(x, y) && y > l.stack.Y:
		p.frames.At = min(p.frames.Top+y-l.stack.Y-1, len(at.Stack)-1)
		p.scrolled, p.inStack = 0, true
	}
	return nil, false
}

// Wheel implements pane.Pane. It scrolls the source.
func (p *Pane) Wheel(lines int, _ *pane.Scene) pane.Action {
	p.Touch()
	p.scrolled += lines
	return nil
}

// Copy implements pane.Pane. It returns the headline and the stack.
func (p *Pane) Copy(s *pane.Scene) string {
	at := p.Chosen(s)
	if at == nil {
		return ""
	}
	lines := []string{at.Sentence}
	for _, f := range at.Stack {
		lines = append(lines, f.String())
	}
	return strings.Join(lines, "\n")
}
