package replay

import (
	"slices"

	"raftscope/sm/catalog"
)

// TreeWalk lists a machine and what it caused, depth first. A machine with several causes is below the
// first one. All views of a tree use it, so they agree on the story of the root, and only decide what
// they have room for.
//
// The story is everything that the root caused, however late, with two exceptions:
//   - Below an entry, other entries belong to other writes. They only share a message with it.
//   - A machine that is older than the root, such as an entry that the root removed, has a past of
//     its own. It gets a row, but its effects do not.
type TreeWalk struct {
	// Place decides on an effect of the row at. newer is the number of effects that follow it.
	Place func(at int, effect MachineView, newer int) Placement
	// All, if set, reports whether Place also gets the effects of a row that are outside the story.
	All func(at int) bool

	Rows []TreeRow // valid until the next walk, which reuses the memory

	seen    map[*Machine]bool
	effects []Link // of all rows from the root to the current one

	// For a Tree:
	links   func(MachineView) []Link      // replaces the effects. A machine that was seen gets another row
	outside func(*TreeRow, *Machine) bool // replaces the rules of the story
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
	Shown   int // have a row
	Omitted int // have no room
	Outside int // are not part of the story

	role  string // of its link to the parent
	above bool   // it has a row further up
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
	}
	clear(w.seen)
	if w.Rows = w.Rows[:0]; root.Known() {
		w.add(TreeRow{MachineView: root, Parent: -1})
	}
}

// add adds a row with everything below it. It marks the machine as seen first, so a circle of links ends.
func (w *TreeWalk) add(r TreeRow) {
	at, from := len(w.Rows), len(w.effects)
	if r.ordinary() == catalog.Entry {
		r.Entry = r.Machine
	}
	r.Older = at > 0 && r.born < w.Rows[0].born
	w.Rows, w.seen[r.Machine] = append(w.Rows, r), true
	if r.above {
		return
	}
	w.collect(at)
	effects := w.effects[from:]
	for i, l := range effects {
		if w.isListed(l.Machine) {
			continue // below an earlier effect
		}
		m := MachineView{l.Machine, r.n}
		switch w.Place(at, m, len(effects)-1-i) {
		case PlaceRow:
			w.Rows[at].Shown++
			w.add(TreeRow{MachineView: m, Depth: r.Depth + 1, Parent: at, Entry: r.Entry, role: l.Role, InferredLink: l.Inferred, above: w.seen[m.Machine]})
		case PlaceOmit:
			w.Rows[at].Omitted++
		case PlaceSkip:
			w.seen[m.Machine] = true
		}
	}
	w.effects = w.effects[:from]
}

// isListed reports whether a machine needs no other row.
func (w *TreeWalk) isListed(m *Machine) bool { return w.links == nil && w.seen[m] }

// collect appends the effects of a row that the view decides on, the oldest first.
func (w *TreeWalk) collect(at int) {
	r, all, outside := &w.Rows[at], w.All != nil && w.All(at), w.outside
	if outside == nil {
		outside = outsideStory
	}
	take := func(l Link) bool {
		switch {
		case l.Machine == nil || l.Machine.born >= r.n || w.isListed(l.Machine):
		case !all && outside(r, l.Machine):
			r.Outside++
		default:
			w.effects = append(w.effects, l)
		}
		return true
	}
	if w.links != nil {
		for _, l := range w.links(r.MachineView) {
			take(l)
		}
		return
	}
	from := len(w.effects)
	r.EffectsBack(take) // unlike Effects, it allocates nothing
	slices.Reverse(w.effects[from:])
}

// outsideStory reports whether an effect of a row is not part of the root's story.
func outsideStory(r *TreeRow, effect *Machine) bool {
	return r.Older || r.Entry != nil && effect.ordinary() == catalog.Entry && !SameEntry(r.Entry, effect)
}

// LeftOut says in words what is outside the story, with a phrase for each rule that applied.
func (w *TreeWalk) LeftOut() (phrases []string) {
	if slices.ContainsFunc(w.Rows, func(r TreeRow) bool { return r.Outside > 0 && !r.Older }) {
		phrases = append(phrases, "other entries in the same messages")
	}
	if slices.ContainsFunc(w.Rows, func(r TreeRow) bool { return r.Outside > 0 && r.Older }) {
		phrases = append(phrases, "the past of older entries")
	}
	return phrases
}
