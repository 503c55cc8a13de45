package kept

import (
	"slices"

	"raftscope/internal/base/fsutil"
)

// An outline is a text with the notes and commands of a run. A slot only has one while its copy lacks some work. It is small, and
// may be all that remains of that work, so only the user deletes it afterwards.

// WriteOutline gives the slot an outline, or replaces that.
func (s *Slot) WriteOutline(text []byte) error {
	return fsutil.WriteBytes(stem(s.Path)+outlineEnd, true, text)
}

// RemoveOutline removes the slot's outline, if it has one.
func (s *Slot) RemoveOutline() { fsutil.Remove(stem(s.Path) + outlineEnd) }

// OutlineOf returns the path of the outline that belongs to a copy, or "" if there is none.
func OutlineOf(path string) string {
	if outline := stem(path) + outlineEnd; exists(outline) {
		return outline
	}
	return ""
}

// Outlines returns the paths of the outlines that cockpits have left, the newest first.
func (k Dir) Outlines() []string {
	all := slices.DeleteFunc(k.files(outlineEnd), isOpen)
	slices.Reverse(all) // their names begin with the time
	return all
}
