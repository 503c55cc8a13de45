// Package probe records what a hashicorp/raft node does, from outside. It wraps the interfaces that
// raft uses (LogStore, StableStore, Transport, FSM, SnapshotStore) and listens to raft's observer
// and logger. It does not fork or patch raft.
//
// A [Probe] belongs to one life of one node. It knows the entries in the log, the calls that wait
// for them, and the request that raft's main goroutine is handling. So it can link a write to its
// entry, the entry to the disk write that stores it, and the disk write to the AppendEntries that
// brought it.
//
// Each wrapper has exactly the optional interfaces of what it wraps, because raft behaves differently
// with or without them. The wrappers add no delay and no faults, unless you set a [Device]. Only
// [Probe.Arrivals] and [Probe.Transport] start goroutines. To record your own application, use
// package engine/record.
package probe
