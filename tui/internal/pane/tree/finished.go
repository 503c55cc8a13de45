package tree

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// finishedLine takes the place of the check marks once a write has them all. It only says what the board's table cannot. Its
// forms are ordered by length, the longest first:
//
//	It was safe at 7.51 ms, when n1 and n2 had stored it: 2 of 3. Followers learn of a commit from a later message.
type finishedLine []string

// finishedLineOf returns nil while a check mark is missing, or if the events do not say when the write was safe.
func finishedLineOf(s *pane.Scene, q *request) finishedLine {
	p := &q.progress
	copies := s.Copies()
	isFinished := p.Told == catalog.ToldOK && p.Applied.Reached && p.Majority.Reached && p.Safe.At > 0
	if !isFinished || q.isRetried() || copies.Entry == nil {
		return nil
	}

	safe := "It was safe at " + human.Duration(p.Safe.At-copies.Began)
	if len(p.Synced) > 0 {
		return syncedLine(s, p, safe)
	}

	// A copy whose write has reported an error counts later than it is on the disk, so the table's times would not add up.
	countsLate := func(c facts.Copy) bool {
		failure, hasFailed := c.Setback(facts.DiskError)
		return hasFailed && failure.First.Op.DoneAnyway()
	}
	if slices.ContainsFunc(copies.Account, countsLate) {
		return finishedLine{safe + ". A disk write that reports an error does not count."}
	}

	voters := facts.At(s.View, p.Safe.At).Voters(p.Leader)
	holders := copies.Account.Where(func(c *facts.Copy) bool {
		return c.Stored.Reached && c.Stored.At <= p.Safe.At && slices.Contains(voters, c.Node)
	})
	count := fmt.Sprintf("%d of %d", len(holders), len(voters))
	named := safe + ", when " + s.Shown(human.JoinAnd(holders)) + " had stored it: " + count + "."
	line := finishedLine{named, safe + ", when " + count + " had stored it."}

	isUninformed := func(c facts.Copy) bool { return c.Holds() && !c.Committed.Reached && !c.Applied.Reached }
	if slices.ContainsFunc(copies.Account, isUninformed) {
		line = slices.Insert(line, 0, named+" Followers learn of a commit from a later message.")
	}
	return line
}

// syncedLine continues the words for the point of no return, if storing the entry was not enough.
func syncedLine(s *pane.Scene, p *facts.Progress, safe string) finishedLine {
	when := ", when " + s.Shown(human.JoinAnd(p.Synced)) + " had synced it."
	if p.Flusher != "" {
		when = ", when " + s.Shown(p.Flusher) + " flushed its cache."
	}

	line := finishedLine{safe + when, safe + "."}
	if late := p.Safe.At - p.Ended.At; late > 0 {
		line = slices.Insert(line, 0, safe+when+" The client was told ok "+human.Duration(late)+" earlier.")
	}
	return line
}

func (line finishedLine) draw(c grid.Canvas) {
	w, _ := c.Size()
	for len(line) > 1 && !grid.Fits(line[0], w-2) {
		line = line[1:]
	}
	c.Line(1, 0, theme.Ink, line[0])
}
