package tree

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// In a low pane, the lines of a request give way in this order. Those without a number are pinned (pins.go).
//
//	   set x 1
//	4  └ proposal
//	9    └ entry 3
//	6      ├ disk write
//	5      ├ AppendEntries to n4
//	3      │ └ stores entry 3
//	       └ removes entry 3
//	2
//	8  meanwhile
//	8  cut n2 n4 | n1 n3 n5
//	7  election of term 3
//	1  └ entry 3 no-op
//
// 1 and 2 only get lines that are left over, so they never move the tree. 7 and 8 scroll out of the pane.

// room says what a request's tree can afford.
type room struct {
	detail    detail
	neighbors neighborRoom

	skipsHandlers bool // of the followers
	skipsProposal bool
}

type neighborRoom uint8

const (
	listed     neighborRoom = iota
	displacing              // they take the lines of the messages off the critical path
	counted                 // they have no lines
)

// rooms are tried in this order.
var rooms = [...]room{
	{detail: full},
	{detail: focused},
	{detail: brief},
	{detail: brief, skipsHandlers: true},
	{detail: focused, neighbors: displacing},
	{detail: brief, neighbors: displacing, skipsHandlers: true},
	{detail: brief, neighbors: counted, skipsHandlers: true},
	{detail: brief, neighbors: counted, skipsHandlers: true, skipsProposal: true},
}

// growRequest is growInto for a request.
func (g *grower) growRequest(height int, root replay.MachineView) {
	needsWalk := true
	for _, room := range rooms {
		if room.neighbors == displacing && len(g.request.neighbors) == 0 {
			continue
		}

		if needsWalk || room.detail != g.detail {
			g.walkAttempts(root, room.detail)
			g.addPinned()
		}
		if g.isDrawn {
			g.thinOut(room)
		}
		needsWalk = room.neighbors == displacing

		g.listRequest(room.neighbors)
		if spare := height - g.lines() - g.storyLines() - g.linesToCome(); spare >= 0 {
			g.listStory(spare)
			return
		}
	}

	g.squeeze(height)
	g.listStory(0)
}

// thinOut removes the rows that a room cannot afford.
func (g *grower) thinOut(room room) {
	if room.neighbors == displacing && g.waited != nil {
		g.leaveOutIf(func(r *row) bool { return facts.IsMessage(r.MachineView) && r.Shown == 0 && !g.staysOpen(r) })
	}
	if room.skipsHandlers {
		g.leaveOut(catalog.AppendFollower)
	}

	// The sentences above the pane change its height from step to step. All rows would move if the proposal depended on that.
	if g.isBeingLost() {
		room.skipsProposal = !g.screen.isTall
	}
	if room.skipsProposal {
		g.leaveOut(catalog.Apply)
	}
}

// isBeingLost reports whether a truncation in progress can still remove the request's entry.
func (g *grower) isBeingLost() bool {
	return g.screen.hasProgress && !facts.IsCommitted(g.request.progress.Fate)
}

// linesToCome returns how many lines a truncation in progress will add. They are kept free, so that no row moves while the user steps.
func (g *grower) linesToCome() int {
	q := &g.request
	switch {
	case !g.isBeingLost():
		return 0
	case len(q.story.Elections) == 0:
		return q.untouched + 1
	}
	return q.untouched
}

// worth orders the lines of the briefest tree. The least gives way first.
type worth uint8

const (
	worthInner  worth = iota // a wait, or a step between the entry and a follower's disk
	worthDone                // a message that has its answer
	worthLost                // a message that gets none
	worthDisk                // a disk write that is done
	worthActive              // a message or a disk write in flight, or a disk write that has failed
	worthEntry               // it outranks the story, like those that follow
	worthPinned
)

func (g *grower) worthOf(l *line) worth {
	if l.kind == waitLine && !g.pins.has(g.v.Of(l.wait.Operation())) {
		return worthInner
	}
	r := &g.rows[l.row]
	isAttempt := g.request.isRetried() && r.Depth == 1
	if l.kind != rowLine || r.Parent < 0 || isAttempt || g.mustStay(r) {
		return worthPinned
	}

	m := l.machine
	madeMajority := facts.IsCommitted(g.request.progress.Fate) && (m.Machine == g.waited || m.Machine == g.request.progress.Decider)
	isSendersCopy := facts.Is(m, catalog.Entry) && g.waited != nil && m.Node() == g.waited.Node()
	leadsToEntry := g.rows[r.Parent].Entry == nil
	switch {
	case madeMajority, isSendersCopy, leadsToEntry:
		return worthEntry
	case !facts.IsMessage(m) && !facts.IsDisk(m):
		return worthInner
	case facts.IsMessage(m) && latency.Unanswered(g.v, m):
		return worthLost
	case m.Open(), facts.IsDisk(m) && m.Failed():
		return worthActive
	case facts.IsMessage(m):
		return worthDone
	}
	return worthDisk
}

// squeeze removes lines from the briefest tree, until the pinned rows and the story fit. A tree without those scrolls instead.
func (g *grower) squeeze(height int) {
	hasPins := slices.ContainsFunc(g.rows, func(r row) bool { return g.pins.has(r.MachineView) && r.Machine != g.pins.selection })
	if !g.isDrawn || !hasPins && g.storyLines() == 0 {
		return
	}

	gone := g.leastLines(height)
	g.leaveOutIf(func(r *row) bool {
		return slices.ContainsFunc(gone, func(l line) bool { return l.machine == r.MachineView || slices.Contains(l.alike, r.MachineView) })
	})

	waits := slices.DeleteFunc(slices.Clone(g.body), func(l line) bool {
		return l.kind != waitLine || slices.ContainsFunc(gone, func(other line) bool { return other.wait == l.wait })
	})
	g.listRows()
	g.body = slices.Insert(g.body, 1, waits...)
	g.listNeighbors(counted)
}

// leastLines returns the lines that must go. Among equals, the lower ones go first.
func (g *grower) leastLines(height int) []line {
	lines := slices.Clone(g.body)
	slices.Reverse(lines)
	slices.SortStableFunc(lines, func(a, b line) int { return cmp.Compare(g.worthOf(&a), g.worthOf(&b)) })
	below := func(w worth) int { return slices.IndexFunc(lines, func(l line) bool { return g.worthOf(&l) >= w }) }

	excess := g.lines() - height
	if forStory := below(worthEntry) - excess; forStory >= storyMin {
		excess += min(forStory, g.storyLines())
	}

	most := below(worthPinned)
	if excess > most { // it scrolls anyway
		most = below(worthEntry)
	}
	return lines[:max(0, min(excess, most))]
}
