package tree

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/search"
	"raftscope/tui/internal/theme"
)

// ListChoice says which list a Tree shows if there is no subject.
type ListChoice struct {
	group  int
	diskOf string
}

// MainList returns the list of what people ask about.
func MainList() ListChoice { return ListChoice{} }

// FailedList returns the list of the failed writes.
func FailedList() ListChoice { return ListChoice{group: failedGroup} }

// DiskList returns the list of a node's disk operations.
func DiskList(node string) ListChoice { return ListChoice{diskGroup, node} }

// Listing returns the current list.
func (t *Tree) Listing() ListChoice { return ListChoice{t.roots.group, t.roots.diskOf} }

// List turns to a list.
func (t *Tree) List(l ListChoice) {
	t.roots.group = l.group
	t.roots.diskOf = l.diskOf
	t.Touch()
}

// listCategory is a choice of what to list.
type listCategory struct {
	name  string
	what  string     // for the headline; empty: it says how the cluster is
	kinds []*sm.Kind // nil: all
}

// mainKinds are what people ask about.
var mainKinds = append(catalog.UserRequestKinds(), catalog.Election, catalog.Truncate, catalog.Snapshot, catalog.Restore, catalog.InstallRPC)

// groups are the choices.
//
//raftscope:covers messageKind
var groups = [...]listCategory{
	{"main", "", catalog.WithAliases(mainKinds...)},
	{"requests", "All requests", catalog.UserRequestKinds()},
	{"entries", "All entries on all nodes", []*sm.Kind{catalog.Entry}},
	{"disk", "All disk operations", slices.Concat(disks, catalog.WithAliases(catalog.DiskBarrier))},
	{"messages", "All messages", []*sm.Kind{catalog.AppendRPC, catalog.VoteRPC, catalog.PreVoteRPC, catalog.InstallRPC, catalog.TimeoutNow, catalog.Heartbeat,
		catalog.DqliteAppendFollower}},
	{"elections", "All elections", []*sm.Kind{catalog.Election}},
	{"truncations", "All truncations", catalog.WithAliases(catalog.Truncate)},
	{"nodes", "All nodes since each start", []*sm.Kind{catalog.Node}},
	{"all", "All state machines", nil},
	{"failed", "", nil},
}

// failedGroup shows a failedList. It is one key to the left of the first group.
const failedGroup = len(groups) - 1

// raftOfDqlite are what people ask about in a trace of dqlite without any statement: it is from a test of its raft.
var raftOfDqlite = catalog.WithAliases(catalog.AppendFollower, catalog.Append, catalog.Truncate)

// subjectList is the list of everything that can be the subject.
type subjectList struct {
	group   int
	diskOf  string // the only node whose disk operations are listed, or empty
	list    pane.ListCursor
	height  int  // of the pane, when last drawn
	keptTop *int // of a note's place, until the list has rows and a height; else nil
	fresh   bool // nothing has been written, and the user has not asked for another list
	kinds   mergedMachines
	failed  failedList
	found   filteredList
	sifts   bool // found takes the place of kinds
	window  []*replay.Machine

	tabs [len(groups)]grid.Rect // where the name of each group was last drawn; empty if it was hidden
}

// sync makes the list for the scene, and moves the cursor to the selected machine.
func (r *subjectList) sync(s *pane.Scene) {
	if r.group != diskGroup {
		r.diskOf = ""
	}
	r.sifts = r.group != failedGroup && (!s.Filter.Empty() || s.Range.IsSet() || s.ListsAll)
	r.fresh = r.group == 0 && !r.sifts && !s.View.LastExec().Known() && !isTrace(s.View)

	r.list.At = 0
	switch {
	case r.group == failedGroup:
		r.failed.read(s)
		r.list.At = max(0, r.failed.Find(s.Selected))
	case r.sifts:
		r.found.read(s, search.Selection{Filter: s.Filter, Kinds: r.kindsAt(s.End), Node: r.diskOf, From: s.Range.From, To: s.Range.To})
		if at, ok := search.Find(r.found.rows, s.Selected); ok {
			r.list.At = at
		}
	default:
		r.readKinds(s.View)
		if m := s.Covered().Machine(s.Selected); m.Known() {
			r.list.At = max(0, r.kinds.find(m.Machine))
		}
	}
	if r.keptTop != nil && r.height > 0 && r.size() > 0 {
		r.list.Top = *r.keptTop
		r.keptTop = nil
	}
	r.list.Fit(r.size(), r.rows())
}

// scan returns the step that the list needs next.
func (r *subjectList) scan(s *pane.Scene) pane.ScanStep {
	r.sync(s)
	switch {
	case r.group == failedGroup:
		return r.failed.scan.Covering(s)
	case r.sifts:
		return r.found.step(s)
	}
	return pane.ScanStep{}
}

func (r *subjectList) size() int {
	switch {
	case r.group == failedGroup:
		return r.failed.Listed()
	case r.sifts:
		return len(r.found.rows)
	}
	return r.kinds.size()
}

