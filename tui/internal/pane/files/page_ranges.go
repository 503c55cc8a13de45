package files

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/stores/evidence"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// fateMin is the smallest width for what can become of a range. With less, only the band at the bottom says it.
const fateMin = 26

// ranges returns the logs side by side, and whether their columns have letters instead of names.
func (p *View) ranges() (_ pageSection, letters bool) {
	all := p.cluster.Ranges
	indexW, least, wanted, committed := 0, len(inSnapshotShort), len(inSnapshot), -1
	for i, r := range all {
		indexW = max(indexW, grid.Width(r.Text()))
		for k, s := range p.cluster.Servers {
			if r.Cells[k].In&evidence.InLog != 0 {
				texts, sign := cellTexts(&r, r.Cells[k].In, termsOf(&r, s)), min(1, len(r.Versions)-1)
				least, wanted = max(least, grid.Width(texts[len(texts)-1])+sign), max(wanted, grid.Width(texts[0])+sign)
			}
		}
		if slices.ContainsFunc(r.Versions, func(v evidence.RangeVersion) bool { return v.Standing == evidence.Committed }) {
			committed = i
		}
	}
	c := p.columns("entries", max(indexW, len("entries")), least, wanted, fateMin+1)
	head, wide := c.head, p.w-1-c.after() >= max(fateMin, tableColumn{cells: names(p.cluster.Servers)}.width())
	if wide {
		head = append(head, spanAt(c.after(), theme.Soft, "what can become of them"))
	}
	return pageSection{[]screenLine{head}, len(all), func(i int) pageItem {
		r := &all[i]
		fate, cells := p.cluster.Fate(*r), p.rangeCells(c, r)
		it := p.opensEntries(pageItem{lines: []screenLine{cells}, words: p.versions(r)}, r.First, atRisk(r))
		if wide {
			it.lines = prose(c.after(), p.w, theme.Ink, fate)
			it.lines[0] = append(cells, it.lines[0]...)
		} else {
			it.words = append([]string{fate}, it.words...)
		}
		if i == committed {
			it.below = []screenLine{{spanAt(c.x, theme.Strong, strings.Repeat(string(theme.Led), c.at(c.to)-1-c.x))}}
			if wide {
				it.below[0] = append(it.below[0], spanAt(c.after(), theme.Soft, "committed at least to here"))
			}
		}
		return it
	}}, c.letters
}

// atRisk returns a server whose entries in a range are not known to be committed, or nil.
func atRisk(r *evidence.Range) *evidence.Server {
	for _, standing := range []evidence.CommitStatus{evidence.Uncommitted, evidence.Undecided} {
		if i := slices.IndexFunc(r.Versions, func(v evidence.RangeVersion) bool { return v.Standing == standing }); i >= 0 {
			return r.Versions[i].Servers[0]
		}
	}
	return nil
}

// rangeCells returns the indexes of a range, and what each server has there.
func (p *View) rangeCells(c serverColumns, r *evidence.Range) screenLine {
	l := c.index(r.Text())
	for i := c.from; i < c.to; i++ {
		switch in, terms := r.Cells[i].In, termsOf(r, p.cluster.Servers[i]); {
		case in == evidence.Nowhere:
		case in == evidence.InSnapshot:
			l = c.cell(l, r, i, 0, inSnapshot, inSnapshotShort)
		default:
			texts, term := cellTexts(r, in, terms), max(1, terms.Last)
			if texts[0] == alike && r.Versions[0].Standing == evidence.Committed {
				term = 0 // nothing to look at, so it has no color
			}
			l = c.cell(l, r, i, term, texts...)
		}
	}
	return l
}

// alike is the text of the cells of a range in which all servers agree.
const alike = "alike"

// cellTexts returns the ways to say what a log has in a range, the longest one first.
func cellTexts(r *evidence.Range, in evidence.EntryLocation, terms catalog.Range) []string {
	logs := 0
	for _, cell := range r.Cells {
		if cell.In&evidence.InLog != 0 {
			logs++
		}
	}
	switch {
	case r.Alike() && logs > 1:
		return []string{alike}
	case in&evidence.InSnapshot != 0: // that has no terms
		return []string{"in its log", "log"}
	}
	return []string{termsText(terms), terms.Text()}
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
		all = append(all, fmt.Sprintf("%s %s: %s.", p.holdersHave(v), text, v.Standing))
	}
	var compacted []string
	for i, s := range p.cluster.Servers {
		if in := s.Entries(r.Range); r.Cells[i].In == evidence.InSnapshot|evidence.InLog && len(in) > 0 {
			compacted = append(compacted, fmt.Sprintf("at %d on %s", in[0].Index, s.Name))
		}
	}
	if len(compacted) > 0 {
		all = append(all, "The first ones are in a snapshot. The log begins "+human.JoinAnd(compacted)+".")
	}
	return all
}

// holdersHave begins a sentence about the servers with a version: "n1 and n2 have". Many are only counted.
func (p *View) holdersHave(v evidence.RangeVersion) string {
	switch n, all := len(v.Servers), len(p.cluster.Servers); {
	case n == 1:
		return v.Servers[0].Name + " has"
	case n == all && n > 2:
		return fmt.Sprintf("All %d servers have", all)
	case n > 3:
		return fmt.Sprintf("%d of %d servers have", n, all)
	}
	return p.holders(v) + " have"
}

// holders names the servers with a version, in the order of the table.
func (p *View) holders(v evidence.RangeVersion) string {
	var names []string
	for _, s := range p.cluster.Servers {
		if v.Has(s) {
			names = append(names, s.Name)
		}
	}
	return human.JoinAnd(names)
}
