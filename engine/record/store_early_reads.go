package record

import "github.com/hashicorp/raft"

// owedErrors are those of the reads that the recorder makes before raft starts. NewRaft repeats each read, and gets the error
// then. Otherwise the recorder would use up a fault that a store only has once.
type owedErrors struct{ term, lastIndex, lastEntry, snapshots error }

// takeOwedError returns an owed error, and forgets it.
func takeOwedError(owed *error) error {
	err := *owed
	*owed = nil
	return err
}

// earlyReader is the stores for readState. It notes their errors.
type earlyReader struct {
	raft.LogStore
	raft.StableStore
	raft.SnapshotStore
	owed *owedErrors
}

// GetUint64 implements raft.StableStore.
func (r earlyReader) GetUint64(key []byte) (term uint64, _ error) {
	term, r.owed.term = r.StableStore.GetUint64(key)
	return term, r.owed.term
}

// LastIndex implements raft.LogStore.
func (r earlyReader) LastIndex() (last uint64, _ error) {
	last, r.owed.lastIndex = r.LogStore.LastIndex()
	return last, r.owed.lastIndex
}

// GetLog implements raft.LogStore.
func (r earlyReader) GetLog(index uint64, log *raft.Log) error {
	r.owed.lastEntry = r.LogStore.GetLog(index, log)
	return r.owed.lastEntry
}

// List implements raft.SnapshotStore.
func (r earlyReader) List() (all []*raft.SnapshotMeta, _ error) {
	all, r.owed.snapshots = r.SnapshotStore.List()
	return all, r.owed.snapshots
}
