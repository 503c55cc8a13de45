package tree

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/pages"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// Limits of a tree. A recording can contain anything, such as a machine with a million effects.
const (
	childrenMax = 24  // effects of a machine that are shown at first
	childrenAdd = 100 // and how many more each time the user asks
	rowsMax     = 200 // from then on, nothing unfolds by itself
	depthMax    = 256 // of rows that the user unfolds
)

// machineRow is a machine in the tree.
type machineRow = replay.TreeRow

// hiddenEffects returns how many effects of a row are folded away.
func hiddenEffects(r *machineRow) int { return r.Omitted + r.Outside + r.Reloaded }

// rowBuilder makes the rows of a tree.
type rowBuilder struct {
	walk    replay.TreeWalk
	rows    []machineRow
	body    []bodyLine               // the lines above the table
	skips   map[*replay.Machine]bool // the rows whose direct cause has none
	pins    pinnedMachines
	whole   wholeTrees
	step    newestStep
	isDrawn bool // so the height is known

	v        replay.View
	folds    map[*replay.Machine]int // how many effects the user wants to see
	apart    bool                    // the user wants a line for each of the rows that failed alike
	hasNames bool                    // of machines, which commands can use

	request  requestContext // if the root is one
	lost     lostTable      // if the root has truncated a log
	tableGap int            // blank lines above that table
	disk     diskLists

	transaction transactionTable // if the root is a store call

	nodeMachines mergedMachines    // memory for the tree of a node
	newest       []*replay.Machine // the same
}

// build makes the rows for the scene's subject, with as much detail as fits into the height of the pane.
func (g *rowBuilder) build(s *pane.Scene, height int) {
	g.v = s.View
	root := g.v.Machine(s.Subject)
	g.read(s, root)
	g.isDrawn = height > 0
	height = max(1, height-axisRows(height))
	g.fill(s, root, height)

	// The selection only counts if it has no line, so moving the cursor moves no row.
	selected := s.Machine()
	if !root.Known() || !selected.Known() || s.Node != "" {
		return
	}
	wanted := g.withSelection(root, selected)
	if slices.ContainsFunc(wanted, func(m replay.MachineView) bool { return g.findLine(m.Machine) < 0 }) {
		g.pins.selection = selected.Machine
		for _, m := range wanted {
			g.pins.add(m)
		}
		g.fill(s, root, height)
	}
}

// withSelection returns the machines that need a line if one is selected. In the tree of an entry, a copy and its disk write only
// come together.
func (g *rowBuilder) withSelection(root, selected replay.MachineView) []replay.MachineView {
	if facts.IsKind(root, catalog.Entry) {
		entry := selected
		if !replay.SameEntry(root.Machine, selected.Machine) {
			entry = g.v.CopyOn(selected.Node(), root.Machine)
		}
		if entry.Known() {
			if stored := facts.WithItsDiskWrite(g.v, entry); slices.Contains(stored, selected) {
				return stored
			}
		}
	}
	return []replay.MachineView{selected}
}

// read gathers the facts that do not depend on the height.
func (g *rowBuilder) read(s *pane.Scene, root replay.MachineView) {
	g.pins = pinnedMachines{all: g.pins.all[:0], entries: g.pins.entries[:0]}
	g.request.read(s, root, &g.pins)
	g.hasNames = s.Names
	g.step = stepAt(g.v)
	g.whole.read(&g.step, g.roots(root), g.request.storyRoots())
	g.lost.writes = facts.RemovedWrites(g.v, facts.Truncation(g.v, root))
	g.disk.isDisk = facts.UsesDisk(root)
	if !root.Known() {
		return
	}

	if facts.IsKind(root, catalog.Entry) {
		g.pins.addAccount(g.v, root.Machine, facts.AccountOf(g.v, root.Machine))
	}
	g.pins.addHeld(g.v, root)
}

// roots returns the machines whose trees can have folded rows. A node causes nothing.
func (g *rowBuilder) roots(root replay.MachineView) []replay.MachineView {
	switch attempts := g.request.Attempts; {
	case !root.Known() || facts.IsKind(root, catalog.Node):
		return nil
	case len(attempts) > 1:
		return attempts[max(0, len(attempts)-accountsMax):]
	}
	return []replay.MachineView{root}
}

