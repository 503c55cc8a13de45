// Package facts answers questions about a moment of a run with values. Each answer is derived here once, and the other packages of
// explain only select and word it. A view may have its own threshold, but not its own measurement.
//
// The package has no sentences, so it must not import package human. Texts in the values come from the recording, and are not yet
// safe to print.
//
// Simulations, real servers, logs and traces record different things. Ask [replay.Records] what a run has, not where it came from.
//
// # Add a cause
//
// Most causes take one derivation and one sentence. Every view then has them.
//
//   - For a slow write, follow the steps in internal/explain/latency/doc.go.
//   - For a follower that lacks entries, change LackOf in replication_lack.go and lackClause in internal/explain/narrate/words_lack.go.
//   - For a step-down, change StepDownAfter in leader_stepdown.go and whyStepsDown in internal/explain/narrate/election_stepdown.go.
//   - For a client's error, change ErrorOf in call_error.go and whyError in internal/explain/narrate/headline_errors.go.
//   - For a blocked main goroutine, change MainBlockerOf in node_blocker.go, and add a type: Blocker in internal/explain/latency/blocker.go.
//   - For a column or an event in the summary of a run, see internal/explain/periods/doc.go.
//
// If a cause looks into the past, a long run must keep the events that it reads: see replay/keyframe_selection.go.
//
// Name a cause only with evidence. Otherwise, say what was observed, and give a trigger "after" instead of "because". If the cause
// makes writes wait, let the experiments test it:
//
//  1. Draw its fault: generator.command in internal/testing/experiments/clusters_test.go.
//  2. Say which resource points to it: kindsBehind in internal/testing/experiments/blamed_test.go.
//  3. Run ".ci/long experiments".
//  4. To check its words in every view, add a case to TestBlame in internal/cli/output_blame_test.go.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - operation: an operation's times, its causes and its effects
//   - run: the options of a run, and what dqlite's test fixture adds to a trace
//   - call: a client's call: its attempts, its error, and what a stale read has missed
//   - entry: each node's copy of a log entry, what has stopped it, and its truncation
//   - commit: how far a write has got, and which voters its majority needs
//   - safety: whether an entry can still be lost, and how a node without it can become the leader
//   - fate: what has become of an entry or a failed write, and when that is final
//   - election: votes and their reasons, election timers, and elections that no node can win
//   - leader: why a leader steps down, transfers its leadership, or waits for a held disk
//   - replication: how far a follower lags, and why it does not get its entries
//   - network: whether nodes can reach each other, and what has become of a request and its answer
//   - node: what blocks a node's main goroutine or its shutdown
//   - disk: what a disk operation carries, what it waits for, and why it fails
//   - power: cached writes, and what a power cut takes
//   - snapshot: the files of a snapshot, and what a compaction leaves of the log
//   - fsm: what a state machine is doing, and what it has returned
//   - fault: what fault rules, changed variables and forged files have done
package facts
