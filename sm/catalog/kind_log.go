package catalog

import "raftscope/sm"

// The states of Entry.
const (
	EntryCreated sm.State = iota
	EntryStored
	EntryCommitted
	EntryApplying
	EntryApplied
	EntryTruncated
	EntryCompacted
	EntryReplaced
	EntryOverwritten
	EntryFailed
)

// Entry is one log entry on one node.
var Entry = sm.MustBuild(sm.KindSpec{
	Name: "entry",
	Doc: "One log entry on one node. Each node has its own machine for the same term and index. After a truncation or a restart, the entry gets a new one. " +
		"Requests become entries, messages carry them, the disk stores them, and truncations remove them.",
	States: []sm.StateSpec{
		EntryCreated: {
			Name: "created", Flags: sm.Initial, Next: []string{"stored", "FAILED"},
			Doc: "The entry is in memory and on its way to this node's disk (StoreLogs, called by dispatchLogs on the leader and by appendEntries elsewhere). A crash can lose it on this node.",
		},
		EntryStored: {
			Name: "stored", Flags: sm.Initial, Next: []string{"committed", "TRUNCATED", "COMPACTED", "REPLACED", "OVERWRITTEN"},
			UnreachedNext: map[string]string{"COMPACTED": "raft only takes snapshots of entries that it has applied since its start, and these are known to be committed"},
			Doc:           "The entry is on this node's disk. It counts toward a majority. It is safe from truncation once no node without it can win an election. The attribute loaded says that it was already there when the node started.",
		},
		EntryCommitted: {
			Name: "committed", Flags: sm.Final, Next: []string{"applying", "COMPACTED", "REPLACED"},
			Doc: "This node knows that the entry is committed, so it is safe forever (its commit index has reached the entry). No-op and barrier entries stay in this state, because they change no data (prepareLog drops no-ops, runFSM skips barriers).",
		},
		EntryApplying: {
			Name: "applying", Next: []string{"APPLIED"},
			Doc: "This node is applying the entry to its FSM (runFSM calls FSM.Apply, or StoreConfiguration for a configuration). How long it takes is simulated. It happens again if a late snapshot has reset the data. The attribute again says that data on disk has the change already.",
		},
		EntryApplied: {
			Name: "APPLIED", Flags: sm.Final, Next: []string{"applying", "COMPACTED", "REPLACED"},
			Doc: "The entry's change is in this node's data. Every node applies the same entries in the same order, so they all have the same hash after the same entry.",
		},
		EntryTruncated: {
			Name: "TRUNCATED", Flags: sm.Final,
			Doc: "The node deleted the entry, because a newer leader's log has another one in its place (DeleteRange in appendEntries). It was not committed, as far as this node knew.",
		},
		EntryCompacted: {
			Name: "COMPACTED", Flags: sm.Final,
			Doc: "A snapshot of this node covers the entry, so it was removed from the front of the log (compactLogs).",
		},
		EntryReplaced: {
			Name: "REPLACED", Flags: sm.Final, Next: []string{"TRUNCATED", "COMPACTED", "OVERWRITTEN"},
			UnreachedNext: map[string]string{"OVERWRITTEN": "the store would have to keep an entry that it reported as deleted, and the leader would have to send that entry again"},
			Doc:           "The leader sent a snapshot that covers the entry, and this node now uses the snapshot (installSnapshot). Raft may keep the entry on disk as one of TrailingLogs, even if the leader had another one there. The attribute kept of the install lists such entries.",
		},
		EntryOverwritten: {
			Name: "OVERWRITTEN", Flags: sm.Final,
			Doc: "Another entry was stored at the same index without a DeleteRange. Raft always deletes first, so the store had kept an entry although it reported an error for it.",
		},
		EntryFailed: {
			Name: "FAILED", Flags: sm.Final | sm.Failure,
			Doc: "The write to this node's disk failed, so the entry is not there (StoreLogs returned an error). A leader then steps down (dispatchLogs), and a follower rejects the request.",
		},
	},
})
