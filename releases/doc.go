// Package releases builds raftscope with other releases of hashicorp/raft.
//
// Each subfolder is a module that pins one release and has no code. The test runs the scenarios of
// all findings on each of them, and writes the table in docs/reference/scenarios.md. It also checks their stacks,
// goroutines, variables and listings.
package releases
