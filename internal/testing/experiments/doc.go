// Package experiments tests what raftscope says about a run against what would have happened. It only has tests.
//
// Runs are deterministic, so a test can draw a cluster with faults, read the explanation, change one thing, and run it again.
// The tests compare typed values, not sentences. To try other clusters:
//
//	go test ./internal/testing/experiments -v -from 1000 -seeds 200
//
// # How a cause is judged
//
// TestCauses takes the cause of each slow phase, stall and stuck write, of the slow writes, and of the slowest one. It runs the
// cluster again without the faults and limits that this cause points to, and expects half the wait.
//
//   - Each named cause must point to a fault or limit. For an election or a backoff, that is the fault that triggered it.
//   - If other faults suffice too, up to two of them go as well. Without those, the named cause must still account for half the wait.
//   - A run that never had the cause has another past. So a claim also holds if the wait halves when the cause ends as that wait begins.
//   - Elections take a random time, so it does not count if the second run has no leader for longer. A write that met no election
//     is compared with one that met none either.
//   - The 10 ms of a healthy write do not count, and waits under 40 ms are not judged.
//   - Of the faults and limits that cause half of a run's waiting, nine in ten must be named.
package experiments
