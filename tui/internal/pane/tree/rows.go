package tree

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// Limits of a tree. A recording can contain anything, such as a machine with a million effects.
const (
	childrenMax = 24   // effects of a machine that are shown at first
	childrenAdd = 100  // and how many more each time the user asks
	rowsMax     = 200  // from then on, nothing unfolds by itself
	depthMax    = 256  // of rows that the user unfolds
	filterMax   = 2000 // machines that a filter checks at a time
)

// row is a machine in the tree.
type row = replay.TreeRow

// hidden returns how many effects of a row are folded away.
func hidden(r *row) int { return r.Omitted + r.Outside + r.Reloaded }

// detail says how much of a tree has rows, unless the user decides.
type detail uint8

const (
	full    detail = iota
	compact        // no entries that the screen shows elsewhere, and if necessary no rows that only pass work on
	focused        // only the message that completes the majority is open. While none can, those in flight are
	brief          // focused, without copies
)

// grower makes the rows of a tree.
type grower struct {
	walk    replay.TreeWalk
	rows    []row
	body    []line // the lines above the table
	moved   []int  // see leaveOut: where each row is now, or else its parent
	checked map[*replay.Machine]bool
	skips   map[*replay.Machine]bool // the rows whose direct cause has none
	pins    pins
	isDrawn bool // so the height is known

	v      replay.View
	filter replay.Filter
	folds  map[*replay.Machine]int // how many effects the user wants to see
	apart  bool                    // the user wants a line for each of the rows that failed alike
	detail detail
	waited *replay.Machine // the message that the subject's client waits for, or waited for

	request  request // if the root is one
	screen   screen
	lost     lostTable // if the root has truncated a log
	tableGap int       // blank lines above that table
	disk     diskLists

	transaction transaction // if the root is a store call

	lately merged            // memory for the tree of a node
	newest []*replay.Machine // the same
}

// grow makes the rows for the scene's subject, with as much detail as fits into the height of the pane.
func (g *grower) grow(s *pane.Scene, height int) {
	g.v, g.filter = s.View, s.Filter
	root := g.v.Machine(s.Subject)
	g.read(s, root)
	g.isDrawn = height > 0
	height = max(1, height-g.topRows(height)-axisRows(height)-g.stripRows(height))
	g.fill(s, root, height)

	// The selection only counts if it has no line, so moving the cursor moves no row.
	if selected := s.Machine(); root.Known() && selected.Known() && s.Node == "" && g.findLine(selected.Machine) < 0 {
		g.pins.selection = selected.Machine
		g.pins.add(selected)
		g.fill(s, root, height)
	}
}

// read gathers the facts that do not depend on the height.
func (g *grower) read(s *pane.Scene, root replay.MachineView) {
	g.pins = pins{all: g.pins.all[:0], entries: g.pins.entries[:0]}
	g.request.read(s, root, &g.pins)
	g.screen = screen{isTall: s.Tall, hasStates: s.Inspected, hasProgress: s.Truncating, hasReason: s.Reason().Words.Full != "", hasNames: s.Names}
	g.lost.writes = facts.RemovedWrites(g.v, facts.Truncation(g.v, root))
	g.disk.isDisk = facts.UsesDisk(root)
	if !root.Known() || !s.Filter.Empty() {
		return
	}

	if facts.Is(root, catalog.Entry) {
		g.pins.addAccount(g.v, root.Machine, facts.AccountOf(g.v, root.Machine))
	}
	g.pins.addHeld(g.v, root)
}

// fill makes the lines for a height.
func (g *grower) fill(s *pane.Scene, root replay.MachineView, height int) {
	g.disk.lines = g.disk.lines[:0]
	g.tableGap = 0
	wantsPages := slices.Contains(g.disk.unfolded, allPages)
	g.transaction = transactionOf(s, root, height-1, wantsPages)
	if g.request.exists() {
		g.growRequest(height, root)
	} else {
		g.growInto(height, root)
	}

	var lists diskListing
	if g.disk.isDisk {
		lists = listingOf(s, root)
	}
	listLines := lists.lines(1 + listRowsMin)
	if !wantsPages && g.lines()+listLines > height && g.holdsUpQueue(s, root) {
		g.transaction.fold()
	}

	firstLost := min(g.tableLines(), 2) // with its heading
	g.transaction.widen(height-g.tableStart()-firstLost, listLines)
	g.transaction.scrolls = g.tableStart() > height
	if g.lines() < height {
		g.tableGap = 1
	}
	g.disk.add(lists, s.Selected, height-g.lines())
}

