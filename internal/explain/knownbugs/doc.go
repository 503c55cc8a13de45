// Package knownbugs says which known bugs of hashicorp/raft explain what went wrong in a run.
//
// A finding is a bug that somebody has understood. It has a scenario in testdata/scenarios/findings,
// and leaves traces in the events. Diagnose looks for these traces. What they do not explain is new.
package knownbugs
