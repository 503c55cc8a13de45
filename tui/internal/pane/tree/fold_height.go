package tree

import (
	"cmp"
	"math"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/sm/catalog"
)

// A tree first makes all its lines, and then fits them into the pane. A follower has one row, or all of them:
//
//	set x 1
//	└ proposal
//	  └ entry 3
//	    ├ disk write
//	    ├ AppendEntries to n1 [+3]     folded: its bar has n1's disk write
//	    └ AppendEntries to n3          it has arrived first, so it unfolds first
//	      └ stores entry 3
//	        ├ entry 3
//	        └ disk write
//
// If that is too high with all followers folded, more lines give way by their worth. What the user has unfolded scrolls instead.

// linePriority orders the lines that give way. The least goes first.
type linePriority uint8

const (
	worthSpare    linePriority = iota // it only gets a row that is left over
	worthRival                        // the election above it has its work, and no row moves for it
	worthNeighbor                     // another write
	worthInner                        // a proposal, or an entry that the logs show too
	worthWait
	worthDisk // a disk write that is done
	worthLost // a message that gets no answer
	worthStory
	worthHeading
	worthEntry
	worthMessage // also a disk write that is in flight, or has failed
	worthNews    // a message or a line of the story that the step has changed. Also the entry of a lost write
	worthKept    // it never gives way
)

// storyReserve is how many rows the followers leave to a story: a blank one, and one for its newest message.
const storyReserve = 2

// heightFitter is the choice of the lines for a height.
type heightFitter struct {
	*rowBuilder
	worths []linePriority // by line
	isOut  []bool
	spare  int // rows; negative while it is too high
}

// fit removes the lines that have no room.
func (g *rowBuilder) fit(height int) {
	f := heightFitter{rowBuilder: g, worths: make([]linePriority, len(g.body)), isOut: make([]bool, len(g.body)), spare: height - g.lines()}
	isWanted, unfolded := g.wantedRows()
	for at := range g.body {
		f.worths[at] = g.worthOf(&g.body[at], isWanted)
		if f.worths[at] == worthSpare {
			f.leaveOut(at)
		}
	}

	f.foldFollowers(isWanted)
	f.squeeze(unfolded)
	f.spendSpare()
	g.keepLines(f.isOut)
}

func (f *heightFitter) leaveOut(at int) {
	if !f.isOut[at] {
		f.isOut[at] = true
		f.spare++
	}
}

func (f *heightFitter) bringBack(at int) {
	f.isOut[at] = false
	f.spare--
}

// wantedRows reports for each row whether it is pinned, or the user has asked for it. Unfolding a row brings back all that its
// sign counts. That ends at a message, which has a sign of its own. unfolded counts those rows.
func (g *rowBuilder) wantedRows() (isWanted []bool, unfolded int) {
	isWanted = make([]bool, len(g.rows))
	for i := 1; i < len(g.rows); i++ {
		parent := g.rows[i].Parent
		_, isUnfolded := g.folds[g.rows[parent].Machine]
		isWanted[i] = isUnfolded || isWanted[parent] && !facts.IsMessage(g.rows[parent].MachineView)
		if isWanted[i] {
			unfolded++
		}
	}

	for i := range g.rows {
		_, isAsked := g.folds[g.rows[i].Machine]
		isWanted[i] = isWanted[i] || i == 0 || isAsked || g.pins.has(g.rows[i].MachineView)
	}
	return isWanted, unfolded
}

// followerLines is a message with the lines that fold into it.
type followerLines struct {
	row, line int
	inner     []int
}