// fill makes the lines for a height.
func (g *rowBuilder) fill(s *pane.Scene, root replay.MachineView, height int) {
	g.disk.lines = g.disk.lines[:0]
	g.tableGap = 0
	wantsPages := slices.Contains(g.disk.unfolded, allPages)
	g.transaction = transactionOf(s, root, height-1, wantsPages)
	if s.FoldsPages && !wantsPages && pages.IsStoreCall(root) {
		g.transaction = transactionTable{}
	}
	g.growInto(height, root)

	var lists diskListing
	if g.disk.isDisk {
		lists = listingOf(s, root)
	}
	listLines := lists.lines(1 + listRowsMin)
	isCrowded := g.lines()+listLines > height && g.holdsUpQueue(s, root)
	if !wantsPages && (isCrowded || s.FoldsPages) {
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
func (g *rowBuilder) holdsUpQueue(s *pane.Scene, root replay.MachineView) bool {
	return g.disk.isDisk && root.IsHeld() && len(s.Disk(root).Writes) > 1
}

// growInto makes the lines of the root that fit into a height.
func (g *rowBuilder) growInto(height int, root replay.MachineView) {
	g.walkAttempts(root)
	if g.showsNode() {
		g.addWork(height)
		g.listRows()
		return
	}

	g.addPinned()
	g.sortFollowers()
	g.listRows()
	if g.request.exists() {
		g.listRequest()
	}
	if g.isDrawn {
		g.fit(height)
	}
	g.adopt()
}

// walkFrom sets the rows to the tree of a machine.
func (g *rowBuilder) walkFrom(root replay.MachineView) {
	g.walk.Walk(root)
	g.rows = g.walk.Rows
}

// isFoldedByUser reports whether the user has folded or unfolded a row. Unfolding also shows what is outside the story.
func (g *rowBuilder) isFoldedByUser(at int) bool {
	_, asked := g.folds[g.walk.Rows[at].Machine]
	return asked
}

// isFolded reports whether the user has folded a machine.
func (g *rowBuilder) isFolded(m *replay.Machine) bool {
	limit, asked := g.folds[m]
	return asked && limit == 0
}

// place decides on an effect of a row. The newest ones matter most.
func (g *rowBuilder) place(at int, m replay.MachineView, newer int) replay.Placement {
	r := &g.walk.Rows[at]
	limit, asked := g.folds[r.Machine]
	switch {
	case asked:
	case g.pins.has(m), g.request.setbacks.tries[m.Machine] > 1:
		limit = newer + 1
	case g.request.setbacks.isRepeat(m.Machine) && !g.hasNames:
		return replay.PlaceOmit
	case at == 0 && r.Kind().Ordinary() == catalog.AppendFollower && catalog.IsDisk(m.Kind().Ordinary()):
		limit = newer + 1 // however many entries follow it
	case len(g.walk.Rows) < rowsMax && facts.SpreadsEntry(r.MachineView, m):
		limit = newer + 1 // however many attempts follow it
	case at < rowsMax:
		limit = childrenMax
	}
	switch {
	case g.request.isRetried() && m.Kind() == r.Kind() && at == 0: // the next attempt has its own walk
		return replay.PlaceSkip
	case newer >= limit || r.Depth >= depthMax:
		return replay.PlaceOmit
	}
	return replay.PlaceRow
}

// find returns the row of a machine, or -1.
func (g *rowBuilder) find(m *replay.Machine) int {
	return slices.IndexFunc(g.rows, func(r machineRow) bool { return r.Machine == m })
}

// peerOf returns the receiver of a message.
func peerOf(message replay.MachineView) string {
	_, to, _ := message.Ends()
	return to
}

// byPeer orders messages like the rows of their receivers above the tree.
func byPeer(roster []string) func(a, b replay.MachineView) int {
	return func(a, b replay.MachineView) int {
		return cmp.Compare(slices.Index(roster, peerOf(a)), slices.Index(roster, peerOf(b)))
	}
}

// sortFollowers puts the messages below each row into the order of the nodes. A leader sends them in any order. The other rows
// keep their places.
func (g *rowBuilder) sortFollowers() {
	all := slices.Clone(g.rows)
	compare := byPeer(g.v.Roster())
	isMessage := func(i int) bool { return facts.IsMessage(all[i].MachineView) }

	var add func(i, parent int)
	add = func(i, parent int) {
		at := len(g.rows)
		g.rows = append(g.rows, all[i])
		g.rows[at].Parent = parent

		var effects, messages []int
		for k := i + 1; k < len(all) && all[k].Depth > all[i].Depth; k++ {
			if all[k].Parent != i {
				continue
			}
			effects = append(effects, k)
			if isMessage(k) {
				messages = append(messages, k)
			}
		}
		slices.SortStableFunc(messages, func(a, b int) int { return compare(all[a].MachineView, all[b].MachineView) })

		for _, k := range effects {
			if isMessage(k) {
				k = messages[0]
				messages = messages[1:]
			}
			add(k, at)
		}
	}

	if len(all) > 0 {
		g.rows = g.rows[:0]
		add(0, -1)
	}
}
