package figure

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/explain/logdiff"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// logsColumn is the logs at one moment.
type logsColumn struct {
	logs        pane.NodeLogs
	label       string
	caption     string // what has happened since the page before
	first, last uint64 // the entries that may have a box; first is 0 if there are none
	rows        []columnNode
	followed    disputedEntry
	rejections  []string    // only the present column shows them, in the rows of an entry that none follows
	lastAlike   *logsColumn // of the last page that got no column because it looks like this one, or nil
}

// columnNode is a node in a column.
type columnNode struct {
	name, short string
	sign        rune       // theme.Leader, theme.Failed or 0
	boxes       []entryBox // from the column's first entry on
	committed   uint64
	lostPower   bool          // since the page before
	removed     catalog.Range // since the column before, or else a moment ago
}

// entryBox is an entry of a log. The zero value is none.
type entryBox struct {
	term     uint64
	writing  bool
	cached   bool
	snapshot bool // only a snapshot has it
}

// How many entries a column has. That does not depend on the screen, so a wider one never shows fewer.
const (
	boxesMin  = 4  // of a longer log, the newest ones
	boxesMax  = 40 // if the nodes differ in that many
	boxesFar  = 12 // if they differ in more, since no screen has room for those
	foldedMin = 5  // fewer entries take little more room than a word for them
)

// read reads the logs at the moment of a scene. before is the column to the left, or nil.
func (c *logsColumn) read(s *pane.Scene, label string, before *logsColumn) {
	l := &c.logs
	l.Read(s)
	c.label = grid.Clean(label)

	c.rows = c.rows[:0]
	for i := range l.Nodes {
		n := &l.Nodes[i]
		r := columnNode{name: n.Name, short: n.Short, sign: signOf(n), committed: n.Committed, removed: n.Truncated}
		if before != nil {
			r.removed = cmp.Or(l.Removed(&before.logs.Logs, n.Name), r.removed)
			r.lostPower = hasLostPower(before.latest().View, l.View, n.Name)
		}
		c.rows = append(c.rows, r)
	}
	c.chooseEntries()
	for i := range c.rows {
		c.rows[i].boxes = c.boxesOf(&l.Nodes[i])
	}

	c.caption = c.captionSince(before)
	c.followed = c.follow(before)
	c.rejections = c.rejectionLines(before)
}

// latest returns the logs of the last page that the column stands for.
func (c *logsColumn) latest() *logdiff.Logs { return &cmp.Or(c.lastAlike, c).logs.Logs }

func signOf(n *logdiff.NodeLog) rune {
	switch {
	case pane.IsDown(n.State):
		return theme.Failed
	case n.State.Role == catalog.Leader:
		return theme.Leader
	}
	return 0
}

// chooseEntries chooses the newest entries, and all at which the nodes differ or have removed one.
func (c *logsColumn) chooseEntries() {
	c.first, c.last = 0, c.logs.Last
	if c.last == 0 {
		return
	}
	tail := func(n uint64) uint64 { return c.last - min(c.last, n) + 1 }

	c.first = tail(boxesMin)
	if unequal := c.logs.FirstUnequal(); unequal > 0 {
		c.first = min(c.first, unequal)
	}
	for _, r := range c.rows {
		if r.removed.First > 0 {
			c.first = min(c.first, r.removed.First)
		}
	}

	if c.first < tail(boxesMax) {
		c.first = tail(boxesFar)
	}
	if c.first <= foldedMin {
		c.first = 1
	}
}

func (c *logsColumn) boxesOf(n *logdiff.NodeLog) (all []entryBox) {
	for index := c.first; index > 0 && index <= min(c.last, n.Last()); index++ {
		term := n.TermAt(index)
		all = append(all, entryBox{
			term:     term,
			writing:  term > 0 && index > max(n.Span.Stored, n.Span.Covered()),
			cached:   n.Cached.Has(index),
			snapshot: term == 0 && index <= n.Span.Covered(),
		})
	}
	return all
}

// looksLike reports whether a column would show nothing that the one before it does not.
func (c *logsColumn) looksLike(before *logsColumn) bool {
	return c.first == before.first && slices.EqualFunc(c.rows, before.rows, func(a, b columnNode) bool {
		return a.name == b.name && a.sign == b.sign && a.committed == b.committed && slices.Equal(a.boxes, b.boxes)
	})
}

// row returns the row of a node, or nil if the cluster did not have that yet.
func (c *logsColumn) row(node string) *columnNode {
	if i := slices.IndexFunc(c.rows, func(r columnNode) bool { return r.name == node }); i >= 0 {
		return &c.rows[i]
	}
	return nil
}

// stateOf returns what stands after a node's log in the present column, in words and with signs alone.
func stateOf(n *logdiff.NodeLog) (words, signs string) {
	var all []string
	if n.State.Term > 0 {
		all = append(all, "term "+strconv.FormatUint(n.State.Term, 10))
	}
	if n.Role != catalog.Follower {
		all = append(all, n.Role)
	}
	if len(n.Faults) > 0 {
		signs = string(theme.Fault)
		all = append(all, signs+" "+strings.Join(n.Faults, ", "))
	}
	return strings.Join(all, "  "), signs
}
