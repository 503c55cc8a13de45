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
//   - A server that may be wiped forgets its votes (source_servers.go).
//
// The rules assume that requests come from raft. A test that forges a request can make a node truncate a committed entry,
// which violates the rule catalogue.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - rule: the list of invariants, and how to add one
//   - watcher: how events reach the checks, and how their state is saved
//   - violation: how a broken invariant is worded and reported
//   - node: what is known about a node, and what it must still have after a restart
//   - election: the checks of leaders and votes
//   - log: the checks of entries, log matching, commits and disk operations
//   - configuration: the checks of the members that a node uses
//   - client: the checks of acknowledged and refused writes
//   - fsm: the checks of applies and of a user's app, and why a node's data diverges
//   - powercut: what power cuts and wipes lose, and which violations they explain
//   - override: how forged logs, recoveries and changed variables explain a violation
//   - source: what can be checked on real servers, and in traces of dqlite
//   - memory: how old indexes are packed and forgotten
package rules
