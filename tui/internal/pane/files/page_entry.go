package files

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/stores/evidence"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// contentsMax is how many bytes of an entry its page shows.
const contentsMax = 1 << 20

// entryContents are the bytes of the entry on a page.
type entryContents struct {
	ref   entryRef
	asked bool // a job reads them, or has read them

	text             string
	data, extensions []byte // at most contentsMax each
	err              error
}

// readContents returns the contents of an entry. It reads the files.
func readContents(ctx context.Context, c *evidence.Cluster, ref entryRef) entryContents {
	got := entryContents{ref: ref, asked: true}
	if got.text, got.err = c.Text(ctx, ref.server, ref.index, contentsMax); got.err != nil {
		return got
	}
	got.text = grid.Clean(got.text)
	got.err = ref.server.Store.Log.Read(ctx, ref.index, ref.index, func(e evidence.Contents) bool {
		got.data = bytes.Clone(e.Data[:min(len(e.Data), contentsMax)])
		got.extensions = bytes.Clone(e.Extensions[:min(len(e.Extensions), contentsMax)])
		return false
	})
	return got
}

// openEntry shows one entry.
func (p *View) openEntry(ref entryRef) {
	got := &entryContents{ref: ref}
	i, _ := slices.BinarySearchFunc(ref.server.Store.Entries, ref.index, func(e evidence.Entry, index uint64) int { return cmp.Compare(e.Index, index) })
	e, servers := ref.server.Store.Entries[i], ref.server.Name
	headline := narrate.Headline{Text: fmt.Sprintf("Entry %d of term %d is not compared with other logs.", e.Index, e.Term)}
	if _, inLog := ref.server.Entry(e.Index); inLog { // else a snapshot has replaced it
		if row, ok := p.blocks.find(e.Index, ref.server); ok {
			b := p.blocks.at(row)
			v := b.of.Versions[b.version]
			headline.Text, servers = fmt.Sprintf("Entry %d of term %d %s.", e.Index, e.Term, standings[v.Standing]), p.holders(v)
		}
	}
	all := []labeledText{{"servers", servers}, {"type", e.Type.String()}, {"size", human.Count(int(e.Size), "byte")}, {"appended", fullTime(e.Time())}}
	p.push(&viewPage{
		entry: got, headline: headline, copy: func() string { return got.text },
		words: []string{"raftscope does not decode entries. In the text, a dot stands for other bytes."},
		lay: func() []pageSection {
			if got.err != nil {
				return []pageSection{p.facts(append(all, labeledText{"problem", got.err.Error()})...)}
			}
			part := ""
			if e.Size > contentsMax {
				part = "the first " + human.Bytes(contentsMax)
			}
			return []pageSection{p.facts(all...), p.text(got), p.dump(title("bytes", part), got.data), p.dump(title("extensions", ""), got.extensions)}
		},
	})
}

// standings says what the files prove about one entry.
var standings = [...]string{
	evidence.Undecided:   "may be committed",
	evidence.Committed:   "is committed",
	evidence.Uncommitted: "is not committed",
}

// text returns a section with the text in an entry.
func (p *View) text(got *entryContents) pageSection {
	if len(got.data) == 0 {
		return pageSection{}
	}
	lines := grid.Wrap(got.text, p.w-2, 0)
	return pageSection{title("text", ""), len(lines), func(i int) pageItem { return pageItem{lines: []screenLine{p.marked(margin, p.w-2, lines[i])}} }}
}

// dump returns a section with bytes, in hexadecimal and as characters.
func (p *View) dump(head []screenLine, data []byte) pageSection {
	const offsetW = 6
	perRow := 8
	for perRow < 32 && margin+offsetW+2*gap+2*perRow*4 <= p.w {
		perRow *= 2
	}
	return pageSection{head, (len(data) + perRow - 1) / perRow, func(i int) pageItem {
		row := data[i*perRow : min(len(data), (i+1)*perRow)]
		var text strings.Builder
		for _, b := range row {
			if b < ' ' || b > '~' {
				b = '.'
			}
			text.WriteByte(b)
		}
		x := margin + offsetW + gap
		return pageItem{lines: []screenLine{{
			spanAt(margin, theme.Soft, fmt.Sprintf("%06x", i*perRow)), spanAt(x, theme.Ink, fmt.Sprintf("% x", row)), spanAt(x+3*perRow-1+gap, theme.Soft, text.String()),
		}}}
	}}
}
