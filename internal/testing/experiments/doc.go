// Package experiments tests what raftscope says about a run against what would have happened. It only has tests.
//
// Runs are deterministic, so a test can draw a cluster with faults, read the explanation, change one thing, and run it again.
// The tests compare typed values, not sentences. To try other clusters:
//
//	go test ./internal/testing/experiments -v -from 1000 -seeds 200
package experiments
