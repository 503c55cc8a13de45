package catalog

import (
	"slices"

	"raftscope/internal/base/diskwork"
	"raftscope/sm"
)

// DiskWork is the wording for the disk operations of a kind, in sentences and on screens.
type DiskWork struct {
	Kind   *sm.Kind
	Noun   string // "write of" entries 4..6
	Doing  string // "writing" entries 4..6
	Undone string // effect of an operation that has not begun
}

// diskKinds lists the kinds of disk operations. CONTRIBUTING.md has the steps to add one.
var diskKinds = []*sm.Kind{Append, Truncate, Compact, Meta, Snapshot, Restore}

// DiskKinds returns the kinds of disk operations. Disk faults apply to these. The caller must not
// change them.
func DiskKinds() []*sm.Kind { return diskKinds }

// DiskWorkOf returns the wording for a kind. ok is false if it is no disk operation.
func DiskWorkOf(k *sm.Kind) (w DiskWork, ok bool) {
	if !IsDisk(k) {
		return DiskWork{}, false
	}
	words := diskwork.Of(k)
	return DiskWork{Kind: k, Noun: words.Noun + " of", Doing: words.Doing, Undone: words.Undone}, true
}

// IsDisk reports whether a kind stands for disk operations.
func IsDisk(k *sm.Kind) bool { return slices.Contains(diskKinds, k) }
