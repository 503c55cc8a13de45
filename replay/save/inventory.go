package save

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay/notes"
)

// Inventory lists notes and branches for a message. None may disappear before the user has been shown its inventory.
type Inventory struct {
	Run        bool // the events of a file that has no other branch
	Branches   []int
	Notes      notes.List
	Conditions []string // of breakpoints and marks
	Scenario   string   // the name of one that was opened, or empty
	Unreadable bool     // there are some that this release cannot list
}

// Inventory returns all notes and branches. A single branch is just the run, so it does not count. Nor do the slides of a
// scenario, which has its own file.
func (v Investigation) Inventory() Inventory {
	all := Inventory{Notes: v.Notes().Own()}
	if len(v.Branches) > 1 {
		for _, b := range v.Branches {
			all.Branches = append(all.Branches, b.Number)
		}
	}
	return all
}

// Conditions returns those of all breakpoints and marks.
func (v Investigation) Conditions() (all []string) {
	for _, b := range v.Branches {
		for _, breakpoint := range b.Breaks {
			all = append(all, breakpoint.Cond)
		}
		for _, mark := range b.Expects {
			all = append(all, mark.Text)
		}
	}

	slices.Sort(all)
	return slices.Compact(all)
}

// Beyond returns what an output lacks if it only has the recorded branch and some notes.
func (v Investigation) Beyond(included notes.List) Inventory {
	rest := Inventory{Notes: v.Notes().Own().Without(included...)}
	for _, b := range v.Branches {
		if b.Number != v.Recorded {
			rest.Branches = append(rest.Branches, b.Number)
		}
	}
	return rest
}

// Inventory returns the notes and branches in the file.
func (f *File) Inventory() Inventory {
	all := f.Investigation.Inventory()
	all.Unreadable = f.Unreadable != nil
	return all
}

// Empty reports whether there is nothing to name.
func (in Inventory) Empty() bool {
	return !in.Run && len(in.Branches)+len(in.Notes)+len(in.Conditions) == 0 && in.Scenario == "" && !in.Unreadable
}

// Without returns the inventory without the branches, notes and conditions of another one.
func (in Inventory) Without(other Inventory) Inventory {
	in.Branches = without(in.Branches, other.Branches)
	in.Notes = in.Notes.Without(other.Notes...)
	in.Conditions = without(in.Conditions, other.Conditions)
	return in
}

// With returns the union of two inventories.
func (in Inventory) With(other Inventory) Inventory {
	in.Branches = slices.Concat(in.Branches, without(other.Branches, in.Branches))
	in.Notes = in.Notes.With(other.Notes...)
	in.Conditions = slices.Concat(in.Conditions, without(other.Conditions, in.Conditions))
	return in
}

func without[T comparable](all, some []T) []T {
	return slices.DeleteFunc(slices.Clone(all), func(x T) bool { return slices.Contains(some, x) })
}

// String names everything, with the full text of each note: branch 2 and the note "n1 is slow".
func (in Inventory) String() string { return in.text(len(in.Notes), notes.BytesMax) }

// Brief only quotes the start of a few notes. It is for those that the user can still read in a file.
func (in Inventory) Brief() string { return in.text(3, 40) }

func (in Inventory) text(notesMax, widthMax int) string {
	var parts, quoted []string
	if in.Run {
		parts = append(parts, "another run")
	}
	if n := len(in.Branches); n > 0 {
		parts = append(parts, human.Pick(n, "branch ", "branches ")+human.JoinNumbers(in.Branches))
	}
	for _, note := range in.Notes[:min(len(in.Notes), notesMax)] {
		quoted = append(quoted, `"`+human.Clip(human.Clean(note.Text), widthMax)+`"`)
	}
	if more := len(in.Notes) - len(quoted); more > 0 {
		quoted = append(quoted, fmt.Sprintf("%d more", more))
	}
	if n := len(quoted); n > 0 {
		parts = append(parts, human.Pick(n, "the note ", "the notes ")+human.JoinAnd(quoted))
	}
	if n := len(in.Conditions); n > 0 {
		parts = append(parts, human.Pick(n, "a breakpoint or mark", fmt.Sprintf("%d breakpoints or marks", n)))
	}
	if in.Scenario != "" {
		parts = append(parts, "the slides of "+in.Scenario)
	}
	if in.Unreadable {
		parts = append(parts, "notes or branches that cannot be read")
	}
	return human.JoinAnd(parts)
}
