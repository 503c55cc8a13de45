package files

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/theme"
)

// barMax is the width of the bar for a whole log.
const barMax = 12

// sharesOf returns what fills a server's log. It looks at the entries only once.
func (p *View) sharesOf(s *evidence.Server) []evidence.Share {
	if _, ok := p.shares[s]; !ok {
		p.shares[s] = s.Shares()
	}
	return p.shares[s]
}

// examples returns the largest entry of each of the first n kinds in a server's log.
func (p *View) examples(s *evidence.Server, n int) (all []entryRef) {
	for _, share := range p.sharesOf(s)[:min(n, len(p.sharesOf(s)))] {
		all = append(all, entryRef{s, share.Largest})
	}
	return all
}

// fillsIfLarge is for the overview. A server's own page always has the section.
func (p *View) fillsIfLarge(s *evidence.Server) section {
	if s == nil || !s.IsLarge() {
		return section{}
	}
	return p.fills(s, sharesShown)
}

// fills returns a section with the first n kinds of entries in a server's log.
func (p *View) fills(s *evidence.Server, n int) section {
	all, total := p.sharesOf(s), int64(0)
	if len(all) == 0 {
		return section{}
	}
	for _, share := range all {
		total += share.Bytes
	}
	about := human.Count(len(s.Store.Entries), "entry") + ", " + human.Bytes(total)
	if len(all) > n {
		about += fmt.Sprintf(", the largest %d of %d kinds", n, len(all))
	}
	all = all[:min(n, len(all))]
	head, rows := table(p.w,
		column{cells: each(all, func(s evidence.Share) string { return s.Kind })},
		column{name: "entries", cells: each(all, func(s evidence.Share) string { return human.Thousands(s.Entries) }), numbers: true},
		column{name: "size", cells: each(all, func(s evidence.Share) string { return human.Bytes(s.Bytes) }), numbers: true},
		column{cells: each(all, func(s evidence.Share) string {
			if len(all) == 1 {
				return ""
			}
			return strings.Repeat(string(theme.DiskLane), int((s.Bytes*barMax+total/2)/max(1, total)))
		}), style: theme.Disk},
	)
	last := head[len(head)-1]
	x := last.x + last.w + gap
	head = append(head, at(x, theme.Soft, "the largest one"))
	return section{append(title("what fills the log of "+s.Name, about), head), len(all), func(i int) item {
		ref := entryRef{s, all[i].Largest}
		if all[i].Bytes == 0 {
			return item{lines: rows[i : i+1]}
		}
		text := p.texts.known[ref]
		return item{
			lines: []line{slices.Concat(rows[i], p.marked(x, p.w-1-x, text))},
			words: []string{fmt.Sprintf("The largest one is entry %d:", ref.index), text},
			open:  func() { p.openEntry(ref) }, opens: "read the largest",
		}
	}}
}
