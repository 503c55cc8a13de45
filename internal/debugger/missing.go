package debugger

import (
	"slices"

	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// missingBranch is a branch of the opened file that has no events here. Nobody can go to it, but its notes are listed, and it goes into
// the next file as it was.
type missingBranch struct {
	save.Branch
	why error
}

func (d *Debugger) missingIndex(number int) int {
	return slices.IndexFunc(d.missing, func(m missingBranch) bool { return m.Number == number })
}

// MissingBranchOf returns the number of a missing branch with a note that no other branch has, or 0.
func (d *Debugger) MissingBranchOf(note notes.Note) int {
	if slices.Contains(d.BranchOf(note).notes, note) {
		return 0
	}

	for _, m := range d.missing {
		if slices.Contains(m.Notes, note) {
			return m.Number
		}
	}
	return 0
}

// DropMissing is Drop for a missing branch. ok is false if there is none with the number.
func (d *Debugger) DropMissing(number int) (gone save.Inventory, ok bool) {
	i := d.missingIndex(number)
	if i < 0 {
		return gone, false
	}

	noted := d.missing[i].Notes
	d.missing = slices.Delete(d.missing, i, i+1)
	d.unlinkMissing(number)
	return save.Inventory{Branches: []int{number}, Notes: noted.Without(d.Notes()...)}, true
}

// unlinkMissing ends the links between a branch that is gone and the missing ones, because its number may be given to another branch.
func (d *Debugger) unlinkMissing(parent int) {
	for i, m := range d.missing {
		if m.Parent == parent {
			d.missing[i].Parent = 0
		}
	}
	for _, b := range d.branches {
		if b.stored.Parent == parent {
			b.stored.Parent = 0
		}
	}
}
