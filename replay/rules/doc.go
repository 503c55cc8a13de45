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
package rules
