// Package rules checks raft's invariants on the events of a run.
//
// Call [NewWatcher], pass all events in order to [Watcher.Take], and read [Watcher.Violations].
// The other names serve raftscope itself.
//
// The invariants are the five properties of figure 3 in the raft paper, and what clients, disks and votes depend on.
// The package also names the liveness invariants, which package replay checks.
//
// A Watcher's result only depends on the events, so live runs, recordings
// and the cockpit find the same violations. Its memory grows with the logs, by about 100 bytes for
// each index of three nodes, and with the operations in flight. It does not grow with the length of the run.
//
// It never guesses. If events are lost, a log is forged, or the contents of a snapshot are
// unknown, it counts the case as undecided and reports no violation.
//
// # What the rules allow
//
// Rule.Doc and Rule.Beyond have the terms of each rule. These cases look like violations, and are none:
//
//   - Two nodes lead at once, in different terms.
//   - A leader compacts its log, or Raft.Restore discards entries and acknowledged writes on purpose.
//   - Entries that an installed snapshot or a restore has replaced stay on disk, and differ from those of other nodes.
//   - An entry whose write or removal returned an error is on disk, or is missing.
//   - The same members are in another order, as when each server bootstraps with itself first. Addresses are not compared.
//   - A node's configuration is a list of peers, as in versions 0 to 2 of raft's protocol. If a recording lacks an entry's members,
//     its index and type are enough.
//   - A server's address passes to another server. A vote still counts for the server that requested it.
//   - A server that may be wiped forgets its votes (downtime.go).
//
// The rules assume that requests come from raft. A test that forges a request can make a node truncate a committed entry,
// which violates the rule catalogue.
package rules
