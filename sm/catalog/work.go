package catalog

import (
	"slices"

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

// To add a kind of operation, first read what CONTRIBUTING.md says about released runs. Then:
//
//  1. Describe its states, like Compact in sm/catalog/disk.go, and add it to the list: all in sm/catalog/doc.go.
//     If it waits in a state with a new name, add the name to internal/explain/narrate/waitstate.go.
//  2. If it is a disk operation, add it to diskKinds, and its words to byKind in sm/diskwork/diskwork.go.
//     Fault rules, menus and labels read both tables.
//  3. Report it where raft makes the call, as engine/probe/deleterange.go does. For real servers, also record the call in
//     engine/record, in the format of engine/record/calls.
//  4. Say what it waits for on the simulated disk, in engine/internal/cluster/diskqueue.go.
//  5. If it changes a log, tell the timeline and the invariants: replay/take.go and replay/rules/diskop.go.
//  6. Explain it in internal/explain/narrate, and in internal/explain/latency if a write can wait for it.
//  7. If a tree needs the operation long after it has finished, pin it, as replay/window/pin_removal.go does.
//  8. Add a scenario that reaches every state.
//
// This lists the files that treat one such kind specially:
//
//	git grep -lw catalog.Compact -- '*.go' ':!*_test.go'

// diskKinds lists the kinds of disk operations.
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