func isTrace(v replay.View) bool { return !v.Records().Raft }

// kindsAt returns the kinds of the group, or nil for all.
func (r *subjectList) kindsAt(v replay.View) []*sm.Kind {
	if r.group == 0 && isTrace(v) && !v.LastExec().Known() {
		return raftOfDqlite
	}
	return groups[r.group].kinds
}

func (r *subjectList) readKinds(v replay.View) {
	r.kinds = r.kinds[:0]
	kinds := r.kindsAt(v)
	if kinds == nil {
		r.kinds = append(r.kinds, v.Machines())
	}
	for _, k := range kinds {
		r.kinds = append(r.kinds, v.ByKindOn(k, r.diskOf))
	}
}

// head returns the number of rows above the list. In a new cluster, there are no other lists to choose.
func (r *subjectList) head() int {
	if r.fresh {
		return 1
	}
	return 2
}

func (r *subjectList) rows() int { return max(1, r.height-r.head()) }

func (r *subjectList) headline(s *pane.Scene) narrate.Headline {
	r.sync(s)
	if r.group == failedGroup {
		return r.failed.headline(s.Range)
	}
	if r.group == 0 && !r.sifts {
		h := narrate.HeadlineOf(s.View, nil)
		h.More = narrate.JoinSentences(loadedScope(s.View), h.More)
		return h
	}

	title := cmp.Or(groups[r.group].what, "What happened")
	if r.diskOf != "" {
		title = "The disk operations of " + r.diskOf
	}
	if !s.Filter.Empty() {
		title += ", filtered by " + pane.FilterName(s.Filter.String())
	}

	h := narrate.Headline{Text: title + ", newest first.", Side: "listed", Value: human.Thousands(r.size())}
	h.More = loadedScope(s.View)
	if r.sifts {
		h.More = r.found.scope(s)
	}
	return h
}

// loadedScope says which time a list without a filter covers. It is empty if that is the whole run.
func loadedScope(v replay.View) string {
	if v.Timeline().FirstEvent() == 0 {
		return ""
	}
	return "The list is only complete " + pane.Loaded(v) + "."
}

// selected selects the machine at the cursor.
func (r *subjectList) selected() pane.Action {
	if r.group == failedGroup {
		if w, _ := r.failed.At(r.list.At); w.Machine != 0 {
			return pane.Select{Machine: w.Machine}
		}
		return nil
	}
	if r.sifts && r.size() == 0 {
		return nil
	}
	if r.sifts {
		return pane.Select{Machine: r.found.rows[r.list.At].ID}
	}
	for _, m := range r.kinds.slice(nil, r.list.At, 1) {
		return pane.Select{Machine: m.ID()}
	}
	return nil
}

func (r *subjectList) enter(s *pane.Scene) pane.Action {
	r.sync(s)
	return r.selected()
}

func (r *subjectList) do(v keys.Verb, s *pane.Scene) pane.Action {
	r.sync(s)
	switch v {
	case pane.Unfold:
		return r.turn(1, s)
	case pane.Fold:
		return r.turn(len(groups)-1, s)
	case pane.Open:
		return r.open(s)
	}
	r.list.Do(v, r.size(), r.rows())
	return r.selected()
}

// open returns what enter does. An operation that has not begun yet can only be opened at a later moment.
func (r *subjectList) open(s *pane.Scene) pane.Action {
	at, ok := r.selected().(pane.Select)
	switch {
	case !ok:
		return nil
	case r.group == failedGroup:
		w, _ := r.failed.At(r.list.At)
		return w.VisitSubject
	case r.sifts && !s.View.Machine(at.Machine).Known():
		return pane.VisitSubject{Machine: at.Machine, Event: r.found.rows[r.list.At].Row.lastMove}
	}
	return pane.OpenSubject{Machine: at.Machine}
}

// turn changes the group.
func (r *subjectList) turn(by int, s *pane.Scene) pane.Action {
	r.group = (r.group + by) % len(groups)
	return r.enter(s)
}

func (r *subjectList) click(x, y int, s *pane.Scene) (pane.Action, bool) {
	r.sync(s)
	if tab := slices.IndexFunc(r.tabs[:], func(at grid.Rect) bool { return at.Contains(x, y) }); tab >= 0 {
		r.group = tab
		return r.enter(s), false
	}

	at := r.list.Top + y - r.head()
	isOnRow := at >= r.list.Top && at < r.size()
	if isOnRow {
		r.list.At = at
	}
	return r.selected(), isOnRow
}

func (r *subjectList) wheel(lines int, s *pane.Scene) pane.Action {
	r.sync(s)
	r.list.Wheel(lines, r.size(), r.rows())
	return r.selected()
}

// copy returns the visible part of the list as text.
func (r *subjectList) copy(s *pane.Scene) string {
	g := grid.New(copyWidth, r.height)
	onScreen := r.tabs
	r.draw(g.All(), s, false)
	r.tabs = onScreen
	return g.Plain()
}

