package catalog

import (
	"raftscope/sm"
	"raftscope/sm/diskwork"
)

// DiskWork is the wording for the disk operations of a kind, in sentences and on screens.
type DiskWork struct {
	Kind   *sm.Kind
	Noun   string // "write of" entries 4..6
	Doing  string // "writing" entries 4..6
	Undone string // effect of an operation that has not begun
}

// DiskWorkOf returns the wording for a kind. ok is false if it is no disk operation.
func DiskWorkOf(k *sm.Kind) (w DiskWork, ok bool) {
	if !IsDisk(k) {
		return DiskWork{}, false
	}
	words := diskwork.Of(k)
	return DiskWork{Kind: k, Noun: words.Noun + " of", Doing: words.Doing, Undone: words.Undone}, true
}
