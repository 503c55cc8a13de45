package replay

import (
	"iter"
	"slices"

	"raftscope/sm/catalog"
)

// TreeWalk lists a machine and what it caused, depth first. A machine with several causes is below the
// first one. All views of a tree use it, so they agree on the story of the root, and only decide what
// they have room for.
//
// The story is everything that the root caused, however late. It continues across restarts and in the snapshots that
// take an entry to other nodes. The story of an entry has its copies on all nodes. The last effect of a truncated copy is the
// disk operation that has removed it. There are four exceptions:
//   - Below an entry, other entries belong to other writes. They only share a message with it.
//   - A machine that is older than the root, such as an entry that the root removed, has a past of
//     its own. It gets a row, but its effects do not.
//   - A copy that a restart has reloaded only gets a row if its node has sent it on or truncated it.
//     One that a power cut has brought back always does.
//   - Below its entry, a removal has no effects, even with All. They belong to other writes.
type TreeWalk struct {
	// Place decides on an effect of the row at. newer is the number of effects that follow it.
	Place func(at int, effect MachineView, newer int) Placement
	// All, if set, reports whether Place also gets the effects of a row that are outside the story.
	All func(at int) bool

	Rows []TreeRow // valid until the next walk, which reuses the memory

	partial  bool // see Partial
	seen     map[*Machine]bool
	removals map[*Machine]bool // those with a row below their entry
	effects  []treeLink        // of all rows from the root to the current one
	derived  derivedLinks

	// For a Tree:
	links   func(MachineView) []Link      // replaces the effects. A machine that was seen gets another row
	outside func(*TreeRow, *Machine) bool // replaces the rules of the story
	treeDirection
}

// TreeRow is a machine in a tree.
type TreeRow struct {
	MachineView
	Depth  int
	Parent int      // its row; -1 for the root
	Entry  *Machine // the nearest entry from here up to the root, or nil
	Older  bool     // it was born before the root

	InferredLink bool // see Link.Inferred; about its link to the parent

	// Its effects:
	Shown    int // have a row
	Omitted  int // have no room
	Outside  int // are not part of the story
	Reloaded int // are copies that a restart has only reloaded

	role    string // of its link to the parent
	above   bool   // it has a row further up
	derived bool   // no event states its link to the parent
	carries bool   // it is a step of a snapshot that takes Entry to a node
	source  rowSource
}

// treeLink is a link that a tree may follow.
type treeLink struct {
	Link
	derived bool
}

// Placement is what a view does with an effect.
type Placement uint8

const (
	// PlaceRow gives it a row.
	PlaceRow Placement = iota
	// PlaceOmit counts it as omitted.
	PlaceOmit
	// PlaceSkip leaves it to the view, which may filter it out or add it to another row.
	PlaceSkip
)

// Walk sets the rows. There are none if root is not known.
func (w *TreeWalk) Walk(root MachineView) {
	if w.seen == nil {
		w.seen = make(map[*Machine]bool)
		w.removals = make(map[*Machine]bool)
	}
	clear(w.seen)
	clear(w.removals)
	w.derived.reset()
	w.Rows = w.Rows[:0]
	w.partial = root.Known() && root.t().LacksTree(root.ID())
	if !root.Known() {
		return
	}

	w.add(TreeRow{MachineView: root, Parent: -1})
	if !w.isStory() {
		w.addDerived()
	}
}

// isStory reports whether the rules of the story apply.
func (w *TreeWalk) isStory() bool { return w.outside == nil }

// addDerived follows the derived links after all recorded ones. So they change none of the rows that programs rely on.
func (w *TreeWalk) addDerived() {
	for at := 0; at < len(w.Rows); at++ {
		if w.Rows[at].above {
			continue
		}
		omitted := w.Rows[at].Omitted
		w.collectDerived(at)
		w.place(at, 0)
		w.Rows[at].Omitted = omitted
	}
}

// add adds a row with everything below it. It marks the machine as seen first, so a circle of links ends.
func (w *TreeWalk) add(r TreeRow) {
	at, from := len(w.Rows), len(w.effects)
	if r.ordinary() == catalog.Entry {
		r.Entry = r.Machine
	}
	r.Older = at > 0 && r.born < w.Rows[0].born
	if r.derived && r.role == linkRemoved {
		w.addRemoval(r)
		return
	}

	if needsSource := at == 0 || w.up || r.derived && !r.carries; needsSource {
		r.source = w.sourceOf(r.MachineView)
	}
	w.Rows, w.seen[r.Machine] = append(w.Rows, r), true
	if r.above {
		return
	}

	w.collect(at)
	if w.isStory() {
		w.collectDerived(at)
	}
	if r.model() == catalog.Truncate {
		slices.SortStableFunc(w.effects[from:], inheritedFirst)
	}
	w.place(at, from)
}

// inheritedFirst keeps the entries of a truncation in the order of the log.
func inheritedFirst(a, b treeLink) int {
	switch {
	case a.derived == b.derived:
		return 0
	case a.derived:
		return -1
	}
	return 1
}

// place lets the view decide on the collected effects of a row, which begin at from.
func (w *TreeWalk) place(at, from int) {
	effects := w.effects[from:]
	for i, l := range effects {
		if w.isListed(l.Machine) {
			continue // below an earlier effect
		}
		r := &w.Rows[at]
		m := MachineView{l.Machine, r.n}
		switch w.Place(at, m, len(effects)-1-i) {
		case PlaceRow:
			r.Shown++
			w.add(TreeRow{
				MachineView: m, Depth: r.Depth + 1, Parent: at, Entry: r.Entry, InferredLink: l.Inferred,
				role: l.Role, above: w.seen[m.Machine], derived: l.derived, carries: r.carries || !w.up && l.Role == linkCarried,
			})
		case PlaceOmit:
			r.Omitted++
		case PlaceSkip:
			w.seen[m.Machine] = true
		}
	}
	w.effects = w.effects[:from]
}

