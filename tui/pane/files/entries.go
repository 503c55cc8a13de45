package files

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"raftscope/replay/evidence"
	"raftscope/replay/narrate"
	"raftscope/sm/catalog"
	"raftscope/tui/grid"
	"raftscope/tui/theme"
)

// block is a part of a range in which the same versions are in a log. It has a row for each index and each of these
// versions. If there are none, it has one row.
type block struct {
	catalog.Range
	of       *evidence.Range
	versions []int              // in of.Versions
	readers  []*evidence.Server // for each of them, a server whose log has it
	start    int                // its first row
}

// blocksOf returns the blocks of all ranges, by index.
func blocksOf(c *evidence.Cluster) (all []block) {
	rows := 0
	for i := range c.Ranges {
		r := &c.Ranges[i]
		readers, begins, cuts := make([]*evidence.Server, len(r.Versions)), make([]uint64, len(r.Versions)), []uint64{r.First}
		for v, version := range r.Versions {
			readers[v] = slices.MaxFunc(version.Servers, func(a, b *evidence.Server) int { return len(a.Entries(r.Range)) - len(b.Entries(r.Range)) })
			if in := readers[v].Entries(r.Range); len(in) > 0 {
				begins[v], cuts = in[0].Index, append(cuts, in[0].Index)
			}
		}
		slices.Sort(cuts)
		cuts = slices.Compact(cuts)
		for k, first := range cuts {
			b := block{Range: catalog.Range{First: first, Last: r.Last}, of: r, start: rows}
			if k+1 < len(cuts) {
				b.Last = cuts[k+1] - 1
			}
			for v, begin := range begins {
				if begin > 0 && begin <= first {
					b.versions, b.readers = append(b.versions, v), append(b.readers, readers[v])
				}
			}
			all, rows = append(all, b), rows+b.rows()
		}
	}
	return all
}

func (b *block) rows() int {
	if len(b.versions) == 0 {
		return 1
	}
	return int(b.Last-b.First+1) * len(b.versions)
}

// blockOf returns the block of an index, or the last one. There must be one.
func (p *View) blockOf(index uint64) *block {
	return &p.blocks[sort.Search(len(p.blocks)-1, func(i int) bool { return p.blocks[i].Last >= index })]
}

// rowOf returns the row of a server's entry. The server may be nil.
func (p *View) rowOf(index uint64, s *evidence.Server) int {
	b := p.blockOf(index)
	version := slices.IndexFunc(b.versions, func(v int) bool { return b.of.Versions[v].Has(s) })
	if len(b.versions) == 0 {
		return b.start
	}
	return b.start + int(min(index, b.Last)-b.First)*len(b.versions) + max(0, version)
}

// openEntries shows the list of all entries, at a server's entry. The server may be nil.
func (p *View) openEntries(index uint64, s *evidence.Server) {
	if !p.page().entries {
		next := &page{entries: true, lay: p.entries}
		for _, b := range p.blocks {
			next.stops = append(next.stops, b.start)
		}
		next.whole = p.h
		p.push(next)
		next.top = max(0, p.rowOf(index, s)-p.h/4)
	}
	p.page().show(p.rowOf(index, s))
	p.version++
}

// entriesHeadline is about the range that the cursor is in.
func (p *View) entriesHeadline() narrate.Headline {
	r := p.blockAt(p.page().at).of
	var text string
	switch {
	case len(r.Versions) == 0:
		text = "No server has " + r.Entries() + "."
	case r.Conflict():
		text = "The logs disagree in " + r.Entries() + "."
	case len(r.Versions) == 1:
		text = p.have(r.Versions[0]) + " " + r.Entries() + "."
	default:
		text = "The logs cannot all be compared in " + r.Entries() + "."
	}
	return narrate.Headline{Text: text}
}

// blockAt returns the block of a row.
func (p *View) blockAt(row int) *block {
	return &p.blocks[sort.Search(len(p.blocks), func(i int) bool { return p.blocks[i].start > row })-1]
}

// Widths in the list of entries.
const (
	sizeW       = len("1023 KiB")
	contentsMin = 30 // with less room, the time is left out, and then the size
)