// foldFollowers folds all messages, and unfolds those that fit in the order of their arrival. So a later one folds no earlier one.
func (f *heightFitter) foldFollowers(isWanted []bool) {
	var all []followerLines
	for at := range f.body {
		l := &f.body[at]
		if l.kind != rowLine || isWanted[l.row] {
			continue
		}
		message := f.messageAbove(l.row)
		if message == 0 {
			continue
		}

		i := slices.IndexFunc(all, func(x followerLines) bool { return x.row == message })
		if i < 0 {
			i = len(all)
			all = append(all, followerLines{row: message, line: f.lineOf(message)})
		}
		all[i].inner = append(all[i].inner, at)
		f.leaveOut(at)
	}

	reserve := 0
	if !f.request.story.IsEmpty() {
		reserve = storyReserve
	}
	arrival := func(x followerLines) int { return f.body[x.inner[0]].machine.BornEvent() }
	slices.SortFunc(all, func(a, b followerLines) int { return cmp.Compare(arrival(a), arrival(b)) })
	for _, x := range all {
		if f.isOut[x.line] || f.spare-len(x.inner) < reserve {
			continue
		}
		for _, at := range x.inner {
			f.bringBack(at)
		}
	}
}

// messageAbove returns the row of the nearest message that has caused a row. It is 0 if there is none below the root.
func (g *rowBuilder) messageAbove(row int) int {
	for row > 0 {
		row = g.rows[row].Parent
		if facts.IsMessage(g.rows[row].MachineView) {
			break
		}
	}
	return row
}

func (g *rowBuilder) worthOf(l *bodyLine, isWanted []bool) linePriority {
	switch {
	case l.kind == callLine, l.kind == rowLine && isWanted[l.row], l.kind != rowLine && g.pins.has(l.machine):
		return worthKept
	case l.kind == rowLine:
		return g.worthOfRow(l)
	case l.kind == waitLine && g.pins.has(g.v.Of(l.wait.Operation())):
		return worthKept
	case l.kind == waitLine:
		return worthWait
	case l.kind == neighborLine && !g.request.isLoaded:
		return worthNeighbor
	case l.kind == neighborLine, l.kind == blankLine, l.kind == storyLine && facts.IsMessage(l.machine):
		return worthSpare
	case l.kind == headingLine:
		return worthHeading
	case l.kind == storyLine && l.depth > 0:
		return worthRival
	case g.isNews(l):
		return worthNews
	}
	return worthStory
}

// worthOfRow only lets rows of the write path give way. A tree of other rows scrolls.
func (g *rowBuilder) worthOfRow(l *bodyLine) linePriority {
	r := &g.rows[l.row]
	parent := &g.rows[r.Parent]
	m := l.machine

	isEntry := r.Kind().Ordinary() == catalog.Entry
	isBroadcast := facts.IsMessage(m) && (parent.Entry != nil || facts.IsKind(parent.MachineView, catalog.Election))
	isOwnWork := facts.IsDisk(m) && (parent.Entry != nil || facts.IsKind(parent.MachineView, catalog.Election))
	switch {
	case r.Kind().Ordinary() == catalog.Apply && r.Shown > 0 && !r.InferredLink:
		return worthInner
	case isEntry && facts.Truncation(g.v, parent.MachineView).Known():
		return worthInner
	case isEntry && g.request.Progress.IsGone() && m.Machine == g.request.Progress.Entry:
		return worthNews
	case isEntry && g.request.exists():
		return worthEntry
	case isBroadcast && g.isNews(l):
		return worthNews
	case isBroadcast && latency.Unanswered(g.v, m):
		return worthLost
	case isBroadcast, isOwnWork && (m.Open() || m.Failed()):
		return worthMessage
	case isOwnWork:
		return worthDisk
	}
	return worthKept
}

// squeeze removes lines until only some rows scroll. Among equals, the line that has rested longest goes first.
func (f *heightFitter) squeeze(scrolling int) {
	if f.spare+scrolling >= 0 {
		return
	}

	var order []int
	for at := range f.body {
		if !f.isOut[at] && f.worths[at] < worthKept {
			order = append(order, at)
		}
	}
	lastMove := func(at int) int {
		if m := f.body[at].machine; m.Known() {
			return facts.LastMove(m)
		}
		return math.MaxInt // a fault outlasts the election that it has caused
	}
	slices.SortStableFunc(order, func(a, b int) int {
		return cmp.Or(cmp.Compare(f.worths[a], f.worths[b]), cmp.Compare(lastMove(a), lastMove(b)))
	})

	heading := f.lineOfKind(headingLine)
	for _, at := range order {
		if f.spare+scrolling < 0 && f.body[at].isOfStory() && f.isLastOfStory(at) { // it can do without its heading
			f.leaveOut(heading)
		}
		if f.spare+scrolling < 0 {
			f.leaveOut(at)
		}
	}
}

