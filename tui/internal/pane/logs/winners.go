package logs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/winners"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// winnersTable is the table of who can win, below the logs.
type winnersTable struct {
	asked  bool   // it is also shown under a leader, and for equal logs
	picked string // the node whose row has the cursor; empty: the cursor is in the logs

	outlook *winners.ElectionOutlook // of the last moment that needed one; may be nil
	rows    []winners.Candidate      // none while it is hidden
	power   string                   // what power cuts would change. That is also said while it is hidden
}

// read reads the table for the moment of a scene.
func (b *winnersTable) read(s *pane.Scene) {
	b.rows = nil
	b.power = ""
	if b.asked || facts.IsLeaderless(s.View) || facts.IsAnyCacheDirty(s.View) {
		if b.outlook == nil || b.outlook.View != s.View {
			b.outlook = winners.At(s.View)
		}
		b.power = b.outlook.PowerText()
		if b.asked || b.outlook.IsOpen() {
			b.rows = b.outlook.Candidates
		}
	}
	if b.row() < 0 {
		b.picked = ""
	}
}

func (b *winnersTable) isShown() bool { return len(b.rows) > 0 }

// row returns the row with the cursor, or -1.
func (b *winnersTable) row() int {
	return slices.IndexFunc(b.rows, func(c winners.Candidate) bool { return c.Name == b.picked })
}

// isAbsent reports whether some candidate has to do without a voter for now.
func (b *winnersTable) isAbsent(voter string) bool {
	return slices.ContainsFunc(b.rows, func(c winners.Candidate) bool { return c.IsAbsent(voter) })
}

// removes reports whether the selected winner would remove a node's entry.
func (b *winnersTable) removes(node string, index uint64) bool {
	return b.picked != "" && b.rows[b.row()].Removals[node].Has(index)
}

// AskWhoCanWin shows the table until the user returns to the view with something else selected.
// It moves the cursor to a node's row, or else to the first node that can win now.
func (p *View) AskWhoCanWin(s *pane.Scene, node string) pane.Action {
	p.winners.asked = true
	p.winners.picked = node
	p.read(s)
	if !p.winners.isShown() {
		return nil
	}
	if p.winners.picked == "" {
		return p.pickRow(s, slices.IndexFunc(p.winners.rows, winners.Candidate.CanWinNow))
	}
	return p.pickRow(s, p.winners.row())
}

// ListsWinners reports whether the view has the table.
func (p *View) ListsWinners() bool { return p.winners.isShown() }

// pickRow moves the cursor to the nearest row of the table, and selects its node.
func (p *View) pickRow(s *pane.Scene, row int) pane.Action {
	b := &p.winners
	b.picked = b.rows[max(0, min(row, len(b.rows)-1))].Name
	p.cursor = logCursor{b.picked, p.logs.Last}
	p.Touch()
	return pane.SelectNode(s.View, b.picked)
}

// doInBallot is Do for a verb that moves the cursor into the table, or acts there. ok is false for others.
func (p *View) doInBallot(v keys.Verb, s *pane.Scene, at logCursor) (a pane.Action, ok bool) {
	row := p.winners.row()
	switch by := pane.Distance(v, len(p.winners.rows)); {
	case row < 0 && v == pane.Down && p.winners.isShown() && at.index >= p.logs.Last:
		return p.pickRow(s, 0), true
	case row < 0, v == pane.Top:
		return nil, false
	case row+by < 0:
		return p.pick(logCursor{at.node, p.logs.Last}), true
	case by != 0:
		return p.pickRow(s, row+by), true
	}

	if node := pane.SelectNode(s.View, p.winners.picked); v == pane.Open && node.Machine != 0 {
		return pane.OpenSubject{Machine: node.Machine}, true
	}
	return nil, true
}
