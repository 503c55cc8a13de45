package debugger

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay/notes"
	"raftscope/replay/save"
)

// Branch returns the branch with a number.
func (d *Debugger) Branch(number int) (*Branch, error) {
	var numbers []int
	for _, b := range d.branches {
		if b.number == number {
			return b, nil
		}
		numbers = append(numbers, b.number)
	}
	if i := d.missingIndex(number); i >= 0 {
		return nil, fmt.Errorf("branch %d is missing: %w", number, plainError(d.missing[i].why))
	}
	return nil, fmt.Errorf("there is no branch %d, only %s", number, human.JoinNumbers(numbers))
}

// BranchesWhere returns the branches for which want is true.
func (d *Debugger) BranchesWhere(want func(*Branch) bool) []*Branch {
	return slices.DeleteFunc(slices.Clone(d.branches), func(b *Branch) bool { return !want(b) })
}

// Children returns the branches that began in one. Those of nil have no parent.
func (d *Debugger) Children(of *Branch) []*Branch {
	return d.BranchesWhere(func(b *Branch) bool { return b.parent == of })
}

// add adds a branch, and returns it.
func (d *Debugger) add(b *Branch) *Branch {
	d.branches = append(d.branches, b)
	slices.SortStableFunc(d.branches, func(a, b *Branch) int { return a.number - b.number })
	return b
}

// remove removes a branch that is not the current one, and stops its cluster. Its children become those of its parent.
func (d *Debugger) remove(b *Branch) {
	if !slices.Contains(d.branches, b) { // an empty one is gone once the user has left it
		return
	}
	for _, child := range d.Children(b) {
		child.parent, child.undone = b.parent, child.undone && b.empty() // only then does the new parent have the undone action
		if b.shared < child.shared || child.shared == 0 {
			child.beganWith = ""
		}
		child.shared, child.began = min(child.shared, b.shared), min(child.began, b.began)
	}
	d.branches = d.BranchesWhere(func(other *Branch) bool { return other != b })
	d.recent = slices.DeleteFunc(d.recent, func(other *Branch) bool { return other == b })
	d.unlinkMissing(b.number)
	if b.process != nil {
		d.pool.Drop(b.process)
	}
}

// nextNumber returns the number of the next branch. If the user leaves an empty one for it, it takes that place.
func (d *Debugger) nextNumber() int {
	if d.current.empty() {
		return d.current.number
	}

	last := d.branches[len(d.branches)-1].number
	for _, m := range d.missing {
		last = max(last, m.Number)
	}
	return last + 1
}

// Switch makes a branch the current one, as the user left it. It must be read. An empty branch ends when the user leaves it.
func (d *Debugger) Switch(to *Branch) {
	if d.current == to {
		return
	}
	if d.current.empty() || d.current.onTrial {
		d.takeBack(d.current)
	}
	d.noteShown(to)
	d.current, d.window = to, newWindow(to)
	d.window.Look()
}

// takeBack removes a branch in which nothing has happened. The user has not asked for that, so its parent gets its notes and marks.
func (d *Debugger) takeBack(b *Branch) {
	parent := b.parent
	parent.notes = parent.notes.With(b.notes...)
	parent.marks = append(parent.marks, b.marks[len(b.marks)-b.newMarks:]...)
	parent.newMarks += b.newMarks
	d.remove(b)
}

// Drop removes a branch. It returns what is gone, which the client must show.
func (d *Debugger) Drop(b *Branch) (save.Inventory, error) {
	if len(d.branches) == 1 {
		return save.Inventory{}, errors.New("this is the only branch, so it cannot be dropped")
	}
	next := d.AfterDrop(b)
	if next.Unread() {
		return save.Inventory{}, ErrUnread
	}

	d.Switch(next)
	d.remove(b)
	return save.Inventory{Branches: []int{b.number}, Notes: b.notes.Without(d.Notes()...)}, nil
}

// AfterDrop returns the branch that is the current one once another one is dropped, or nil if none would be left.
func (d *Debugger) AfterDrop(b *Branch) *Branch {
	if b == d.current {
		return d.NearestRelative()
	}
	return d.current
}

// NearestRelative returns the parent of the current branch, or else the newest other one, or nil.
func (d *Debugger) NearestRelative() *Branch {
	others := d.BranchesWhere(func(b *Branch) bool { return b != d.current })
	if len(others) == 0 {
		return nil
	}
	return cmp.Or(d.current.parent, others[len(others)-1])
}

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
