package debugger

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/save"
)

// Branch returns the branch with a number.
func (d *Debugger) Branch(number int) (*Branch, error) {
	var numbers []int
	for _, b := range d.Branches {
		if b.Number == number {
			return b, nil
		}
		numbers = append(numbers, b.Number)
	}
	return nil, fmt.Errorf("there is no branch %d, only %s", number, human.JoinNumbers(numbers))
}

// Those returns the branches for which want is true.
func (d *Debugger) Those(want func(*Branch) bool) []*Branch {
	return slices.DeleteFunc(slices.Clone(d.Branches), func(b *Branch) bool { return !want(b) })
}

// Children returns the branches that began in one. Those of nil have no parent.
func (d *Debugger) Children(of *Branch) []*Branch {
	return d.Those(func(b *Branch) bool { return b.Parent == of })
}

// add adds a branch, and returns it.
func (d *Debugger) add(b *Branch) *Branch {
	d.Branches = append(d.Branches, b)
	slices.SortStableFunc(d.Branches, func(a, b *Branch) int { return a.Number - b.Number })
	return b
}

// remove removes a branch that is not the current one, and stops its cluster. Its children become those of its parent.
func (d *Debugger) remove(b *Branch) {
	if !slices.Contains(d.Branches, b) { // an empty one is gone once the user has left it
		return
	}
	for _, child := range d.Children(b) {
		child.Parent, child.undone = b.Parent, child.undone && b.empty() // only then does the new parent have the undone action
		child.shared, child.Began = min(child.shared, b.shared), min(child.Began, b.Began)
	}
	d.Branches = d.Those(func(other *Branch) bool { return other != b })
	if b.process != nil {
		d.pool.Drop(b.process)
	}
}

// nextNumber returns the number of the next branch. If the user leaves an empty one for it, it takes that place.
func (d *Debugger) nextNumber() int {
	if d.Current.empty() {
		return d.Current.Number
	}
	return d.Branches[len(d.Branches)-1].Number + 1
}

// Switch makes a branch the current one, as the user left it. An empty branch ends when the user leaves it.
func (d *Debugger) Switch(to *Branch) {
	if d.Current == to {
		return
	}
	if d.Current.empty() || d.Current.onTrial {
		d.takeBack(d.Current)
	}
	d.Current, d.Window = to, Window{branch: to}
	d.Window.Look()
}

// takeBack removes a branch in which nothing has happened. The user has not asked for that, so its parent gets its notes and marks.
func (d *Debugger) takeBack(b *Branch) {
	parent := b.Parent
	parent.Notes = parent.Notes.With(b.Notes...)
	parent.marks = append(parent.marks, b.marks[len(b.marks)-b.NewMarks:]...)
	parent.NewMarks += b.NewMarks
	d.remove(b)
}

// Drop removes a branch. It returns what is gone, which the client must show.
func (d *Debugger) Drop(b *Branch) (save.Inventory, error) {
	if len(d.Branches) == 1 {
		return save.Inventory{}, errors.New("this is the only branch, so it cannot be dropped")
	}
	if b == d.Current {
		d.Switch(d.relative())
	}
	d.remove(b)
	return save.Inventory{Branches: []int{b.Number}, Notes: b.Notes.Without(d.Notes()...)}, nil
}

// relative returns the parent of the current branch, or else the newest other one.
func (d *Debugger) relative() *Branch {
	others := d.Those(func(b *Branch) bool { return b != d.Current })
	return cmp.Or(d.Current.Parent, others[len(others)-1])
}
