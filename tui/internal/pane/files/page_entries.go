package files

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/stores/evidence"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// openEntries shows the list of all entries, at a row.
func (p *View) openEntries(row int) {
	next := &viewPage{entries: true, lay: p.entries, shows: p.nearby}
	for _, b := range p.blocks {
		next.stops = append(next.stops, b.start)
	}
	p.push(next)
	next.at, next.top, next.whole = row, max(0, row-p.h/4), p.h
}

// nearby returns the entries around the cursor. It rounds outward, so that most moves need no new ones.
func (p *View) nearby() (all []entryRef) {
	const step = 64
	at, around := p.page().at/step*step, max(p.h, step)+step
	for row := max(0, at-around); row < min(p.page().count, at+step+around); row++ {
		if b := p.blocks.at(row); b.reader != nil {
			all = append(all, entryRef{b.reader, b.entries[row-b.start].Index})
		}
	}
	return all
}

// opensEntries lets an item open the list of entries at an index, as a server has it. The server may be nil.
func (p *View) opensEntries(it pageItem, index uint64, s *evidence.Server) pageItem {
	if row, ok := p.blocks.find(index, s); ok {
		it.open, it.opens = func() { p.openEntries(row) }, "entries"
	}
	return it
}

// entriesHeadline is about the block that the cursor is in.
func (p *View) entriesHeadline() narrate.Headline {
	b := p.blocks.at(p.page().at)
	switch {
	case len(b.of.Versions) == 0:
		return narrate.Headline{Text: "No server has " + b.Entries() + "."}
	case b.reader == nil:
		return narrate.Headline{Text: "Only snapshots have " + b.Entries() + "."}
	}
	v := b.of.Versions[b.version]
	return narrate.Headline{Text: fmt.Sprintf("%s %s: %s.", p.holdersHave(v), b.Entries(), v.Standing)}
}

// Widths in the list of entries.
const (
	sizeW       = len("1023 KiB")
	contentsMin = 30 // with less room, the time is left out, and then the size
)

// entries returns the list of all entries.
func (p *View) entries() []pageSection {
	indexW, termW, timed := len("entry"), len(inSnapshotShort), false
	for _, b := range p.blocks {
		if indexW = max(indexW, len(number(b.Last))); b.reader == nil {
			indexW = max(indexW, grid.Width(b.Text()))
		}
	}
	for _, s := range p.cluster.Servers {
		termW, timed = max(termW, len(number(s.Last.Term))+1), timed || !s.LastAppended().IsZero()
	}
	c := p.columns("entry", indexW, termW, len("term ")+termW-1, contentsMin)
	head, x := c.head, c.after()
	var sizeEnd, timeX int // 0: left out
	if p.w-1-x >= sizeW+gap+contentsMin {
		sizeEnd, x = x+sizeW-1, x+sizeW-1+gap
		head = append(head, spanBefore(sizeEnd, theme.Soft, "size"))
	}
	if timed && p.w-1-x >= len(timeOfDay)+gap+contentsMin {
		timeX, x = x, x+len(timeOfDay)+gap
		head = append(head, spanAt(timeX, theme.Soft, "appended"))
	}
	head = append(head, spanAt(x, theme.Soft, "contents"))
	heads := []screenLine{head}
	if c.letters {
		heads = append(p.legend(), head)
	}
	return []pageSection{{heads, p.blocks.rows(), func(row int) pageItem {
		b := p.blocks.at(row)
		if b.reader == nil {
			return p.withoutEntries(c, b, x)
		}
		e := b.entries[row-b.start]
		ref := entryRef{b.reader, e.Index}
		l, text := p.entryCells(c, b.of, b.version, e), p.texts.known[ref]
		if sizeEnd > 0 {
			l = append(l, spanBefore(sizeEnd, theme.Ink, human.Bytes(int64(e.Size))))
		}
		if timeX > 0 && e.Appended != 0 {
			l = append(l, spanAt(timeX, theme.Soft, e.Time().Format(timeOfDay)))
		}
		words := []string{describeEntry(e, b.of.Versions[b.version])}
		if e.Size > 0 {
			words = append(words, text)
		}
		return pageItem{
			lines: []screenLine{append(l, p.marked(x, p.w-1-x, p.distinct(b, row, p.w-1-x))...)}, words: words, copy: func() string { return strings.Join(words, "\n") },
			open: func() { p.openEntry(ref) }, opens: "read it",
		}
	}}}
}

// distinct returns the text of a row for w columns. If it is too long, it leaves out a beginning that the rows around it share.
// Programs often write many names of fields before the key.
func (p *View) distinct(b *entryBlock, row, w int) string {
	const around, sharedMin = 3, 16 // rows, bytes
	at := row - b.start
	text := p.texts.known[entryRef{b.reader, b.entries[at].Index}]
	if grid.Fits(text, w) || evidence.Find([]byte(text), p.search.found) >= 0 {
		return text
	}
	shared := len(text)
	for _, e := range b.entries[max(0, at-around):min(len(b.entries), at+around+1)] {
		other, n := p.texts.known[entryRef{b.reader, e.Index}], 0
		for n < min(len(text), len(other)) && text[n] == other[n] {
			n++
		}
		if n >= sharedMin {
			shared = min(shared, n)
		}
	}
	word := strings.LastIndexAny(text[:shared], "·/") // where the part that differs begins
	if shared == len(text) || word < sharedMin || grid.Fits(text[:shared], w/2) {
		return text
	}
	return string(grid.Ellipsis) + text[word:]
}

