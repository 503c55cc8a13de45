// Package facts answers questions about a moment of a run with values. Each answer is derived here once, and the other packages of
// explain only select and word it. A view may have its own threshold, but not its own measurement.
//
// The package has no sentences, so it must not import package human. Each file answers one question. Texts in the values come from
// the recording, and are not yet safe to print.
//
// Simulations, real servers, logs and traces record different things. Ask [replay.Records] what a run has, not where it came from.
//
// # Add a cause
//
// Most causes take one derivation and one sentence. Every view then has them.
//
//   - For a slow write, follow the steps in internal/explain/latency/doc.go.
//   - For a follower that lacks entries, change LackOf in lack.go and lackClause in internal/explain/narrate/words_lack.go.
//   - For a step-down, change StepDownAfter in stepdown.go and whyStepsDown in internal/explain/narrate/stepdown.go.
//   - For a client's error, change ErrorOf in callerror.go and whyError in internal/explain/narrate/headline_errors.go.
//   - For a blocked main goroutine, change MainBlockerOf in blocker.go, and add a type: Blocker in internal/explain/latency/blocker.go.
//   - For a column or an event in the summary of a run, see internal/explain/periods/doc.go.
//
// If a cause looks into the past, a long run must keep the events that it reads: see replay/selection.go.
//
// Name a cause only with evidence. Otherwise, say what was observed, and give a trigger "after" instead of "because". If the cause
// makes writes wait, let the experiments test it:
//
//  1. Draw its fault: generator.command in internal/testing/experiments/clusters_test.go.
//  2. Say which resource points to it: kindsBehind in internal/testing/experiments/blamed_test.go.
//  3. Run ".ci/long experiments".
//  4. To check its words in every view, add a case to TestBlame in internal/cli/blame_test.go.
package facts
