package code

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// topicTab is a topic in the first row: the scene's suspect, a machine, and then each node.
type topicTab struct {
	pane.SourceTopic
	text string
	end  int // the column after it
}

// tabMax is the largest number of characters of a machine's tab.
const tabMax = 22

// listTabs updates the tabs, and returns the current one, or -1.
func (p *Pane) listTabs(s *pane.Scene) int {
	now := s.Topic()
	p.tabs = p.tabs[:0]
	if t, ok := s.Suspect(); t.Culprit != nil {
		p.tabs = append(p.tabs, topicTab{SourceTopic: t, text: "the bug"})
	} else if ok {
		p.tabs = append(p.tabs, topicTab{SourceTopic: t, text: "your change"})
	}
	for _, t := range []pane.SourceTopic{now, {Machine: p.machine}, {Machine: s.Subject}} {
		if m := s.View.Machine(t.Machine); m.Known() && m.Kind().Model() != catalog.Node {
			p.tabs = append(p.tabs, topicTab{SourceTopic: t, text: human.Clip(s.Shown(narrate.LabelOf(s.View, m.Machine).What), tabMax)})
			break
		}
	}
	for _, node := range s.View.Roster() {
		p.tabs = append(p.tabs, topicTab{Node: node, text: s.Shown(node)})
	}
	return slices.IndexFunc(p.tabs, func(t topicTab) bool { return t.SourceTopic == now })
}

// turn selects the next or the previous tab.
func (p *Pane) turn(s *pane.Scene, by int) pane.Action {
	at := p.listTabs(s)
	if at < 0 {
		return nil
	}
	return p.tabs[(at+by+len(p.tabs))%len(p.tabs)].selection(s)
}

func (p *Pane) clickTab(s *pane.Scene, x int) pane.Action {
	for _, t := range p.tabs {
		if x < t.end {
			return t.selection(s)
		}
	}
	return nil
}

func (t topicTab) selection(s *pane.Scene) pane.Action {
	if t.Culprit != nil || t.Diff != nil {
		return pane.ShowCulprit{}
	}
	if t.Node != "" {
		return pane.SelectNode(s.View, t.Node)
	}
	return pane.Select{Machine: t.Machine}
}

// drawTabs draws the tabs, with the current one in brackets. Without room for that one, it leaves out the first ones.
func (p *Pane) drawTabs(c grid.Canvas, s *pane.Scene) {
	at, from := p.listTabs(s), 0
	room, _ := c.Size()
	for i := at; i >= 0 && from == 0; i-- {
		if room -= grid.Width(p.tabs[i].text) + 2; room < 1 {
			from = min(at, i+1)
		}
	}
	for i, x := from, 1; i < len(p.tabs); i++ {
		if t := &p.tabs[i]; i == at {
			x = c.Rune(c.Text(c.Rune(x, 0, theme.Soft, '['), 0, theme.Strong, t.text), 0, theme.Soft, ']')
		} else {
			x = c.Text(x+1, 0, theme.Soft, t.text) + 1
		}
		p.tabs[i].end = x
	}
}
