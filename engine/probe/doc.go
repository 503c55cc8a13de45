// Package probe reports what a hashicorp/raft node does as events, without forking or patching raft.
//
// To record your application, use [raftscope/engine/record] instead. To get the events in your own process, call [New],
// and give raft the probe's wrappers, as the example does. Then call [Probe.Attach], and announce each write with [Probe.Apply].
// The other names serve raftscope itself.
//
// The probe wraps raft's LogStore, StableStore, Transport, FSM and SnapshotStore, and listens to its observer and logger.
//
// A [Probe] belongs to one life of one node. It knows the entries in the log, the calls that wait
// for them, and the request that raft's main goroutine is handling. So it can link a write to its
// entry, the entry to the disk write that stores it, and the disk write to the AppendEntries that
// brought it.
//
// Each wrapper has exactly the optional interfaces of what it wraps, because raft behaves differently
// with or without them. The wrappers add no delay and no faults, unless you set a [Device]. Only
// [Probe.Arrivals] and [Probe.Transport] start goroutines.
//
// # What is derived
//
// Some facts are private to raft. The probe, or a reader of its events, derives them by raft's own rules:
//
//   - The latest and the committed configuration: from stored and truncated entries, snapshots and the commit index.
//   - The commit index: the probe asks raft, but records it as moves of entries. Readers take the highest one, and derive a fall.
//   - A leader's next and match index for each peer: from requests and answers. Votes and majorities are counted from those too.
//   - The term, the last entry and the snapshot in raft's memory: from the writes to its stores. The probe asks for the last index.
//   - The state of a replication, its failures and the end of its backoff: from answers and log lines.
//   - The reason for a rejection that raft does not log, whether an election has a pre-vote, and whether a snapshot is due.
//
// In virtual time, raftscope's cluster compares the configurations and the three indexes with raft's variables after each instant.
// A difference is a violation, and the events have raft's own value from then on. Tests also compare the term, the last entry,
// the snapshot and the state of a replication. Raft has no variable for a reason.
//
// Two derivations are known to be inexact. Raft's line about the end of a pipeline names no term, so it counts for the newest
// replication to that peer. And raft can keep the term of its last entry after a snapshot or a failed write has replaced that entry.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - probe: the probe and its options
//   - node: a node's roles, elections and end
//   - apply: calls of ApplyLog and Barrier
//   - admin: membership changes, leadership transfers and a user's restores
//   - entry: the entries in the node's log
//   - config: the latest and the committed configuration
//   - logstore: appends, truncations, compactions and their barriers
//   - stablestore: writes of the term and the vote
//   - fsm: applying entries to the state machine
//   - snapshot: taking, sending and restoring snapshots
//   - device: the disk on which store operations run
//   - rpc: requests as their senders and receivers see them
//   - replication: a leader's replication to each peer, with its next and match index
//   - logger: raft's log lines
//   - variables: comparing derived facts with raft's own variables
//   - recorded: a probe that gets raft's calls from a recording
//   - runtime: the clock and the number of the current goroutine
package probe
