package draw

import (
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Limits of a tree. A recording can contain anything, such as a machine with a million effects.
const (
	treeRowsMax = 120
	foldFrom    = 16 // with more rows, entries that came with one message share a row
)

// row is a step in a tree: a machine, or several that are alike.
type row struct {
	replay.MachineView                      // the first one
	more               []replay.MachineView // the others
	depth              int
	parent             int             // its row; -1 for the root
	about              *replay.Machine // the nearest entry from here up, or nil
}

// last returns the last machine in the row.
func (r *row) last() replay.MachineView {
	if len(r.more) == 0 {
		return r.MachineView
	}
	return r.more[len(r.more)-1]
}

// steps collects the rows of a tree, and remembers what it leaves out.
type steps struct {
	rows []row
	seen map[*replay.Machine]bool
	v    replay.View
	end  sm.Time // of the root

	opt    Options
	fold   bool // entries share a row
	deeper bool // left out: what is below the last level
	later  bool // left out: what began after the root's end
	others bool // left out: other entries in the messages of the one that the tree is about
	full   bool // left out: what has no room
}

// stepsOf returns the rows for a machine and what it caused until it ended.
func stepsOf(v replay.View, root replay.MachineView, opt Options) *steps {
	_, took := v.Motion(root)
	collect := func(fold bool) *steps {
		s := &steps{v: v, seen: make(map[*replay.Machine]bool), end: root.Born() + took, opt: opt, fold: fold}
		s.add(root, 0, -1)
		return s
	}
	s := collect(false)
	if !opt.Unfold && len(s.rows) > foldFrom {
		s = collect(true)
	}
	return s
}

func (s *steps) add(m replay.MachineView, depth, parent int) {
	at := len(s.rows)
	s.seen[m.Machine] = true
	r := row{MachineView: m, depth: depth, parent: parent}
	switch {
	case m.Kind().Model() == catalog.Entry:
		r.about = m.Machine
	case parent >= 0:
		r.about = s.rows[parent].about
	}
	s.rows = append(s.rows, r)
	if m.Born() < s.rows[0].Born() {
		return // a removed entry has a story of its own
	}
	if depth == s.opt.Depth && depth > 0 {
		s.deeper = s.deeper || causes(m)
		return
	}
	for _, link := range m.Effects() {
		e := s.v.Of(link.Machine)
		switch {
		case !e.Known() || s.seen[e.Machine]:
		case e.Born() > s.end:
			s.later = true
		case !s.opt.Unfold && r.about != nil && e.Kind().Model() == catalog.Entry && !replay.SameEntry(r.about, e.Machine):
			s.others = true
		case s.joins(e, at):
		case len(s.rows) == treeRowsMax:
			s.full = true
			return
		default:
			s.add(e, depth+1, at)
		}
	}
}

// joins adds a machine to the row of one that is alike. It reports false if there is none.
func (s *steps) joins(m replay.MachineView, parent int) bool {
	if s.opt.Unfold || causes(m) {
		return false
	}
	for i := len(s.rows) - 1; i > parent; i-- {
		if r := &s.rows[i]; r.parent == parent && s.alike(r.last(), m) {
			s.seen[m.Machine] = true
			r.more = append(r.more, m)
			return true
		}
	}
	return false
}

// alike reports whether two machines can share a row: the disk writes of one vote, entries next to each
// other with the same fate, or attempts to send the same message that failed for the same reason.
func (s *steps) alike(a, b replay.MachineView) bool {
	if a.Kind() != b.Kind() || a.State() != b.State() || causes(a) {
		return false
	}
	switch kind := a.Kind().Model(); {
	case kind == catalog.Meta:
		return true
	case kind == catalog.Entry:
		term, index, _ := a.Position()
		nextTerm, next, _ := b.Position()
		return s.fold && term == nextTerm && index+1 == next
	case catalog.IsMessage(kind):
		return a.Failed() && a.Reason() == b.Reason() && narrate.LabelOf(s.v, a.Machine) == narrate.LabelOf(s.v, b.Machine)
	}
	return false
}

// causes reports whether a machine has caused anything.
func causes(m replay.MachineView) bool {
	for range m.EffectsBack {
		return true
	}
	return false
}
