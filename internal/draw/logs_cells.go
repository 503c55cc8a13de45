package draw

import (
	"fmt"
	"strconv"

	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// logCell is a box in the log of a node. It stands for an entry, or for several.
type logCell struct {
	catalog.Range
	replay.MachineView        // the entry; unknown for several, and if the node has never started
	term               uint64 // of the entry; 0 for several
	snapshot           bool   // only a snapshot has them
	text               string // what the entry does, or a word about several
}

// isEntry reports whether a cell stands for one entry. In a trace, its term can be unknown.
func (c *logCell) isEntry() bool { return c.term > 0 || c.Known() }

// cells returns the boxes of a node: one for what is before the window, one for each entry, one for all
// entries in a row that only a snapshot has, and one for what is after the window.
func (p *logsPicture) cells(l *logsPanel, n *logdiff.NodeLog) (all []logCell) {
	first := p.from
	if text, _ := n.Before(p.from - 1); p.from > 1 && text != "" {
		first = 1
		if text != logdiff.Snapshot || !cellAt(&l.Logs, n, p.from).snapshot {
			all = append(all, logCell{First: 1, Last: p.from - 1, text: text})
			first = p.from
		}
	}
	for index := p.from; index <= p.to; index++ {
		c := cellAt(&l.Logs, n, index)
		if c.snapshot && index < p.to && cellAt(&l.Logs, n, index+1).snapshot {
			continue
		}
		if c.Range = (catalog.Range{First: first, Last: index}); c.snapshot {
			c.text = c.Range.Text() + " " + logdiff.Snapshot
		}
		if c.isEntry() || c.snapshot {
			all = append(all, c)
		}
		first = index + 1
	}
	if last := n.Last(); last > p.to {
		all = append(all, logCell{First: p.to + 1, Last: last, text: "up to " + strconv.FormatUint(last, 10)})
	}
	return all
}

// cellAt returns what a node has at a loaded index.
func cellAt(l *logdiff.Logs, n *logdiff.NodeLog, index uint64) logCell {
	if e, _ := l.At(n, index); e.Known() && e.StateName() != catalog.Replaced {
		return cellOf(e)
	}
	term := n.Forged.At(index)
	return logCell{term: term, snapshot: term == 0 && index <= n.Span.Covered()}
}

// cellOf returns the cell of an entry, or the zero cell.
func cellOf(e replay.MachineView) logCell {
	if !e.Known() {
		return logCell{}
	}
	term, _, _ := e.Position()
	return logCell{MachineView: e, term: term, text: clean(logdiff.Contents(e.Machine))}
}

// tip says which entry a cell stands for, and what it does.
func (c *logCell) tip() string {
	return fmt.Sprintf("entry %d of term %s", c.Last, replay.TermText(c.term)) + narrate.Colon(c.text)
}
