package save

import (
	"slices"

	"raftscope/internal/grammar/notes"
)

// Overlap says how the investigation in a file relates to ours, which is about to replace it.
type Overlap struct {
	Same    map[int]int  // for a branch of the file, the number of ours that is the same run or continues it
	Dropped map[int]bool // the branches of the file that the user has dropped
	Deleted notes.List   // the notes that the user has deleted or edited
}

// Combine returns our investigation with the notes and branches that only a file has, and lists those. If branches come from the
// file, so do the numbers, because a parent needs a lower number than its children. The result may exceed the limits: see Fits.
func Combine(ours, file Investigation, overlap Overlap) (all Investigation, added Inventory) {
	added.Notes = file.Notes().Without(ours.Notes()...).Without(overlap.Deleted...)
	ours.Branches = slices.Clone(ours.Branches)
	all.View = ours.View
	renumbered := map[int]int{} // from our numbers to those in all
	for _, b := range file.Branches {
		b.Notes = b.Notes.Without(overlap.Deleted...)
		hasAddedNotes := len(b.Notes.Without(added.Notes...)) < len(b.Notes)
		obsolete := overlap.Dropped[b.Number] || b.Empty()
		switch i := ours.index(overlap.Same[b.Number]); {
		case i >= 0:
			ours.Branches[i].Notes = ours.Branches[i].Notes.With(b.Notes...)
			renumbered[ours.Branches[i].Number] = b.Number
			b = ours.Branches[i].inPlaceOf(b)
		case obsolete && !hasAddedNotes:
			continue
		default:
			added.Branches = append(added.Branches, b.Number)
		}
		for b.Parent != 0 && all.index(b.Parent) < 0 {
			b = b.withoutParent(file.branch(b.Parent))
		}
		all.Branches = append(all.Branches, b)
	}
	if len(added.Branches) == 0 {
		return ours, added
	}
	for _, b := range ours.Branches {
		if renumbered[b.Number] == 0 {
			renumbered[b.Number] = max(b.Number, all.Branches[len(all.Branches)-1].Number+1)
			b.Number, b.Parent = renumbered[b.Number], renumbered[b.Parent]
			all.Branches = append(all.Branches, b)
		}
	}
	all.Recorded, all.Current = renumbered[ours.Recorded], renumbered[ours.Current]
	return all, added
}

// Fits reports whether a file can store the investigation, and a cockpit can open it.
func (v Investigation) Fits() bool {
	journalBytes := 0
	for _, b := range v.Branches {
		journalBytes += len(b.Journal)
	}
	if len(v.Branches) > BranchesMax || journalBytes > journalBytesMax {
		return false
	}
	_, err := v.Frame()
	return err == nil && v.Notes().Check() == nil
}

// Empty reports whether the branch is only a moment of its parent, as after an undo.
func (b Branch) Empty() bool { return b.Parent != 0 && b.End.Seq == b.Fork.Seq }

// inPlaceOf returns the branch with the number and the origin of another one.
func (b Branch) inPlaceOf(other Branch) Branch {
	b.Number, b.Parent, b.Fork, b.Undone = other.Number, other.Parent, other.Fork, other.Undone
	return b
}

// withoutParent returns the branch as a child of its grandparent.
func (b Branch) withoutParent(parent Branch) Branch {
	b.Parent, b.Undone = parent.Parent, false
	if parent.Fork.Compare(b.Fork) < 0 {
		b.Fork = parent.Fork
	}
	return b
}