// isListed reports whether a machine needs no other row.
func (w *TreeWalk) isListed(m *Machine) bool { return w.links == nil && w.hasRow(m) }

// hasRow reports whether the walk has passed a machine.
func (w *TreeWalk) hasRow(m *Machine) bool { return w.seen[m] || w.removals[m] }

// collect appends the recorded effects of a row that the view decides on, the oldest first.
func (w *TreeWalk) collect(at int) {
	m, all := w.Rows[at].MachineView, w.All != nil && w.All(at)
	if w.links != nil {
		for _, l := range w.links(m) {
			w.collectEffect(at, treeLink{Link: l}, all)
		}
		return
	}

	from := len(w.effects)
	for l := range m.EffectsBack { // unlike Effects, it allocates nothing
		w.collectEffect(at, treeLink{Link: l}, all)
	}
	slices.Reverse(w.effects[from:])
}

// collectDerived is collect for the derived links.
func (w *TreeWalk) collectDerived(at int) {
	var links []Link
	switch m := w.Rows[at].MachineView; {
	case w.up:
		links = w.derived.up(m, w.toward)
	case at == 0 && m.isRaftEntry():
		links = slices.Concat(w.derived.down(m), m.siblings())
	default:
		links = w.derived.down(m)
	}

	var revived []Link // they follow the removal that they undo
	all := w.All != nil && w.All(at)
	for _, l := range links {
		switch effect := w.Rows[at].view().Of(l.Machine); {
		case w.up || l.Role != linkReloaded:
			w.collectEffect(at, treeLink{l, true}, all)
		case effect.isRevived():
			revived = append(revived, l)
		case !effect.isOnlyListed():
			w.collectEffect(at, treeLink{l, true}, all)
		}
	}

	w.collectRemoval(at)
	for _, l := range revived {
		w.collectEffect(at, treeLink{l, true}, all)
	}
}

// collectEffect collects an effect of a row, or counts why it is left out.
func (w *TreeWalk) collectEffect(at int, l treeLink, all bool) {
	r, outside := &w.Rows[at], w.outside
	if w.isStory() {
		outside = outsideStory
	}

	switch {
	case l.Machine == nil || l.Machine.born >= r.n || w.isListed(l.Machine):
	case r.carries && !isDelivery(l.Role):
	case !all && outside(r, l.Machine):
		r.Outside++
	case !all && w.isStory() && w.isOnlyReloaded(r.view(), l.Link):
		r.Reloaded++
	default:
		w.effects = append(w.effects, l)
	}
}

// isDelivery reports whether a link is a step on the way of a snapshot. What the snapshot replaces is not about the entry in it.
func isDelivery(role string) bool {
	return role == catalog.ArrivesAs || role == catalog.Writes || role == catalog.RestoresBy || role == linkCarried
}

// isOnlyReloaded reports whether an effect is a copy that a restart has found, and that its node has neither sent on nor truncated.
func (w *TreeWalk) isOnlyReloaded(v View, l Link) bool {
	m := v.Of(l.Machine)
	return l.Role == linkReloaded && m.isRaftEntry() && !w.HasEffects(m) && !m.RemovedBy().Known() && !m.isRevived()
}

// Effects yields the recorded and the derived effects of a machine, except for copies that were only reloaded, and a removal that
// already has a row. Place may call it. m must be from the same view as the root of the walk.
func (w *TreeWalk) Effects(m MachineView) iter.Seq[Link] {
	return func(yield func(Link) bool) {
		for l := range m.EffectsBack {
			if !yield(l) {
				return
			}
		}
		for _, l := range w.derived.down(m) {
			if !w.isOnlyReloaded(m.view(), l) && !yield(l) {
				return
			}
		}
		if l, ok := m.removalLink(); ok && !w.hasRow(l.Machine) {
			yield(l)
		}
	}
}

// HasEffects reports whether Effects yields anything.
func (w *TreeWalk) HasEffects(m MachineView) bool {
	for range w.Effects(m) {
		return true
	}
	return false
}

// outsideStory reports whether an effect of a row is not part of the root's story.
func outsideStory(r *TreeRow, effect *Machine) bool {
	return r.Older || r.Entry != nil && effect.ordinary() == catalog.Entry && !SameEntry(r.Entry, effect)
}

// Partial reports whether the last walk may lack rows, because only a part of a long run is in memory. See [Timeline.FirstEvent].
func (w *TreeWalk) Partial() bool { return w.partial }

// notLoaded is what a partial tree leaves out.
const notLoaded = "steps in parts of this long run that are not loaded"

// LeftOut says in words what is outside the story or not loaded, with a phrase for each rule that applied.
func (w *TreeWalk) LeftOut() (phrases []string) {
	if w.partial {
		return append(w.outsidePhrases(), notLoaded)
	}
	return w.outsidePhrases()
}

// outsidePhrases says what is outside the story.
func (w *TreeWalk) outsidePhrases() (phrases []string) {
	if slices.ContainsFunc(w.Rows, func(r TreeRow) bool { return r.Outside > 0 && !r.Older }) {
		phrases = append(phrases, "other entries in the same messages")
	}
	if slices.ContainsFunc(w.Rows, func(r TreeRow) bool { return r.Outside > 0 && r.Older }) {
		phrases = append(phrases, "the past of older entries")
	}
	if slices.ContainsFunc(w.Rows, func(r TreeRow) bool { return r.Reloaded > 0 }) {
		phrases = append(phrases, "copies that a restart only reloaded")
	}
	return phrases
}
