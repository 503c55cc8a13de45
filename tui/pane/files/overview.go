package files

import (
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/evidence"
	"raftscope/replay/narrate"
	"raftscope/tui/grid"
	"raftscope/tui/theme"
)

// sharesShown is how many kinds of entries the overview lists. The page of a server has all.
const sharesShown = 5

// openOverview shows the first page, with the cursor on the entries that its headline is about.
func (p *View) openOverview() {
	c := p.cluster
	first, others := c.Findings[0], c.Findings[1:]
	troubles := len(others)
	if i := slices.IndexFunc(others, func(f evidence.Finding) bool { return !f.Topic.IsTrouble() }); i >= 0 {
		troubles = i
	}
	longest := slices.MaxFunc(c.Servers, func(a, b *evidence.Server) int { return len(a.Store.Entries) - len(b.Store.Entries) })
	p.push(&page{
		headline: narrate.Headline{Text: first.Text, More: first.More},
		lay: func() []section {
			ranges, letters := p.ranges()
			return []section{
				p.findings(nil, others[:troubles]), p.servers(letters), ranges, p.findings(title("also", ""), others[troubles:]),
				p.fills(longest, sharesShown), p.unused(),
			}
		},
	})
	p.page().move(troubles)
	if i := slices.IndexFunc(c.Ranges, func(r evidence.Range) bool { return r.First <= first.Index && first.Index <= r.Last }); i >= 0 {
		p.page().move(troubles + len(c.Servers) + len(p.absent()) + i)
	}
}

// findings returns a section with findings.
func (p *View) findings(head []line, all []evidence.Finding) section {
	return section{head, len(all), func(i int) item {
		f := all[i]
		text := strings.TrimSpace(f.Text + " " + f.More)
		it := item{lines: prose(margin, p.w, theme.Ink, f.Text), words: []string{text}, copy: func() string { return text }}
		if f.Topic.IsTrouble() {
			it.lines = labeled(at(margin, theme.Bad, string(theme.Failed)), margin+2, p.w, f.Text)
		}
		if f.Index > 0 && len(p.blocks) > 0 {
			it.open, it.opens = func() { p.openEntries(f.Index, nil) }, "entries"
		}
		return it
	}}
}

// unused returns a section with the files that play no part.
func (p *View) unused() section {
	all := p.cluster.Unused
	return section{title("not used", replay.Plural(len(all), "path")), len(all), func(i int) item {
		text := grid.Clean(all[i].Path) + ": " + grid.Clean(all[i].What)
		return item{lines: prose(margin, p.w, theme.Ink, text), copy: func() string { return text }}
	}}
}