// holdsUpQueue reports whether the root is a held disk operation for which several writes wait. They then matter more than its pages.
func (g *grower) holdsUpQueue(s *pane.Scene, root replay.MachineView) bool {
	return g.disk.isDisk && root.IsHeld() && len(s.Disk(root).Writes) > 1
}

// growInto makes the rows of the root, with as much detail as fits into a number of lines.
func (g *grower) growInto(height int, root replay.MachineView) {
	for _, detail := range [...]detail{full, compact, brief} {
		g.walkFrom(root, detail)
		if g.showsNode() {
			g.addWork(height)
			g.listRows()
			return
		}

		g.addPinned()
		g.listRows()
		for _, kind := range [...]*sm.Kind{catalog.Apply, catalog.AppendFollower} {
			if detail == compact && g.lines() > height {
				g.leaveOut(kind)
				g.listRows()
			}
		}
		if g.lines() <= height {
			return
		}
	}
	g.squeeze(height)
}

// walkFrom sets the rows to the tree of a machine.
func (g *grower) walkFrom(root replay.MachineView, detail detail) {
	clear(g.checked)
	g.detail = detail
	g.waited = nil
	if detail >= focused && !g.isBeaten(root) {
		g.waited = cmp.Or(waitedFor(g.v, root.Machine), g.decidingMessage())
	}

	g.walk.Walk(root)
	g.rows = g.walk.Rows
}

// isBeaten reports whether a request has failed, and no message has made a majority for it since.
func (g *grower) isBeaten(root replay.MachineView) bool {
	return g.request.exists() && root.Failed() && !facts.IsCommitted(g.v.Outcome(root.Machine).Fate)
}

// leaveOut removes the rows of a kind that only pass work on. Their effects move up, and unfolding the row above
// brings them back.
func (g *grower) leaveOut(kind *sm.Kind) {
	g.leaveOutIf(func(r *row) bool {
		// The reason says why a proposal has failed.
		isExplained := kind == catalog.Apply && g.screen.hasReason
		hasOwnError := r.Failed() && !isExplained
		return r.Kind().Ordinary() == kind && r.Shown > 0 && !r.InferredLink && !hasOwnError
	})
}

// leaveOutIf removes rows, unless they must stay. When it asks isMinor, g.rows has the rows kept so far.
func (g *grower) leaveOutIf(isMinor func(*row) bool) {
	all := slices.Clone(g.rows)
	g.rows, g.moved = g.rows[:1], append(g.moved[:0], 0)
	for i := 1; i < len(all); i++ {
		r := &all[i]
		cause := &all[r.Parent]
		r.Parent = g.moved[r.Parent]
		parent := &g.rows[r.Parent]
		if isMinor(r) && !g.mustStay(r) {
			parent.Omitted++
			parent.Shown += r.Shown - 1
			g.moved = append(g.moved, r.Parent)
			continue
		}

		if parent.Machine != cause.Machine && cause.Kind().Ordinary() != catalog.Apply { // a write's entry needs no mark
			g.skips[r.Machine] = true
		}
		r.Depth = parent.Depth + 1
		g.moved, g.rows = append(g.moved, len(g.rows)), append(g.rows, *r)
	}
}

// mustStay reports whether a row is pinned, or the user has folded or unfolded it or the row above.
func (g *grower) mustStay(r *row) bool {
	_, isAsked := g.folds[r.Machine]
	_, isShown := g.folds[g.rows[r.Parent].Machine]
	return isAsked || isShown || g.pins.has(r.MachineView)
}

// waitedFor returns the message that completes the majority for a write, or is closest to that. It
// returns nil if there is none.
func waitedFor(v replay.View, write *replay.Machine) *replay.Machine {
	for _, p := range v.Phases(write) {
		if catalog.IsMessage(p.Machine.Kind().Ordinary()) {
			return p.Machine
		}
	}
	return nil
}

// decidingMessage returns the message that has made the root's majority, or nil. A later life can send it after the client's error.
func (g *grower) decidingMessage() *replay.Machine {
	request := facts.CauseAs(g.v, g.v.Of(g.request.progress.Decider), catalog.StoresBy)
	return facts.CauseAs(g.v, request, catalog.ArrivesAs).Machine
}

// asked reports whether the user has folded or unfolded a row. Unfolding also shows what is outside the story.
func (g *grower) asked(at int) bool {
	_, asked := g.folds[g.walk.Rows[at].Machine]
	return asked
}