// isLastOfStory reports whether all other lines below the heading have given way.
func (f *heightFitter) isLastOfStory(at int) bool {
	for other := range f.body {
		if other != at && f.body[other].isOfStory() && !f.isOut[other] {
			return false
		}
	}
	return true
}

// lineOfKind returns the first line of a kind, or -1.
func (g *rowBuilder) lineOfKind(kind lineKind) int {
	return slices.IndexFunc(g.body, func(l bodyLine) bool { return l.kind == kind })
}

// spendSpare gives the rows that are left over to the news of the story, then to the blank line, and then to the others.
func (f *heightFitter) spendSpare() {
	blank := f.lineOfKind(blankLine)
	isStoryCut := false
	for at, w := range f.worths {
		isStoryCut = isStoryCut || f.isOut[at] && blank >= 0 && at > blank && w > worthSpare
	}

	spend := func(isNext func(*bodyLine) bool) {
		for at := range f.body {
			l := &f.body[at]
			hasPlace := l.kind == neighborLine || !isStoryCut
			if f.spare > 0 && f.isOut[at] && f.worths[at] == worthSpare && hasPlace && isNext(l) {
				f.bringBack(at)
			}
		}
	}
	if blank >= 0 && f.spare >= storyReserve && !isStoryCut { // it would come and go with each message
		f.bringBack(blank)
	}
	spend(func(l *bodyLine) bool { return l.kind == storyLine && f.isNews(l) })
	spend(func(*bodyLine) bool { return true })
}

// keepLines removes some lines, and their rows. The effects of such a row move up, and its cause counts it as folded.
func (g *rowBuilder) keepLines(isOut []bool) {
	if !slices.Contains(isOut, true) {
		return
	}

	isGone := make([]bool, len(g.rows))
	for at, l := range g.body {
		if l.kind != rowLine || !isOut[at] {
			continue
		}
		isGone[l.row] = true
		for _, m := range l.alike {
			isGone[g.find(m.Machine)] = true
		}
	}
	moved := g.keepRows(isGone)

	kept := g.body[:0]
	hasElection := true
	for at, l := range g.body {
		switch {
		case l.kind != storyLine:
		case l.depth == 0:
			hasElection = !isOut[at]
		case !hasElection: // it is selected, and would seem to hang on the line above
			l.depth = 0
		}

		if isOut[at] {
			continue
		}
		if l.kind == rowLine {
			l.row = moved[l.row]
			l.depth = g.rows[l.row].Depth
		}
		kept = append(kept, l)
	}
	g.body = kept
}

// keepRows returns where each row is now, or else its nearest cause.
func (g *rowBuilder) keepRows(isGone []bool) (moved []int) {
	all := slices.Clone(g.rows)
	moved = make([]int, len(all))
	g.rows = g.rows[:1]
	for i := 1; i < len(all); i++ {
		r := all[i]
		cause := &all[r.Parent]
		r.Parent = moved[r.Parent]
		parent := &g.rows[r.Parent]
		if isGone[i] {
			parent.Omitted++
			parent.Shown += r.Shown - 1
			moved[i] = r.Parent
			continue
		}

		// Everybody expects a proposal and an entry between a request and its messages.
		isFollower := facts.IsMessage(r.MachineView) && !facts.IsMessage(parent.MachineView)
		isExpected := isFollower || cause.Kind().Ordinary() == catalog.Apply
		if parent.Machine != cause.Machine && !isExpected {
			g.skips[r.Machine] = true
		}
		r.Depth = parent.Depth + 1
		moved[i] = len(g.rows)
		g.rows = append(g.rows, r)
	}
	return moved
}
