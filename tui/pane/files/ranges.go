package files

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/evidence"
	"raftscope/sm/catalog"
	"raftscope/tui/grid"
	"raftscope/tui/theme"
)

// fateMin is the smallest width for what can become of a range. With less, only the band at the bottom says it.
const fateMin = 26

// ranges returns the logs side by side, and whether their columns have letters instead of names.
func (p *View) ranges() (_ section, letters bool) {
	all := p.cluster.Ranges
	indexW, least, committed := 0, len(inSnapshotShort), -1
	for i, r := range all {
		indexW = max(indexW, grid.Width(r.Text()))
		for k, s := range p.cluster.Servers {
			if r.Cells[k].In&evidence.InLog != 0 {
				least = max(least, grid.Width(termsOf(&r, s).Text())+min(1, len(r.Versions)-1))
			}
		}
		if slices.ContainsFunc(r.Versions, func(v evidence.Version) bool { return v.Standing == evidence.Committed }) {
			committed = i
		}
	}
	c := p.columns(max(indexW, len("entries")), least, len("terms ")+least, fateMin)
	head, wide := c.head, p.w-1-c.after() >= fateMin-1
	if c.to-c.from == len(p.cluster.Servers) {
		head = append(c.index("entries"), head...)
	}
	if wide {
		head = append(head, at(c.after(), theme.Soft, "what can become of them"))
	}
	return section{[]line{head}, len(all), func(i int) item {
		r := &all[i]
		fate, cells := p.cluster.Fate(*r), p.rangeCells(c, r)
		it := item{lines: []line{cells}, words: p.versions(r), open: func() { p.openEntries(r.First, nil) }, opens: "entries"}
		if wide {
			it.lines = prose(c.after(), p.w, theme.Ink, fate)
			it.lines[0] = append(cells, it.lines[0]...)
		} else {
			it.words = append([]string{fate}, it.words...)
		}
		if i == committed {
			it.below = []line{{at(c.x, theme.Strong, strings.Repeat(string(theme.Led), c.at(c.to)-1-c.x))}}
			if wide {
				it.below[0] = append(it.below[0], at(c.after(), theme.Soft, "committed down to here"))
			}
		}
		return it
	}}, c.letters
}

// rangeCells returns the indexes of a range, and what each server has there.
func (p *View) rangeCells(c columns, r *evidence.Range) line {
	l := c.index(r.Text())
	for i := c.from; i < c.to; i++ {
		switch r.Cells[i].In {
		case evidence.Nowhere:
		case evidence.InSnapshot:
			l = c.cell(l, r, i, 0, inSnapshot, inSnapshotShort)
		default:
			terms := termsOf(r, p.cluster.Servers[i])
			l = c.cell(l, r, i, max(1, terms.Last), termsText(terms), terms.Text())
		}
	}
	return l
}

// termsOf returns the first and the last term that a server's log has in a range.
func termsOf(r *evidence.Range, s *evidence.Server) catalog.Range {
	all := s.Entries(r.Range)
	if len(all) == 0 {
		return catalog.Range{}
	}
	return catalog.Range{First: all[0].Term, Last: all[len(all)-1].Term}
}

func termsText(terms catalog.Range) string {
	if terms.First == terms.Last {
		return terms.After("term ")
	}
	return terms.After("terms ")
}

// versions says who has what in a range, with a sentence for each version.
func (p *View) versions(r *evidence.Range) (all []string) {
	for _, v := range r.Versions {
		text := r.Entries()
		if v.LastTerm > 0 && v.FirstTerm > 0 {
			text += " of " + termsText(catalog.Range{First: v.FirstTerm, Last: v.LastTerm})
		}
		all = append(all, fmt.Sprintf("%s %s: %s.", p.have(v), text, v.Standing))
	}
	var compacted []string
	for i, s := range p.cluster.Servers {
		if in := s.Entries(r.Range); r.Cells[i].In == evidence.InSnapshot|evidence.InLog && len(in) > 0 {
			compacted = append(compacted, fmt.Sprintf("at %d on %s", in[0].Index, s.Name))
		}
	}
	if len(compacted) > 0 {
		all = append(all, "The first ones are only in a snapshot. The log begins "+replay.JoinAnd(compacted)+".")
	}
	return all
}

// have begins a sentence about the servers with a version: "n1 and n2 have".
func (p *View) have(v evidence.Version) string {
	switch all := len(p.cluster.Servers); len(v.Servers) {
	case 1:
		return v.Servers[0].Name + " has"
	case all:
		return fmt.Sprintf("All %d servers have", all)
	}
	return p.holders(v) + " have"
}

// holders names the servers with a version, in the order of the table.
func (p *View) holders(v evidence.Version) string {
	var names []string
	for _, s := range p.cluster.Servers {
		if v.Has(s) {
			names = append(names, s.Name)
		}
	}
	return replay.JoinAnd(names)
}