// rootColumns are the first columns after the numbers, and of the outcome.
type rootColumns struct{ label, began, took, ended int }

func (r *subjectList) draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	r.height = h
	r.sync(s)
	shown := max(0, min(r.rows(), r.size()-r.list.Top))
	if r.group != failedGroup && !r.sifts {
		r.window = r.kinds.slice(r.window[:0], r.list.Top, shown)
	}
	cols := rootColumns{label: nodeColumn(s)}
	cols.began = min(w*42/100, 50) + 10
	if r.group == failedGroup { // the error needs the room
		cols.began = min(cols.began, cols.label+w/3)
	}
	cols.took, cols.ended = cols.began+11, cols.began+13
	head := r.head()
	clear(r.tabs[:])
	if !r.fresh {
		r.drawGroups(c)
		c.Text(c.Text(1, 1, theme.Strong, "h l")+1, 1, theme.Soft, "other lists")
	}
	if shown > 0 && r.group == failedGroup {
		drawFailedHeader(c, cols, head-1)
	} else if shown > 0 {
		c.Right(cols.began, head-1, theme.Soft, "began (s)")
		c.Right(cols.took, head-1, theme.Soft, "took (ms)")
	}
	r.drawAbove(c, cols)
	for i := range shown {
		switch {
		case r.group == failedGroup:
			r.drawFailed(c, s, cols, head+i, r.list.Top+i)
		case r.sifts:
			r.found.rows[r.list.Top+i].Row.draw(c, s, cols, head+i)
		default:
			row := rootRowOf(s.View, s.View.Of(r.window[i]))
			row.draw(c, s, cols, head+i)
		}
		if focused && r.list.Top+i == r.list.At {
			pane.MarkRow(c, head+i)
		}
	}
	switch leader := s.View.Leader(); {
	case r.fresh && leader != "" && s.Mode == pane.Live && !s.View.CutOff(leader):
		drawOffers(c, head+shown+1, s, leader)
	case r.fresh && shown == 0:
		c.Lines(1, 0, theme.Ink, grid.Wrap(s.Alias.In(narrate.Explain(s.View, nil)), min(w-2, pane.ProseWidth), 0))
	case shown == 0 && r.sifts && r.found.sieve.MissesEvents():
		c.Text(1, head, theme.Soft, "none found")
	case shown == 0 && r.sifts && !r.found.isSearching():
		c.Text(1, head, theme.Soft, "none")
	case shown == 0 && !r.sifts && (r.group != failedGroup || r.failed.percent == 100):
		c.Text(1, head, theme.Soft, "nothing yet")
	}
}

// drawAbove says how many rows have scrolled out at the top, if there is room after the column headings.
func (r *subjectList) drawAbove(c grid.Canvas, cols rootColumns) {
	end := cols.took
	if r.group == failedGroup {
		end = cols.began + 2 + fateWidth + len(toldHeading)
	}

	w, _ := c.Size()
	if need := len("  above ") + len(human.Thousands(r.list.Top)); end+need <= w {
		pane.DrawHidden(c, w, r.head()-1, r.list.Top, 0)
	}
}

// drawOffers says what to do first in a new cluster, and how to read its logs. A low pane loses the last rows.
func drawOffers(c grid.Canvas, y int, s *pane.Scene, leader string) {
	write := "write x = 1"
	if app := s.View.Timeline().App(); app != "" {
		write = "send a command to " + grid.CleanFor(app, 40)
	}

	offer := func(key, text string) {
		c.Text(1, y, theme.Strong, key)
		c.Text(10, y, theme.Ink, text)
		y++
	}
	offer("w enter", write+" and follow it")
	if !s.View.Timeline().WallClock() { // a truncation needs the virtual clock
		offer("X", "then lose that write by a truncation")
	}
	offer("enter", "see how "+s.NodeName(leader, nameMax)+" was elected")

	const notes = 2
	if _, h := c.Size(); y+notes < h {
		y++
	}
	x := c.Text(1, y, theme.Soft, "A node knows that the entries before its ")
	x = c.Rune(x, y, theme.Strong, theme.Committed)
	c.Text(x, y, theme.Soft, " are committed.")

	x = c.Text(1, y+1, theme.Soft, "For a course on raft, quit and run ")
	c.Text(x, y+1, theme.Strong, "raftscope learn")
}

// drawGroups draws the choices. The current one is always visible.
func (r *subjectList) drawGroups(c grid.Canvas) {
	w, _ := c.Size()
	first, used := r.group, 0
	for ; first >= 0; first-- {
		if used += len(groups[first].name) + 2; used > w {
			break
		}
	}
	x := 1
	for i := first + 1; i < len(groups); i++ {
		style := theme.Soft
		if i == r.group {
			style = theme.Strong | grid.Underline
		}
		if x+len(groups[i].name) > w {
			break
		}
		r.tabs[i] = grid.Rect{X: x, W: len(groups[i].name), H: 1}
		x = c.Text(x, 0, style, groups[i].name) + 2
	}
}
