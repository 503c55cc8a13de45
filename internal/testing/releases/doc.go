// Package releases builds raftscope with other releases of hashicorp/raft.
//
// Each subfolder is a module that pins one release and has no code. The test runs the scenarios of
// all known bugs on each of them, and writes the table in docs/reference/scenarios.md. It also checks their stacks,
// goroutines, variables and listings.
//
// # Support another release of raft
//
// Runs depend on raft's code, so a new version in the main go.mod can keep released runs from repeating. Add a build next to it:
//
//  1. Copy a subdirectory to VERSION. Change the first and the last line of its go.mod, and run "go mod tidy" there.
//  2. Run "go test ./internal/testing/releases -build VERSION -update".
//  3. Read raft's diff for what raftscope depends on. Private fields and function names are in engine/internal/peek and
//     engine/internal/tap. Log lines are in engine/probe, engine/record and internal/sidejobs/incident/serverlog. Raft's transport is
//     mirrored in engine/internal/simnet.
//
// No release after v1.7.3 is tested. To make one the default, first keep the old one here, and change the other go.mod files. The
// tests of the promises must pass unchanged. Then update the golden files, the line numbers of the known bugs, and what
// "git grep v1.7.3" finds.
package releases
