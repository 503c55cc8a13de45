package files

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// sharesShown is how many kinds of entries the overview lists. The page of a server has all.
const sharesShown = 5

// openOverview shows the first page, with the cursor on the entries or the server that its headline is about.
func (p *View) openOverview() {
	c := p.cluster
	first, others := c.Findings[0], c.Findings[1:]
	troubles := 0
	for troubles < len(others) && others[troubles].Topic.IsTrouble() {
		troubles++
	}
	newest := slices.MaxFunc(c.Servers, func(a, b *evidence.Server) int {
		return cmp.Or(cmp.Compare(a.Last.Term, b.Last.Term), cmp.Compare(a.Last.Index, b.Last.Index))
	})
	p.push(&viewPage{
		headline: narrate.Headline{Text: first.Text, More: first.More},
		words:    []string{"Press R to see what a recovery from a lost quorum would keep. The files stay as they are."},
		shows:    func() []entryRef { return p.examples(newest, sharesShown) },
		lay: func() []pageSection {
			ranges, letters := p.ranges()
			return []pageSection{
				p.findings(nil, others[:troubles]), p.servers(letters), ranges, p.findings(title("other findings", ""), others[troubles:]),
				p.fillsIfLarge(newest), p.unused(),
			}
		},
	})
	about := slices.Index(c.Servers, first.Server)
	p.page().move(troubles + max(0, about))
	if i := slices.IndexFunc(c.Ranges, func(r evidence.Range) bool { return r.First <= first.Index && first.Index <= r.Last }); i >= 0 {
		p.page().move(troubles + len(c.Servers) + len(p.absent()) + i)
	}
}

// findings returns a section with findings.
func (p *View) findings(head []screenLine, all []evidence.Finding) pageSection {
	return pageSection{head, len(all), func(i int) pageItem {
		f := all[i]
		sign := spanAt(margin, theme.Soft, "-")
		if f.Topic.IsTrouble() {
			sign = spanAt(margin, theme.Bad, string(theme.Failed))
		}
		it := pageItem{lines: labeled(sign, margin+2, p.w, f.Text), copy: func() string { return strings.TrimSpace(f.Text + " " + f.More) }}
		if more := spanAt(margin+2+grid.Width(f.Text)+1, theme.Soft, grid.Clean(f.More)); len(it.lines) == 1 && more.x+more.w < p.w {
			it.lines[0] = append(it.lines[0], more)
		} else if f.More != "" {
			it.words = []string{f.More}
		}
		return p.opensEntries(it, f.Index, nil)
	}}
}

// unused returns a section with the files that play no part.
func (p *View) unused() pageSection {
	all := p.cluster.Unused
	return pageSection{title("other files", human.Plural(len(all), "path")), len(all), func(i int) pageItem {
		text := grid.Clean(all[i].Path) + ": " + grid.Clean(all[i].What)
		return pageItem{lines: prose(margin, p.w, theme.Ink, text), copy: func() string { return text }}
	}}
}
