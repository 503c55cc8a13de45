package draw

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/sm/catalog"
)

// logMarks are the marks that occur in a picture of logs.
type logMarks struct{ committed, pale, writing, cached, leader, voted, conflict, gone, restarted bool }

// finding says what changed between the moments, and how the logs are at the last one. If nothing
// notable changed, it only says the latter.
func (p *logsPicture) finding() narrate.Headline {
	if len(p.panels) == 0 {
		return narrate.Headline{}
	}
	first, last := &p.panels[0], &p.panels[len(p.panels)-1]
	now, text := last.Headline(), p.removed(last)
	if len(p.panels) > 1 {
		now.Text = last.says(now.Text)
	}
	if from, to := first.committed()+1, last.committed(); text == "" && from <= to {
		text = human.Capital(narrate.EntriesAre(from, to, "is", "are")) + " committed now"
	}
	if text == "" {
		return narrate.Headline{Text: strings.TrimSuffix(now.Text, "."), More: now.More}
	}
	return narrate.Headline{Text: text, More: now.Text + " " + now.More}
}

// says adds the time to a sentence about the logs: "At 3.987 s, all logs are the same."
func (l *logsPanel) says(text string) string {
	isName := func(n logdiff.NodeLog) bool { return strings.HasPrefix(text, n.Name) }
	if text != "" && !slices.ContainsFunc(l.Nodes, isName) {
		text = strings.ToLower(text[:1]) + text[1:]
	}
	return "At " + l.time + ", " + text
}

// committed returns the last entry that any node knows to be committed.
func (l *logsPanel) committed() (index uint64) {
	for i := range l.Nodes {
		index = max(index, l.Nodes[i].Committed)
	}
	return index
}

// removed says which nodes have lost entries since the first moment, and whether they have the leader's
// instead at the last one.
func (p *logsPicture) removed(last *logsPanel) string {
	var names []string
	var gone catalog.Range
	replaced := last.Leader != ""
	for _, name := range p.names {
		var r catalog.Range
		for _, l := range p.panels[1:] {
			if gone := l.gone[l.Find(name)]; gone.First > 0 {
				r = gone
			}
		}
		if r.First == 0 {
			continue
		}
		n := last.Find(name)
		names, gone = append(names, n.Short), r
		replaced = replaced && name != last.Leader && n.Span.Last >= r.First && (n.Differs == 0 || n.Differs > r.Last)
	}
	what := " some of their entries"
	switch len(names) {
	case 0:
		return ""
	case 1:
		what = " its " + gone.Entries()
	}
	if replaced {
		return human.JoinAnd(names) + " replaced" + what + " with " + clean(last.Leader) + "'s"
	}
	return human.JoinAnd(names) + " removed" + what
}

// describe returns a sentence about each node at each moment.
func (p *logsPicture) describe() string {
	var b strings.Builder
	for i := range p.panels {
		if l := &p.panels[i]; l.won.text != "" {
			fmt.Fprintf(&b, "At %s, %s%s.\n", l.time, l.won.text, narrate.Around(", voted for by ", clean(narrate.List(l.won.voters)), ""))
		}
	}
	for l, n := range p.nodes {
		fmt.Fprintf(&b, "At %s, %s (%s) has %s", l.time, n.Short, strings.Join(stateOf(n), ", "), p.has(l, n))
		if n.Committed > 0 {
			fmt.Fprintf(&b, ", and knows that all up to %d are committed", n.Committed)
		}
		if gone := l.gone[n]; gone.First > 0 {
			fmt.Fprintf(&b, ". It has removed its old %s", gone.Entries())
		}
		b.WriteString(".\n")
	}
	return strings.TrimSpace(b.String())
}

// has lists the entries of a node: "entry 1 of term 1, entries 2–6 of term 2".
func (p *logsPicture) has(l *logsPanel, n *logdiff.NodeLog) string {
	var parts []string
	cells := p.cells(l, n)
	for i := 0; i < len(cells); i++ {
		c := cells[i]
		for c.term > 0 && i+1 < len(cells) && cells[i+1].term == c.term && cells[i+1].First == c.Last+1 {
			i++
			c.Last++
		}
		text := narrate.Entries(c.First, min(c.Last, n.Last()))
		switch {
		case c.term > 0:
			text += " of " + termText(c.term)
		case c.isEntry():
		case c.snapshot:
			text += " in a snapshot"
		case c.Last < n.Last():
			text += " (" + c.text + ")"
		}
		parts = append(parts, text)
	}
	return cmp.Or(strings.Join(parts, ", "), "no entries")
}

// legend explains the marks that occur. It returns its lower end.
func (p *logsPicture) legend(y float64) float64 {
	left := margin
	if len(p.panels) > 0 {
		left = p.panels[0].x
	}
	l, marks := legendLayout{p.Scene, left, left, y}, &p.marks
	box := func(x, y float64) Box { return rect(x, y-12, 22, 16) }
	l.add(marks.committed, 3, "committed up to here, as far as the node knows", func(x, y float64) {
		p.Upright(Ink, 3, x+1.5, y-13, y+5)
	})
	pale := "not known to be committed"
	if marks.restarted {
		pale += ", for example after a restart"
	}
	l.add(marks.pale, 22, pale, func(x, y float64) {
		p.Outline(box(x, y), 2, Paper, Edge, "")
	})
	l.add(marks.leader, 14, "leader", func(x, y float64) { p.Star(Ink, Pt(x+7, y-4), 7) })
	l.add(marks.voted, 14, "voted for the winner", func(x, y float64) { p.checkMark(Pt(x+7, y-4)) })
	l.add(marks.conflict, 22, "conflicts with the leader's entry", func(x, y float64) {
		p.Outline(box(x, y), 2, Paper, Edge, "")
		p.markConflict(box(x, y))
	})
	l.add(marks.writing, 22, "being written to disk", func(x, y float64) { p.dashes(box(x, y), Edge) })
	l.add(marks.cached, 8, "only cached", func(x, y float64) { p.Text(x+4, y, cachedSign, termStyle) })
	l.add(marks.gone, 26, "removed", func(x, y float64) {
		p.Fill(box(x, y), 2, Gone, "")
		p.Text(x+11, y, "x=1", goneStyle)
	})
	return l.y
}
