// Package experiments tests what raftscope says about a run against what would have happened. It only has tests.
//
// Runs are deterministic, so a test can draw a cluster with faults, read the explanation, change one thing, and run it again.
// The tests compare typed values, not sentences. To try other clusters:
//
//	go test ./internal/testing/experiments -v -from 1000 -seeds 200
//
// # How the table is checked
//
// TestClaims compares each cell of each period with a count from the raw events, and its waits with the paths of single writes.
// A survey of a row's time must give that row, and so must the sum of its halves. A run in windows must give the same table.
//
// # How a cause is judged
//
// TestCauses takes the shares of each slow period, what stuck writes wait for, and the causes of the slowest write. It runs the
// cluster again without the faults and limits that these point to, and expects that half of the blamed wait is gone.
//
//   - Each named cause must point to a fault or limit. For an election or a backoff, that is the fault that triggered it.
//   - If a rival fault suffices too, it goes as well. Without the rival, the named cause must still account for half the wait.
//     If the writes then end before that cause begins, later writes stand in for them.
//   - A run that never had the cause has another past. So a claim also holds if the wait halves when the cause ends as that wait begins.
//   - Elections take a random time, so it does not count if the second run has no leader for longer. A write that met no election
//     is compared with one that met none either.
//   - The 10 ms of a healthy write do not count, and waits under 40 ms are not judged.
//
// The test logs how many claims need each allowance, and has three limits:
//
//   - Every claim must hold, except for those of excusedClaims in causes_test.go. That list covers the first 200 seeds.
//   - Of the faults and limits that cause half of a run's waiting, nine in ten must be named.
//   - As a control, it also blames each other fault that is active at the time. Nine in ten of these blames must be rejected.
package experiments