// entries returns the list of all entries.
func (p *View) entries() []section {
	last := &p.blocks[len(p.blocks)-1]
	indexW, termW, timed := len("entry"), len(inSnapshotShort), false
	for _, b := range p.blocks {
		if indexW = max(indexW, len(number(b.Last))); len(b.versions) == 0 {
			indexW = max(indexW, grid.Width(b.Text()))
		}
	}
	for _, s := range p.cluster.Servers {
		termW, timed = max(termW, len(number(s.Last.Term))+1), timed || !s.LastAppended().IsZero()
	}
	c := p.columns(indexW, termW, len("term ")+termW-1, contentsMin)
	head, x := c.head, c.after()
	if c.to-c.from == len(p.cluster.Servers) {
		head = append(c.index("entry"), head...)
	}
	var sizeEnd, timeX int // 0: left out
	if p.w-1-x >= sizeW+gap+contentsMin {
		sizeEnd, x = x+sizeW-1, x+sizeW-1+gap
		head = append(head, right(sizeEnd, theme.Soft, "size"))
	}
	if timed && p.w-1-x >= len(timeOfDay)+gap+contentsMin {
		timeX, x = x, x+len(timeOfDay)+gap
		head = append(head, at(timeX, theme.Soft, "appended"))
	}
	head = append(head, at(x, theme.Soft, "contents"))
	heads := []line{head}
	if c.letters {
		heads = append(p.legend(), head)
	}
	return []section{{heads, last.start + last.rows(), func(row int) item {
		b := p.blockAt(row)
		if len(b.versions) == 0 {
			return p.withoutEntries(c, b, x)
		}
		n := len(b.versions)
		version, ref := b.versions[(row-b.start)%n], entryRef{b.readers[(row-b.start)%n], b.First + uint64((row-b.start)/n)}
		e, _ := ref.server.Entry(ref.index)
		l, text := p.entryCells(c, b.of, version, e), p.texts.of(ref)
		if sizeEnd > 0 {
			l = append(l, right(sizeEnd, theme.Ink, evidence.Bytes(int64(e.Size))))
		}
		if timeX > 0 && e.Appended != 0 {
			l = append(l, at(timeX, theme.Soft, e.Time().Format(timeOfDay)))
		}
		words := []string{about(e, b.of.Versions[version]), text}
		return item{
			lines: []line{append(l, p.marked(x, p.w-1-x, text)...)}, words: words, copy: func() string { return strings.Join(words, "\n") },
			shows: ref, open: func() { p.openEntry(ref) }, opens: "read it",
		}
	}}}
}

// legend says which letter is which server.
func (p *View) legend() []line {
	var all []string
	for i, s := range p.cluster.Servers {
		all = append(all, letterOf(i)+"="+shortName(s.Name))
	}
	lines := prose(margin, p.w, theme.Soft, strings.Join(all, " "))
	return lines[:min(len(lines), 2)]
}

// entryCells returns the index of an entry, and a cell for each server that has it.
func (p *View) entryCells(c columns, r *evidence.Range, version int, e evidence.Entry) line {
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
func (p *View) withoutEntries(c columns, b *block, x int) item {
	l, text := c.index(b.Text()), "no server has them"
	for i := c.from; i < c.to; i++ {
		if b.of.Cells[i].In != evidence.Nowhere {
			l = c.cell(l, b.of, i, 0, inSnapshot, inSnapshotShort)
		}
	}
	if len(b.of.Versions) > 0 {
		text = "no longer in any log"
	}
	return item{lines: []line{append(l, at(x, theme.Soft, text))}, words: p.versions(b.of)}
}

// about describes an entry without its contents.
func about(e evidence.Entry, v evidence.Version) string {
	text := fmt.Sprintf("Entry %d of term %d: %s, %s, %s", e.Index, e.Term, e.Type, evidence.Bytes(int64(e.Size)), v.Standing)
	if e.Appended != 0 {
		text += ", appended " + fullTime(e.Time())
	}
	return text + "."
}