// isFolded reports whether the user has folded a machine.
func (g *grower) isFolded(m *replay.Machine) bool {
	limit, asked := g.folds[m]
	return asked && limit == 0
}

// place decides on an effect of a row. The newest ones matter most.
func (g *grower) place(at int, m replay.MachineView, newer int) replay.Placement {
	r := &g.walk.Rows[at]
	limit, asked := g.folds[r.Machine]
	switch {
	case asked:
	case g.pins.has(m), g.request.setbacks.tries[m.Machine] > 1:
		limit = newer + 1
	case g.request.setbacks.isRepeat(m.Machine) && !g.screen.hasNames:
		return replay.PlaceOmit
	case at == 0 && r.Kind().Ordinary() == catalog.AppendFollower && catalog.IsDisk(m.Kind().Ordinary()):
		limit = newer + 1 // however many entries follow it
	case len(g.walk.Rows) < rowsMax && facts.SpreadsEntry(r.MachineView, m):
		limit = newer + 1 // however many attempts follow it
	default:
		limit = g.limit(at)
	}
	switch {
	case g.request.isRetried() && m.Kind() == r.Kind() && at == 0: // the next attempt has its own walk
		return replay.PlaceSkip
	case newer >= limit || r.Depth >= depthMax:
		return replay.PlaceOmit
	case !g.wanted(m.Machine, r.Depth):
		return replay.PlaceSkip
	case !asked && g.isSpareCopy(r, m) && !g.pins.has(m):
		return replay.PlaceOmit
	}
	return replay.PlaceRow
}

// showsEntriesElsewhere reports whether the entries below a row can do without rows: they are copies of an entry above, or
// a truncation removes or stores them, which the logs show.
func (g *grower) showsEntriesElsewhere(r *row) bool {
	return r.Entry != nil || facts.Truncation(g.v, r.MachineView).Known()
}

// needsCopy reports whether a copy of the entry above it needs a row even in a small pane: the tree is about that entry, no
// other row stands for the copy, its node has sent it on, or has another answer for it.
func (g *grower) needsCopy(r *row, m replay.MachineView) bool {
	if r.Entry == nil {
		return false
	}
	return facts.Is(g.walk.Rows[0].MachineView, catalog.Entry) || r.Machine == r.Entry || g.walk.HasEffects(m) || facts.IsOtherAnswer(m)
}

// limit returns how many effects of a row are shown unless the user decides.
func (g *grower) limit(at int) int {
	r := &g.walk.Rows[at]
	switch {
	case at == 0:
	case at >= rowsMax,
		g.detail >= focused && catalog.IsMessage(r.Kind().Ordinary()) && !g.staysOpen(r):
		return 0
	}
	return childrenMax
}

// staysOpen reports whether a message shows its effects even in a brief tree.
func (g *grower) staysOpen(message *row) bool {
	if facts.Is(g.walk.Rows[0].MachineView, catalog.Entry) { // its copies are below the messages
		return true
	}
	if facts.DifferentAnswers(g.v, message.Entry) != nil {
		return true
	}
	if _, to, _ := message.Ends(); g.waited != nil && to == g.waited.Node() { // a later leader has made the majority
		return true
	}
	return message.Machine == g.waited || g.waited == nil && message.Open()
}

// wanted reports whether the filter selects a machine or something that it caused. If that takes too
// long to find out, the answer is yes.
func (g *grower) wanted(m *replay.Machine, depth int) bool {
	if g.filter.Empty() {
		return true
	}
	if yes, known := g.checked[m]; known {
		return yes
	}
	if len(g.checked) >= filterMax || depth >= depthMax {
		return true
	}
	w := g.v.Of(m)
	g.checked[m] = false // ends circles
	yes := g.filter.Machine(w)
	for l := range g.walk.Effects(w) {
		if yes {
			break
		}
		yes = l.Machine != nil && g.v.Of(l.Machine).Known() && g.wanted(l.Machine, depth+1)
	}
	g.checked[m] = yes
	return yes
}

// find returns the row of a machine, or -1.
func (g *grower) find(m *replay.Machine) int {
	return slices.IndexFunc(g.rows, func(r row) bool { return r.Machine == m })
}

// isSpareCopy reports whether a tree that is short of room can omit an entry, because the screen shows it elsewhere.
func (g *grower) isSpareCopy(parent *row, m replay.MachineView) bool {
	omitsCopies := g.detail == compact || g.detail == brief
	isEntry := m.Kind().Ordinary() == catalog.Entry
	return omitsCopies && isEntry && g.showsEntriesElsewhere(parent) && !g.needsCopy(parent, m)
}
