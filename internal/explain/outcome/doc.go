// Package outcome says what happened in a run, the worst first. Every summary begins with it:
//
//	No write succeeded for 2.49 s, from 3.039 to 5.532 s, after the crash of the leader n2 and n3. Clients got "node is down".
//
// [Of] builds it from the sums of package periods, before any table is fitted to a screen. It only has values.
//
// # Rules
//
//  1. After lost data and violations, items are ordered by what clients have suffered: see item_rank.go.
//  2. An item only quotes the events of the table that package blame links to its examples. That is no proof that the run
//     would be healthy without them, so they are worded with "after", never with "because". None is later than the harm.
//  3. A group is counted. If its members differ, the words say "mostly" or give a count.
//  4. A run with a handful of writes names them, and has no medians or percentages.
//  5. The cleanup of a test is no item, see testrun_end.go. A failed test also has an outcome up to its failure, see testrun_failure.go.
//  6. One incident has one item of each kind, see item_incidents.go. It leads to the write with its harm that waited longest, see examples.go.
//
// # Which faults an item quotes
//
// It quotes a fault that has done one of these to its examples:
//
//   - It has delayed or failed a write, or decided its fate.
//   - It has kept the leader from a majority. A membership change can count too. If one fault was enough, the others are left out.
//   - It has ended a leadership, or kept a follower behind.
//   - It has held up the elections, while no voter had a free way. See quotes.go.
//   - It has changed the files or variables of a node that lost a write or broke an invariant.
//   - It is a power cut that explains a violation, or the nosync before it.
//
// The commands of a truncation's plan count as one fault, if the truncation has happened. Nodes that crash together with a leader
// are quoted with it.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - outcome: the result for a run, what it leaves out, and its JSON
//   - item: how the harms of a run are collected, joined into incidents, and ranked
//   - calls: what sums cannot say about calls, and the errors of clients that only call one node
//   - writes: the items for stalled, slow and lost writes, and for a handful of named ones
//   - program: the items for panics, errors of stores, and state machines that answer differently
//   - testrun: the first failure of a test, and the cluster at its end
//   - examples: the calls that stand for an item, with their causes
//   - quotes: which faults and events an item quotes
//   - words: outcomes and items in sentences
package outcome
