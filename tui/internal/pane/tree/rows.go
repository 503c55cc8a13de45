package tree

import (
	"slices"

	"raftscope/replay"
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
	causesMax   = 64   // causes that are followed up to a row
)

// row is a machine in the tree.
type row struct {
	replay.MachineView
	depth  int
	parent int // its row; -1 for the root
	shown  int // effects in the rows below
	hidden int // effects that are folded away
}

// grower makes the rows of a tree. A machine with several causes is shown below the first one.
type grower struct {
	rows    []row
	seen    map[*replay.Machine]bool
	effects []*replay.Machine // of all machines from the root to the current one
	checked map[*replay.Machine]bool

	v      replay.View
	filter replay.Filter
	folds  map[*replay.Machine]int // how many effects the user wants to see
	brief  bool                    // leave out what matters least, to save room
	waited *replay.Machine         // the message that the subject's client waits for, or waited for
}

// grow makes the rows for the scene's subject. If they do not fit into the height, it folds copies of
// the entry on other nodes, and all messages but the one that completes the majority. While no message
// can do that, those in flight stay open.
func (g *grower) grow(s *pane.Scene, folds map[*replay.Machine]int, height int) {
	g.v, g.filter, g.folds = s.View, s.Filter, folds
	for _, g.brief = range [...]bool{false, true} {
		g.rows = g.rows[:0]
		clear(g.seen)
		clear(g.checked)
		if root := g.v.Machine(s.Subject); root.Known() {
			if g.waited = nil; g.brief {
				g.waited = waitedFor(g.v, root.Machine)
			}
			g.add(root, 0, -1)
		}
		if len(g.rows) <= height {
			return
		}
	}
}

// waitedFor returns the message that completes the majority for a write, or is closest to that. It
// returns nil if there is none.
func waitedFor(v replay.View, write *replay.Machine) *replay.Machine {
	for _, p := range v.Phases(write) {
		if catalog.IsMessage(p.Machine.Kind().Model()) {
			return p.Machine
		}
	}
	return nil
}

func (g *grower) add(m replay.MachineView, depth, parent int) {
	at := len(g.rows)
	g.seen[m.Machine] = true
	g.rows = append(g.rows, row{MachineView: m, depth: depth, parent: parent})
	from := len(g.effects)
	for l := range m.EffectsBack {
		if l.Machine != nil && !g.seen[l.Machine] && g.v.Of(l.Machine).Known() {
			g.effects = append(g.effects, l.Machine)
		}
	}
	effects := g.effects[from:]
	slices.Reverse(effects)
	limit, asked := g.folds[m.Machine]
	if !asked {
		limit = g.limit(at)
	}
	if depth >= depthMax {
		limit = 0
	}
	if skip := len(effects) - limit; skip > 0 { // the newest ones matter most
		g.rows[at].hidden, effects = skip, effects[skip:]
	}
	for _, e := range effects {
		switch {
		case g.seen[e] || !g.wanted(e, depth):
		case !asked && !g.matters(e, at):
			g.rows[at].hidden++
		default:
			g.rows[at].shown++
			g.add(g.v.Of(e), depth+1, at)
		}
	}
	g.effects = g.effects[:from]
}

// limit returns how many effects of a row are shown unless the user decides.
func (g *grower) limit(at int) int {
	r := &g.rows[at]
	switch {
	case at == 0:
	case len(g.rows) > rowsMax,
		r.BornEvent() < g.rows[0].BornEvent(), // a removed entry has a story of its own
		g.brief && catalog.IsMessage(r.Kind().Model()) && r.Machine != g.waited && (g.waited != nil || !r.Open()):
		return 0
	}
	return childrenMax
}

// matters reports whether a machine is part of the story of the row that caused it. If the story is
// about one entry, other entries in the same message are not.
func (g *grower) matters(m *replay.Machine, parent int) bool {
	if m.Kind().Model() != catalog.Entry {
		return true
	}
	for at := parent; at >= 0; at = g.rows[at].parent {
		if r := &g.rows[at]; r.Kind().Model() == catalog.Entry {
			return !g.brief && replay.SameEntry(r.Machine, m)
		}
	}
	return true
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
	for l := range w.EffectsBack {
		if yes {
			break
		}
		yes = l.Machine != nil && g.v.Of(l.Machine).Known() && g.wanted(l.Machine, depth+1)
	}
	g.checked[m] = yes
	return yes
}

// reveal unfolds what is above a machine, so that it gets a row. It reports whether there is anything
// to unfold.
func (g *grower) reveal(m *replay.Machine) bool {
	type step struct {
		m    *replay.Machine
		from int // the step that led here
	}
	steps := []step{{m, -1}}
	for i := 0; i < len(steps) && len(steps) < causesMax; i++ {
		if i > 0 && g.find(steps[i].m) >= 0 {
			for ; i > 0; i = steps[i].from {
				g.folds[steps[i].m] = childrenMax
			}
			return true
		}
		w := g.v.Of(steps[i].m)
		if !w.Known() {
			continue
		}
		for _, l := range w.Causes() {
			if l.Machine != nil {
				steps = append(steps, step{l.Machine, i})
			}
		}
	}
	return false
}

// find returns the row of a machine, or -1.
func (g *grower) find(m *replay.Machine) int {
	return slices.IndexFunc(g.rows, func(r row) bool { return r.Machine == m })
}
