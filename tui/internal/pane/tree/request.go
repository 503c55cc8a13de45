package tree

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/meanwhile"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// requestContext is what the tree of a write or a change of members shows besides its own effects:
//
//	set x 1                  other writes, in the order of the log
//	set x 2                  the request
//	├ attempt 1              only if there are several
//	└ attempt 2
//	meanwhile                the faults and elections that have decided its course
type requestContext struct {
	pane.Verdict // without attempts if the root is no request

	waits     []latency.WaitRow
	story     meanwhile.Interference
	neighbors []meanwhile.Neighbor
	crowded   bool // more writes overlap than those
	isLoaded  bool // they come and go, so they stand below the request, and only get spare rows

	setbacks setbackRows
	renewed  sm.Time // when the last node stored its entry again, after a power cut

	joined []machineRow // memory for the rows of all attempts
}

// Limits of what a request shows.
const (
	neighborsMax = 4
	attemptsMax  = 100 // the newest ones, besides those with an entry
	accountsMax  = 16  // the newest attempts with an entry
)

func (q *requestContext) exists() bool    { return len(q.Attempts) > 0 }
func (q *requestContext) isRetried() bool { return len(q.Attempts) > 1 }

// read gathers the facts about a root, and pins what has happened to its entries.
func (q *requestContext) read(s *pane.Scene, root replay.MachineView, pinned *pinnedMachines) {
	*q = requestContext{Verdict: *s.Verdict(), joined: q.joined}
	if !q.exists() {
		return
	}

	v := s.View
	q.story = meanwhile.Of(v, q.ClientCall, &s.Reason().Reason)
	q.readAccounts(s, pinned)
	if !q.isRetried() && pane.IsWrite(root) {
		q.waits = s.Path(root).Waits
		q.neighbors, q.crowded = meanwhile.Neighbors(v, root, neighborsMax)
		q.isLoaded = q.crowded || s.Loaded
	}
}

func (q *requestContext) readAccounts(s *pane.Scene, pinned *pinnedMachines) {
	v := s.View
	left := accountsMax
	for _, attempt := range slices.Backward(q.Attempts) {
		entry := v.Outcome(attempt.Machine).Entry
		if entry == nil || left == 0 {
			continue
		}
		left--

		account := s.AccountOf(entry)
		pinned.addAccount(v, entry, account)
		for i := range account {
			c := &account[i]
			q.setbacks.add(v, c)
			if c.Renewal != nil {
				q.renewed = max(q.renewed, c.Renewal.Stored.At)
			}
		}
	}
}

// walkAttempts sets the rows. If there are several attempts, the first row stands for all, and each has its tree below that.
func (g *rowBuilder) walkAttempts(root replay.MachineView) {
	q := &g.request
	if !q.isRetried() {
		g.walkFrom(root)
		return
	}

	q.joined = append(q.joined[:0], machineRow{MachineView: root, Parent: -1})
	for i, attempt := range q.Attempts {
		hasEntry := g.v.Outcome(attempt.Machine).Entry != nil
		_, asked := g.folds[attempt.Machine]
		switch {
		case !hasEntry && len(q.Attempts)-i > attemptsMax:
			q.joined[0].Omitted++
		case !hasEntry && !asked && !attempt.Open() && !g.hasNames: // its error says it all
			q.joined = append(q.joined, machineRow{MachineView: attempt, Depth: 1})
		default:
			g.walkFrom(attempt)
			q.graft(g.rows)
		}
	}
	g.rows = q.joined
}

// graft hangs the tree of an attempt below the first row.
func (q *requestContext) graft(tree []machineRow) {
	base := len(q.joined)
	for _, r := range tree {
		r.Depth++
		r.Parent += base
		q.joined = append(q.joined, r)
	}
	q.joined[base].Parent = 0
}

// listRequest adds the lines that have no rows: the waits, the other writes and the story.
func (g *rowBuilder) listRequest() {
	q := &g.request
	for i, wait := range slices.Backward(q.waits) {
		if !g.isFolded(g.rows[0].Machine) && !g.explains(&wait) {
			g.body = slices.Insert(g.body, 1, bodyLine{kind: waitLine, depth: 1, wait: &q.waits[i]})
		}
	}

	above := 0
	for i, n := range q.neighbors {
		l := bodyLine{kind: neighborLine, machine: n.Write, neighbor: &q.neighbors[i]}
		if n.Earlier && !q.isLoaded {
			g.body = slices.Insert(g.body, above, l)
			above++
		} else {
			g.body = append(g.body, l)
		}
	}
	g.listStory()
}

// explains reports whether other lines show what a write has waited for. Otherwise only a line of its own leads there.
func (g *rowBuilder) explains(wait *latency.WaitRow) bool {
	if op := wait.Operation(); op != nil && !facts.IsMessage(g.v.Of(op)) {
		return g.find(op) >= 0
	}
	return len(g.request.story.Faults) > 0
}
