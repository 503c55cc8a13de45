package catalog

import (
	"slices"

	"raftscope/sm"
)

// DiskWork is the wording for the disk operations of a kind, in sentences and on screens.
type DiskWork struct {
	Kind   *sm.Kind
	Noun   string // "write of" entries 4..6
	Doing  string // "writing" entries 4..6
	Undone string // effect of an operation that has not begun
}

const nothingWritten = "nothing of it is on the disk"

// diskWork lists the kinds of disk operations. To add one:
//
//  1. Describe its states in sm/catalog/disk.go.
//  2. Add it here. Then faults, conditions, completion and the screen know it.
//  3. Add it to the list of kinds: all in sm/catalog/doc.go.
//  4. Report it where raft makes the call, as logStore.StoreLogs in engine/probe/logstore.go does.
//  5. Add a scenario that reaches every state, and optionally sentences in internal/explain/narrate.
var diskWork = [...]DiskWork{
	{Append, "write of", "writing", nothingWritten},
	{Truncate, "truncation of", "truncating", "nothing is removed"},
	{Compact, "removal of", "removing", "nothing is removed"},
	{Meta, "write of", "writing", nothingWritten},
	{Snapshot, "write of", "writing", nothingWritten},
	{Restore, "restore of", "restoring", "the state machine is unchanged"},
}

// DiskKinds returns the kinds of disk operations. Disk faults apply to these. The caller must not
// change them.
func DiskKinds() []*sm.Kind { return diskKinds }

var diskKinds = func() (all []*sm.Kind) {
	for _, w := range diskWork {
		all = append(all, w.Kind)
	}
	return slices.Clip(all)
}()

// DiskWorkOf returns the wording for a kind. ok is false if it is no disk operation.
func DiskWorkOf(k *sm.Kind) (w DiskWork, ok bool) {
	for _, w := range diskWork {
		if w.Kind == k {
			return w, true
		}
	}
	return DiskWork{}, false
}

// IsDisk reports whether a kind stands for disk operations.
func IsDisk(k *sm.Kind) bool {
	_, ok := DiskWorkOf(k)
	return ok
}
