// Package debuggee is the program that runs in the cluster's process. It reads lines from an engine.Session, gives them to a
// cluster.World, and writes the events back. Package protocol defines what they say.
//
// In virtual time, this process has one processor, and a goroutine that waits for a mutex stops its clock. Before you change
// this package, read what keeps runs deterministic, in the comment of package cluster.
//
// # Files
//
//   - start.go prepares the process. system_*.go have what differs between systems.
//   - server.go runs the commands and writes the events. pipe.go reads and writes for it.
//   - report.go sends the status, and pulse.go a sign of life during a long instant.
//   - wall.go has what differs on the wall clock, and app.go and exit_*.go what a user's app needs.
//   - checkpoint.go leaves checkpoints.
//   - stacks.go answers an engine.StackReader, and trap.go waits for Delve.
//   - pauses.go pauses at random, to test that real time has no effect.
package debuggee
