// Package plainraft has only tests. They check what raftscope claims against hashicorp/raft without the simulator.
//
// # Known bugs
//
// These tests only use raft. Most run on the wall clock, over its TCP transport. A test passes if the bug is there.
//
// The tests only lose and delay messages, delay disk writes, restart nodes, and start elections.
// Raft intends none of the results:
//
//   - borrowed-term, snapshot-race: their reports are labeled as bugs.
//   - empty-commit: the paper commits up to the "last new entry".
//   - falling-term: the test shows the term going down, but not the second vote.
//   - late-answer: VerifyLeader is documented as a way to prevent stale reads.
//   - nonvoter-read: the leader's lease ignores non-voters.
//   - remembered-leader: TimeoutNow makes a node forget its leader on purpose.
//   - unknown-candidate, stuck-removal: the checks are deliberate, but the outage is a side effect.
//
// To run them elsewhere, copy this directory without the predictions into a module that requires hashicorp/raft. Replace
// tier.Patience there with a timeout.
//
// Raft's timeouts are an hour long, so that only the test decides what happens next. The flag
// -defaults uses raft's default timeouts instead. Then the tests need an idle machine.
//
// # Predictions
//
// Package evidence predicts from the files of an incident what raft will do. predictions_*.go make random incidents, start raft
// on copies of their files, and compare.
// advice_*.go also move, wipe or split the servers, and do what the advice for a recovery says.
package plainraft
