// Package shrink makes a scenario shorter and simpler, as long as it breaks the same rule for the same cause.
//
//	result, err := shrink.Shrink(ctx, text, diagnosis.Class, shrink.Options{})
//
// It edits the best scenario so far, runs the candidate, and keeps it if knownbugs.Diagnose still
// reports the class. The same input always gives the same result.
//
// Raft's timeouts are random, so almost any edit changes who wins the next election. A candidate is
// therefore a plan, which its run adapts:
//
//   - Each command remembers the state of the nodes before it. If another node is in that state now,
//     the command goes to that node.
//   - If a command had a leader and now has none, the wait before it gets longer.
//   - Commands that are refused or have no effect are left out. So a restart goes with its crash.
//   - After the last command, the cluster runs until the rule breaks.
//
// What the run really did becomes the next scenario. When no edit works anymore, the edits are tried
// again with other random timeouts.
//
// The result keeps at least three nodes, and may not be the shortest scenario that exists.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - shrink: the entry point, its options and its result
//   - search: the order in which edits are tried
//   - edit: the edits that make a script shorter or simpler
//   - script: a scenario as the shrinker edits it
//   - lab: testing whether a script still shows the violation
//   - runner: running one script, and adapting it to what the cluster does
//   - rename: giving a command other nodes
//   - text: the resulting scenario, and the comments that explain it
package shrink
