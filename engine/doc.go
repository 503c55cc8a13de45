// Package engine runs a cluster in a process of its own and controls it from outside.
//
// [Start] starts the process and returns a [Session]. The session sends commands to the
// process and keeps the events that come back in a timeline. The process is the same
// program, started again. That is why main must call [MaybeDebuggee] first.
//
// The cluster needs its own process for three reasons. Runs are only reproducible if one
// goroutine runs at a time. The process can be paused while the user thinks. And if raft
// panics, the session still has everything that happened before.
//
// [Resume] returns a session at an earlier moment of a run. With [Checkpoints], it starts from a
// copy of the process, and repeats only the last part.
//
// The cluster itself is in package cluster.
//
// It also runs the user's Delve on a cluster's process.
//
// That process calls [awaitDelve] on the goroutine that is to be debugged. Another one then calls [delveProgram.Attach].
package engine
