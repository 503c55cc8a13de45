package diff

import (
	"raftscope/internal/base/human"
	"raftscope/replay"
)

// Run is one of the two runs.
type Run struct {
	Name string // like "branch 2" or "a.rsc"
	View replay.View
}

// nameMax is how many characters of a run's name are shown.
const nameMax = 60

// ready returns the runs with names that are safe to print. A zero view becomes an empty run.
func ready(a, b Run) [2]Run {
	runs := [2]Run{a, b}
	for s, r := range runs {
		runs[s].Name = human.Clip(human.Clean(r.Name), nameMax)
		if r.View.Timeline() == nil {
			runs[s].View = replay.NewTimeline().View()
		}
	}
	return runs
}

// Diff is the comparison of two runs. It never changes, even if their timelines grow.
type Diff struct {
	runs    [2]Run
	parting parting // at the first command or event that differs
	effect  parting // at the first event that differs and is no command
	items   [2]items
	calls   []pair
	entries []pair
	leaders []pair
}

// Of compares two runs. The time that it takes grows in proportion to their length.
func Of(a, b Run) *Diff {
	d := &Diff{runs: ready(a, b)}
	d.parting = part(d.runs, [2]int{}, isPassive)
	d.effect = part(d.runs, d.parting.next, isRemark)
	x, y := itemsOf(d.runs[0].View), itemsOf(d.runs[1].View)
	d.items = [2]items{x, y}
	kept := min(x.kept, y.kept)
	d.calls = pairs(x.calls, y.calls, kept)
	if d.haveRoles() {
		d.entries, d.leaders = pairs(x.entries, y.entries, kept), pairs(x.leaders, y.leaders, whole)
	}
	return d
}

// Same reports whether both runs have the same events. Notes do not count, nor do the commands that
// only let time pass: three times step is the same as one advance.
func (d *Diff) Same() bool { return d.parting.same() }

// haveRoles reports whether both runs say who led and what the logs held.
func (d *Diff) haveRoles() bool {
	return d.runs[0].View.Timeline().HasRoles() && d.runs[1].View.Timeline().HasRoles()
}
