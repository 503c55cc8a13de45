// Package sm tracks operations as small state machines, and turns everything that happens to them into events.
//
// To read a run, you only need [Event]. To track operations yourself, call [NewTracker], start each one with [Buffer.Born],
// and change its state with [Machine.Move]. The other names serve raftscope itself.
//
// A Kind lists states and the moves between them. A Machine is one operation of a kind, on one node. Each node records into
// its own Buffer, so nodes share no counter. [Tracker.Flush] merges the buffers into one canonical order, numbers the events
// and passes them to the sink.
//
// A nil tracker records nothing, and neither do its buffers and machines. So
// callers need no switch to turn recording off.
//
// The package knows nothing about raft, files or screens. It imports no other
// package of this module, starts no goroutines and never sleeps. Package catalog
// defines the kinds.
package sm
