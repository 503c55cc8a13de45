package draw

import (
	"cmp"

	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Limits of a tree. A recording can contain anything, such as a machine with a million effects.
const (
	treeRowsMax = 120
	foldFrom    = 16 // with more rows, entries that came with one message share a row
)

// treeRow is a step in a tree: a machine, or several that are alike.
type treeRow struct {
	replay.TreeRow                      // the first one
	more           []replay.MachineView // the others
	wait           *latency.WaitRow     // if set, the row is a wait of the root, and TreeRow has the root
}

// Node returns the node that the row is about.
func (r *treeRow) Node() string {
	if r.wait != nil {
		return cmp.Or(r.wait.Where(), r.TreeRow.Node())
	}
	return r.TreeRow.Node()
}

// last returns the last machine in the row.
func (r *treeRow) last() replay.MachineView {
	if len(r.more) == 0 {
		return r.MachineView
	}
	return r.more[len(r.more)-1]
}

// treeRows collects the rows of a tree, and remembers what it leaves out.
type treeRows struct {
	rows []treeRow
	path []latency.PathStretch // of the root
	walk replay.TreeWalk
	more map[int][]replay.MachineView // of each row, during the walk
	v    replay.View

	opt    Options
	fold   bool // entries share a row
	deeper bool // left out: what is below the last level
	full   bool // left out: what has no room
}

// treeRowsOf returns the rows for a machine and what it caused.
func treeRowsOf(v replay.View, root replay.MachineView, opt Options) *treeRows {
	collect := func(fold bool) *treeRows {
		s := &treeRows{v: v, more: make(map[int][]replay.MachineView), opt: opt, fold: fold}
		s.walk.Place = s.place
		s.walk.All = func(at int) bool { return opt.Unfold && !s.walk.Rows[at].Older } // the past is before the axis
		s.walk.Walk(root)
		for at, r := range s.walk.Rows {
			s.rows = append(s.rows, treeRow{TreeRow: r, more: s.more[at]})
		}
		return s
	}
	s := collect(false)
	if !opt.Unfold && len(s.rows) > foldFrom {
		s = collect(true)
	}
	s.addWaits()
	return s
}

// machines returns the last machine of each row.
func (s *treeRows) machines() (all []replay.MachineView) {
	for i := range s.rows {
		all = append(all, s.rows[i].last())
	}
	return all
}

// place decides on an effect of a row.
func (s *treeRows) place(at int, m replay.MachineView, _ int) replay.Placement {
	isRemoval := s.walk.Rows[at].RemovedBy().Machine == m.Machine // it has a row however many attempts precede it
	switch depth := s.walk.Rows[at].Depth; {
	case s.full && !isRemoval:
	case depth == s.opt.Depth && depth > 0:
		s.deeper = true
	case s.joins(m, at):
		return replay.PlaceSkip
	case len(s.walk.Rows) >= treeRowsMax && !isRemoval:
		s.full = true
	default:
		return replay.PlaceRow
	}
	return replay.PlaceOmit
}

// joins adds a machine to the row of one that is alike. It reports false if there is none.
func (s *treeRows) joins(m replay.MachineView, parent int) bool {
	if s.opt.Unfold || s.walk.HasEffects(m) {
		return false
	}
	for i := len(s.walk.Rows) - 1; i > parent; i-- {
		if r := (treeRow{TreeRow: s.walk.Rows[i], more: s.more[i]}); r.Parent == parent && s.alike(r.last(), m) {
			s.more[i] = append(r.more, m)
			return true
		}
	}
	return false
}

// alike reports whether two machines can share a row: the disk writes of one vote, entries next to each
// other with the same fate, or attempts to send the same message that failed for the same reason.
func (s *treeRows) alike(a, b replay.MachineView) bool {
	if a.Kind() != b.Kind() || a.State() != b.State() || s.walk.HasEffects(a) {
		return false
	}
	switch kind := a.Kind().Ordinary(); {
	case kind == catalog.Meta:
		return true
	case kind == catalog.Entry:
		term, index, _ := a.Position()
		nextTerm, next, _ := b.Position()
		return s.fold && term == nextTerm && index+1 == next && s.v.CachedCopy(a.Machine) == s.v.CachedCopy(b.Machine)
	case catalog.IsMessage(kind):
		return a.Failed() && a.Reason() == b.Reason() && narrate.LabelOf(s.v, a.Machine) == narrate.LabelOf(s.v, b.Machine)
	}
	return false
}
