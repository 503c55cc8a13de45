package tree

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/meanwhile"
	"raftscope/internal/grammar"
	"raftscope/internal/window"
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

	setbacks setbacks

	faults injected.Tracker
	joined []row // memory for the rows of all attempts
}

// Limits of what a request shows.
const (
	neighborsMax = window.NeighborsMax
	attemptsMax  = 100 // the newest ones, besides those with an entry
)

func (q *request) exists() bool    { return len(q.Attempts) > 0 }
func (q *request) isRetried() bool { return len(q.Attempts) > 1 }

// read gathers the facts about a root.
func (q *request) read(s *pane.Scene, root replay.MachineView) {
	*q = request{joined: q.joined, faults: q.faults}
	if !pane.IsWrite(root) && !facts.Is(root, catalog.ConfigChange) {
		return
	}

	v := s.View
	q.Call = facts.CallOf(v, root.Machine)
	q.progress, q.furthest, q.hasProgress = facts.ProgressOfCall(v, q.Call)
	if !s.Filter.Empty() {
		return
	}

	q.story = meanwhile.Of(v, q.Call, &s.Reason().Reason, &q.faults)
	q.setbacks.read(v, q.Attempts, &s.Reason().Reason)
	if !q.isRetried() && pane.IsWrite(root) {
		q.waits = s.Path(root).Waits
		q.neighbors, q.crowded = meanwhile.Neighbors(v, root, neighborsMax)
	}
}

// room says what a request's tree can afford.
type room struct {
	detail    detail
	story     storyRoom
	neighbors neighborRoom
	leftOut   []*sm.Kind // see grower.leaveOut
}

type neighborRoom uint8

const (
	counted    neighborRoom = iota // they have no lines
	displacing                     // they take the lines of the messages off the critical path
	listed
)

type storyRoom uint8

const (
	briefStory storyRoom = iota
	flatStory            // only faults and elections
	tightStory           // without the blank line
	wholeStory
)

// rooms give way in this order. The leader's entry and its removal always stay.
var rooms = [...]room{
	{full, wholeStory, listed, nil},
	{full, tightStory, listed, nil},
	{focused, wholeStory, listed, nil},
	{focused, tightStory, listed, nil},
	{focused, flatStory, listed, nil},
	{focused, flatStory, listed, []*sm.Kind{catalog.Apply}},
	{focused, briefStory, listed, nil},
	{brief, briefStory, listed, nil},
	{brief, briefStory, listed, []*sm.Kind{catalog.AppendFollower}},
	{focused, briefStory, displacing, nil},
	{brief, briefStory, displacing, []*sm.Kind{catalog.AppendFollower}},
	{brief, briefStory, counted, []*sm.Kind{catalog.AppendFollower}},
	{brief, briefStory, counted, []*sm.Kind{catalog.AppendFollower, catalog.Apply}},
}

// growRequest is growInto for a request.
func (g *grower) growRequest(height int, root replay.MachineView, selected sm.ID) {
	needsWalk := true
	for _, room := range rooms {
		if room.neighbors == displacing && len(g.request.neighbors) == 0 {
			continue
		}
		tradesForElection := room.story == flatStory && room.leftOut != nil
		if tradesForElection && (len(g.request.story.Elections) == 0 || g.screen.hasProgress) {
			continue
		}

		if needsWalk || room.detail != g.detail {
			g.walkAttempts(root, room.detail)
		}
		if height > 1 { // else the pane has not been drawn yet
			g.thinOut(room, selected)
		}
		needsWalk = room.neighbors == displacing || tradesForElection

		g.listRequest(room, selected)
		if g.lines() <= height {
			return
		}
	}

	// What the user holds or has spoiled matters more than the disk writes that are done.
	if len(g.request.setbacks.needed) > 0 && height > 1 {
		g.leaveOutIf(selected, func(r *row) bool { return facts.Is(r.MachineView, catalog.Append) && r.StateName() == catalog.Done })
		g.listRequest(rooms[len(rooms)-1], selected)
	}
}

// thinOut removes the rows that a room cannot afford.
func (g *grower) thinOut(room room, selected sm.ID) {
	if room.neighbors == displacing && g.waited != nil {
		g.leaveOutIf(selected, func(r *row) bool { return facts.IsMessage(r.MachineView) && r.Shown == 0 && !g.staysOpen(r) })
	}
	for _, kind := range room.leftOut {
		g.leaveOut(kind, selected)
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

// listRequest makes the lines.
func (g *grower) listRequest(room room, selected sm.ID) {
	q := &g.request
	g.listRows(selected)

	for i, wait := range slices.Backward(q.waits) {
		if !g.isFolded(g.rows[0].Machine) && !g.explains(&wait) {
			g.body = slices.Insert(g.body, 1, line{kind: waitLine, depth: 1, wait: &q.waits[i]})
		}
	}

	above := 0
	for i, n := range q.neighbors {
		l := line{kind: neighborLine, machine: n.Write, neighbor: &q.neighbors[i]}
		switch {
		case room.neighbors == counted && n.Write.ID() != selected:
		case n.Earlier:
			g.body = slices.Insert(g.body, above, l)
			above++
		default:
			g.body = append(g.body, l)
		}
	}

	// How a write was committed matters more than what has delayed it.
	isSelected := func(election replay.MachineView) bool { return election.ID() == selected }
	isOnlyDelayed := facts.IsCommitted(q.progress.Fate) && !q.Attempts[0].Failed()
	if room.detail != brief || !isOnlyDelayed || slices.ContainsFunc(q.story.Elections, isSelected) {
		g.listStory(room.story, selected)
	}
}

// explains reports whether other lines show what a write has waited for. Otherwise only a line of its own leads there.
func (g *grower) explains(wait *latency.WaitRow) bool {
	if op := wait.Operation(); op != nil && !facts.IsMessage(g.v.Of(op)) {
		return g.find(op) >= 0
	}
	return len(g.request.story.Faults) > 0
}

// listStory adds the lines under "meanwhile". A brief story is its faults, or else its last election.
func (g *grower) listStory(room storyRoom, selected sm.ID) {
	story := &g.request.story
	if story.IsEmpty() {
		return
	}
	if room == wholeStory {
		g.body = append(g.body, line{kind: blankLine})
	}
	g.body = append(g.body, line{kind: headingLine})

	for _, f := range story.Faults {
		if last := &g.body[len(g.body)-1]; last.kind == faultLine && wentDownTogether(last.faults[0], f) {
			last.faults = append(last.faults, f)
		} else {
			g.body = append(g.body, line{kind: faultLine, faults: injected.List{f}})
		}
	}
	for i, election := range story.Elections {
		isAll := len(story.Faults) == 0 && i == len(story.Elections)-1
		if room > briefStory || isAll || election.ID() == selected {
			g.body = append(g.body, line{kind: storyLine, machine: election})
		}
	}

	depth := 1
	for _, m := range [...]replay.MachineView{story.Rival, story.Message} {
		if m.Known() && (room > flatStory || m.ID() == selected) {
			g.body = append(g.body, line{kind: storyLine, depth: depth, machine: m})
			depth++
		}
	}
}

// wentDownTogether reports whether two faults have taken nodes down in the same way, and for the same time.
func wentDownTogether(a, b injected.Fault) bool {
	isSameVerb := grammar.VerbOf(a.Command).Name == grammar.VerbOf(b.Command).Name
	return a.Kind == injected.Down && b.Kind == injected.Down && isSameVerb && a.From == b.From && a.To == b.To
}
