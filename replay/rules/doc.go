// Package rules checks a run's events for broken promises of raft: the five properties of figure
// 3 in the raft paper, and what clients, disks and votes depend on. It also names the
// liveness rules, which package replay checks.
//
// Give a Watcher all events in order. The result only depends on them, so live runs, recordings
// and the cockpit find the same violations. Its memory grows with the logs, by about 100 bytes for
// each index of three nodes, and with the operations in flight. It does not grow with the length of the run.
//
// It never guesses. If events are lost, a log is forged, or the contents of a snapshot are
// unknown, it counts the case as undecided and reports no violation.
package rules
