package tree

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/meanwhile"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// request is what the tree of a write or a change of members shows besides its own effects:
//
//	set x 1                  other writes, in the order of the log
//	set x 2                  the request
//	├ attempt 1              only if there are several
//	└ attempt 2
//	meanwhile                the faults and elections that have decided its course
type request struct {
	facts.Call // without attempts if the root is no request

	progress    facts.Progress
	furthest    int // the number of the attempt that has made it
	hasProgress bool

	waits     []latency.WaitRow
	story     meanwhile.Story
	neighbors []meanwhile.Neighbor
	crowded   bool // more writes overlap than those

	storyLines []line
	setbacks   setbacks
	untouched  int     // copies that no truncation has tried to remove
	renewed    sm.Time // when the last node stored its entry again, after a power cut

	joined []row // memory for the rows of all attempts
}

// Limits of what a request shows.
const (
	neighborsMax = 4
	attemptsMax  = 100 // the newest ones, besides those with an entry
	accountsMax  = 16  // the newest attempts with an entry
)

func (q *request) exists() bool    { return len(q.Attempts) > 0 }
func (q *request) isRetried() bool { return len(q.Attempts) > 1 }

// read gathers the facts about a root, and pins what has happened to its entries.
func (q *request) read(s *pane.Scene, root replay.MachineView, pinned *pins) {
	*q = request{joined: q.joined}
	if !pane.IsWrite(root) && !facts.Is(root, catalog.ConfigChange) {
		return
	}

	v := s.View
	q.Call = facts.CallOf(v, root.Machine)
	q.progress, q.furthest, q.hasProgress = facts.ProgressOfCall(v, q.Call)
	if !s.Filter.Empty() {
		return
	}

	q.story = meanwhile.Of(v, q.Call, &s.Reason().Reason)
	q.storyLines = linesOfStory(&q.story, v.Roster())
	q.readAccounts(s, pinned)
	if !q.isRetried() && pane.IsWrite(root) {
		q.waits = s.Path(root).Waits
		q.neighbors, q.crowded = meanwhile.Neighbors(v, root, neighborsMax)
	}
}

func (q *request) readAccounts(s *pane.Scene, pinned *pins) {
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
			if c.Holds() && len(c.Removals) == 0 {
				q.untouched++
			}
		}
	}
}

// walkAttempts sets the rows. If there are several attempts, the first row stands for all, and each has its tree below that.
func (g *grower) walkAttempts(root replay.MachineView, detail detail) {
	q := &g.request
	if !q.isRetried() {
		g.walkFrom(root, detail)
		return
	}

	q.joined = append(q.joined[:0], row{MachineView: root, Parent: -1})
	for i, attempt := range q.Attempts {
		hasEntry := g.v.Outcome(attempt.Machine).Entry != nil
		_, asked := g.folds[attempt.Machine]
		switch {
		case !hasEntry && len(q.Attempts)-i > attemptsMax:
			q.joined[0].Omitted++
		case !hasEntry && !asked && !attempt.Open() && !g.screen.hasNames: // its error says it all
			q.joined = append(q.joined, row{MachineView: attempt, Depth: 1})
		default:
			g.walkFrom(attempt, detail)
			q.graft(g.rows)
		}
	}
	g.rows = q.joined
}

// graft hangs the tree of an attempt below the first row.
func (q *request) graft(tree []row) {
	base := len(q.joined)
	for _, r := range tree {
		r.Depth++
		r.Parent += base
		q.joined = append(q.joined, r)
	}
	q.joined[base].Parent = 0
}

// listRequest makes the lines above the story.
func (g *grower) listRequest(neighbors neighborRoom) {
	q := &g.request
	g.listRows()

	for i, wait := range slices.Backward(q.waits) {
		if !g.isFolded(g.rows[0].Machine) && !g.explains(&wait) {
			g.body = slices.Insert(g.body, 1, line{kind: waitLine, depth: 1, wait: &q.waits[i]})
		}
	}
	g.listNeighbors(neighbors)
}

// listNeighbors adds the other writes.
func (g *grower) listNeighbors(room neighborRoom) {
	q := &g.request
	above := 0
	for i, n := range q.neighbors {
		l := line{kind: neighborLine, machine: n.Write, neighbor: &q.neighbors[i]}
		switch {
		case room == counted && !g.pins.has(n.Write):
		case n.Earlier:
			g.body = slices.Insert(g.body, above, l)
			above++
		default:
			g.body = append(g.body, l)
		}
	}
}

// explains reports whether other lines show what a write has waited for. Otherwise only a line of its own leads there.
func (g *grower) explains(wait *latency.WaitRow) bool {
	if op := wait.Operation(); op != nil && !facts.IsMessage(g.v.Of(op)) {
		return g.find(op) >= 0
	}
	return len(g.request.story.Faults) > 0
}
