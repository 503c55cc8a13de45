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
func (p *View) sharesOf(s *evidence.Server) []evidence.LogShare {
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
func (p *View) fillsIfLarge(s *evidence.Server) pageSection {
	if s == nil || !s.IsLarge() {
		return pageSection{}
	}
	return p.usageSection(s, sharesShown)
}

// usageSection returns a section with the first n kinds of entries in a server's log.
func (p *View) usageSection(s *evidence.Server, n int) pageSection {
	all, total := p.sharesOf(s), int64(0)
	if len(all) == 0 {
		return pageSection{}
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
		tableColumn{cells: cellPerRow(all, func(s evidence.LogShare) string { return s.Kind })},
		tableColumn{name: "entries", cells: cellPerRow(all, func(s evidence.LogShare) string { return human.Thousands(s.Entries) }), numbers: true},
		tableColumn{name: "size", cells: cellPerRow(all, func(s evidence.LogShare) string { return human.Bytes(s.Bytes) }), numbers: true},
		tableColumn{cells: cellPerRow(all, func(s evidence.LogShare) string {
			if len(all) == 1 {
				return ""
			}
			return strings.Repeat(string(theme.DiskLane), int((s.Bytes*barMax+total/2)/max(1, total)))
		}), style: theme.Disk},
	)
	last := head[len(head)-1]
	x := last.x + last.w + gap
	head = append(head, spanAt(x, theme.Soft, "the largest one"))
	return pageSection{append(title("what fills the log of "+s.Name, about), head), len(all), func(i int) pageItem {
		ref := entryRef{s, all[i].Largest}
		if all[i].Bytes == 0 {
			return pageItem{lines: rows[i : i+1]}
		}
		text := p.texts.known[ref]
		return pageItem{
			lines: []screenLine{slices.Concat(rows[i], p.marked(x, p.w-1-x, text))},
			words: []string{fmt.Sprintf("The largest one is entry %d:", ref.index), text},
			open:  func() { p.openEntry(ref) }, opens: "read the largest",
		}
	}}
}
