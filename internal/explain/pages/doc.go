// Package pages shows what a disk operation does to raft.db: the pages that bbolt writes, its syncs, and what a power cut would leave.
//
// No event has pages. But only the lengths of keys and values decide them, and the events have all lengths. So a [Repeater] makes
// a node's store calls again, with zeros as data, on unmodified raft-boltdb in a scratch file, and watches what bbolt writes:
//
//	events of n1 ──> ledger ──────────────> scratch ──────────> Transaction ──> Section
//	                 open                   raft-boltdb         page 4: root    "For these 11 B, bbolt writes
//	                 Set(CurrentTerm)       on a file           page 5: free     12 KiB and syncs twice."
//	                 StoreLogs(2/3, 11 B)   without a name      page 0: meta
//
// This works for any recording, also without its payload, and costs nothing until somebody asks. Watching the node's own file
// would be wrong: to save time, a busy simulation merges appends below its simulated disk.
//
// Where the events do not say all that has happened to the file, the answer is an [Obstacle].
package pages