// legend says which letter is which server.
func (p *View) legend() []screenLine {
	var all []string
	for i, name := range shortNames(names(p.cluster.Servers)) {
		all = append(all, letterOf(i)+"="+name)
	}
	lines := prose(margin, p.w, theme.Soft, strings.Join(all, " "))
	return lines[:min(len(lines), 2)]
}

// entryCells returns the index of an entry, and a cell for each server that has it.
func (p *View) entryCells(c serverColumns, r *evidence.Range, version int, e evidence.Entry) screenLine {
	l := c.index(number(e.Index))
	for i := c.from; i < c.to; i++ {
		switch _, inLog := p.cluster.Servers[i].Entry(e.Index); {
		case r.Cells[i].In == evidence.Nowhere || r.Cells[i].Version != version:
		case inLog:
			term := fmt.Sprint(e.Term)
			l = c.cell(l, r, i, max(1, e.Term), "term "+term, term)
		default:
			l = c.cell(l, r, i, 0, inSnapshot, inSnapshotShort)
		}
	}
	return l
}

// withoutEntries returns the row of a block that no log has. Its text begins in column x.
func (p *View) withoutEntries(c serverColumns, b *entryBlock, x int) pageItem {
	l, text := c.index(b.Text()), "missing"
	for i := c.from; i < c.to; i++ {
		if b.of.Cells[i].In != evidence.Nowhere {
			l = c.cell(l, b.of, i, 0, inSnapshot, inSnapshotShort)
		}
	}
	if len(b.of.Versions) > 0 {
		text = "no longer in a log"
	}
	return pageItem{lines: []screenLine{append(l, spanAt(x, theme.Soft, text))}, words: p.versions(b.of)}
}

// describeEntry describes an entry without its contents.
func describeEntry(e evidence.Entry, v evidence.RangeVersion) string {
	text := fmt.Sprintf("Entry %d of term %d: %s, %s, %s", e.Index, e.Term, e.Type, human.Bytes(int64(e.Size)), v.Standing)
	if e.Appended != 0 {
		text += ", appended " + fullTime(e.Time())
	}
	return text + "."
}

// entryBlock is consecutive rows in the list of entries: one version of a range, with a row for each entry. Or it is
// the beginning of a range that no log has, in one row.
type entryBlock struct {
	catalog.Range
	of      *evidence.Range
	version int              // in of.Versions
	reader  *evidence.Server // its log has the entries; nil if none does
	entries []evidence.Entry
	start   int // the first row
}

// entryBlocks are all rows of the list, in order.
type entryBlocks []entryBlock

func blocksOf(c *evidence.Cluster) (all entryBlocks) {
	for i := range c.Ranges {
		r := &c.Ranges[i]
		var parts entryBlocks
		unlisted := r.Range
		for v, version := range r.Versions {
			reader := slices.MaxFunc(version.Servers, func(a, b *evidence.Server) int { return len(a.Entries(r.Range)) - len(b.Entries(r.Range)) })
			if in := reader.Entries(r.Range); len(in) > 0 {
				parts = append(parts, entryBlock{First: in[0].Index, Last: in[len(in)-1].Index, of: r, version: v, reader: reader, entries: in})
				unlisted.Last = min(unlisted.Last, in[0].Index-1)
			}
		}
		if unlisted.First <= unlisted.Last {
			parts = slices.Insert(parts, 0, entryBlock{Range: unlisted, of: r})
		}
		for _, b := range parts {
			b.start = all.rows()
			all = append(all, b)
		}
	}
	return all
}

// rows returns the number of rows.
func (all entryBlocks) rows() int {
	if len(all) == 0 {
		return 0
	}
	last := &all[len(all)-1]
	return last.start + max(1, len(last.entries))
}

// at returns the block of a row.
func (all entryBlocks) at(row int) *entryBlock {
	return &all[sort.Search(len(all), func(i int) bool { return all[i].start > row })-1]
}

// find returns the row of a server's entry. If the server is nil or its log lacks the entry, it returns the first row
// with the index.
func (all entryBlocks) find(index uint64, s *evidence.Server) (row int, ok bool) {
	if s != nil && len(s.Entries(catalog.Range{First: index, Last: index})) == 0 {
		s = nil
	}
	from := sort.Search(len(all), func(i int) bool { return all[i].of.Last >= index })
	for _, b := range all[from:] {
		switch {
		case b.of != all[from].of:
			return 0, false
		case index < b.First || index > b.Last:
		case b.reader == nil:
			return b.start, true
		case s == nil || b.of.Versions[b.version].Has(s):
			return b.start + len(b.reader.Entries(catalog.Range{First: b.First, Last: index})) - 1, true
		}
	}
	return 0, false
}
