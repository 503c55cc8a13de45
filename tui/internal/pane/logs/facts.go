package logs

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/logdiff"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// factRow is a row below the entries: a number or a word for each node, or a sentence.
type factRow struct {
	label  string // empty: text is the whole row
	number func(*logdiff.NodeLog) uint64
	word   func(*logdiff.NodeLog) string
	text   string // what the row means
	zeros  bool   // show 0 for nodes that are up
}

// readFacts collects the rows that have something to say.
func (p *View) readFacts(s *pane.Scene) {
	p.facts = p.facts[:0]
	leader := ""
	if best := p.logs.Best(); best != nil {
		leader = best.Short
	}
	p.peers = map[string]replay.PeerProgress{}
	for _, n := range p.logs.Nodes {
		if n.Name != p.logs.Leader && n.State.Life > 0 && n.Member != replay.Outside {
			p.peers[n.Name] = s.View.Progress(p.logs.Leader, n.Name)
		}
	}
	if slices.ContainsFunc(p.logs.Nodes, func(n logdiff.NodeLog) bool { return n.WrongFrom > 0 }) {
		p.facts = append(p.facts, factRow{label: "state", word: (*logdiff.NodeLog).StateDiffers})
	}
	p.addCaches()
	p.addRoles(s)
	p.addFact(factRow{label: "term", text: "t2 in an entry means term 2",
		number: func(n *logdiff.NodeLog) uint64 { return n.State.Term }})
	knowsZeros := !s.View.Records().InferredState // in a trace, no line may have revealed the index
	p.addFact(factRow{label: "committed", zeros: knowsZeros, number: func(n *logdiff.NodeLog) uint64 { return n.Committed }})
	applied := "to the FSM, except no-ops"
	if s.View.Timeline().Traced() {
		applied = "as far as the trace shows"
	}
	p.addFact(factRow{label: "applied", text: applied, zeros: knowsZeros,
		number: func(n *logdiff.NodeLog) uint64 { return n.State.Applied }})
	p.addFact(factRow{label: "next", text: "the next entry " + leader + " will send",
		number: func(n *logdiff.NodeLog) uint64 { return p.peers[n.Name].Next }})
	p.addFact(factRow{label: "match", text: "the last entry confirmed to " + leader,
		number: func(n *logdiff.NodeLog) uint64 { return p.peers[n.Name].Match }})
	p.addFact(factRow{label: "snapshot", text: "the last entry in the snapshot",
		number: func(n *logdiff.NodeLog) uint64 { return n.Span.Snapshot }})
	for _, l := range s.View.LogViews() {
		for _, d := range l.Differences {
			p.facts = append(p.facts, factRow{text: d.Text})
		}
	}
}

// addFact adds a row with a number or a word for each node, unless no node has one.
func (p *View) addFact(f factRow) {
	for i := range p.logs.Nodes {
		if n := &p.logs.Nodes[i]; f.word != nil && f.word(n) != "" || f.number != nil && f.number(n) > 0 {
			p.facts = append(p.facts, f)
			return
		}
	}
}

// addCaches adds the entries that are not synced, and what power cuts would change.
func (p *View) addCaches() {
	if p.winners.power != "" {
		p.facts = append(p.facts, factRow{text: p.winners.power})
	}

	word := func(n *logdiff.NodeLog) string {
		if n.Cached.Last == 0 {
			return ""
		}
		return n.Cached.Text()
	}
	p.addFact(factRow{label: string(theme.Cached) + " cached", word: word, text: "a power cut takes these"})
}

// addRoles adds a row for nodes that are neither leader nor follower, and for members that a change
// concerns.
func (p *View) addRoles(s *pane.Scene) {
	config, text := s.View.Configuration(), ""
	if config.Pending() {
		text = "the membership change is not committed yet"
	}
	word := func(n *logdiff.NodeLog) string {
		switch {
		case config.Was(n.Name) != "":
			return n.Member
		case n.IsUsual():
			return ""
		}
		return n.Role
	}
	p.addFact(factRow{label: "role", word: word, text: text})
}

// addFaults adds a first row for the faults that have no room next to the names of their nodes.
func (p *View) addFaults(lay *gridLayout) {
	word := func(n *logdiff.NodeLog) string {
		if lay.faultRoom(n) < grid.Width(n.Fault) {
			return n.Fault
		}
		return ""
	}
	row := 0
	if p.winners.power != "" { // that sentence stays on top
		row = 1
	}
	for i := range p.logs.Nodes {
		if word(&p.logs.Nodes[i]) != "" {
			p.facts = slices.Insert(p.facts, row, factRow{label: "fault", word: word})
			return
		}
	}
}

// drawFacts draws the rows below the entries, as many as fit. It returns the row after them.
func (p *View) drawFacts(c grid.Canvas) (end int) {
	lay, y := &p.lay, p.lay.facts
	w, h := c.Size()
	for _, f := range p.facts {
		if f.label == "" {
			y = c.Lines(1, y, theme.Ink, grid.Wrap(grid.Clean(f.text), min(w-2, pane.ProseWidth), 0))
			continue
		}
		c.Text(1, y, theme.Soft, f.label)
		if f.word == nil || p.drawWords(c, y, f.word) {
			p.explain(c, y, f.text)
		}
		for i := lay.first; i < lay.more && f.number != nil; i++ {
			if n := &p.logs.Nodes[i]; f.number(n) > 0 || f.zeros && n.State.Up {
				c.Number(lay.x(i)+1, y, theme.Ink, f.number(n))
			}
		}
		y++
	}
	return min(y, h)
}

// drawWords draws a word below each node. If the columns are too narrow, it draws them next to each
// other, "n1 and n2 not started, n5 crashed", and reports false.
func (p *View) drawWords(c grid.Canvas, y int, word func(*logdiff.NodeLog) string) (fit bool) {
	lay := &p.lay
	fit = true
	var words []string
	names := map[string][]string{}
	for i := range p.logs.Nodes {
		n := &p.logs.Nodes[i]
		if w := word(n); w != "" {
			if names[w] == nil {
				words = append(words, w)
			}
			names[w] = append(names[w], n.Short)
			fit = fit && grid.Width(w) < lay.cellW
		}
	}
	for i := lay.first; i < lay.more && fit; i++ {
		c.Text(lay.x(i)+1, y, theme.Ink, word(&p.logs.Nodes[i]))
	}
	if !fit {
		for i, w := range words {
			words[i] = human.JoinAnd(names[w]) + " " + w
		}
		w, _ := c.Size()
		c.Cut(lay.cells+1, y, w-lay.cells-1, theme.Ink, strings.Join(words, ", "))
	}
	return fit
}
