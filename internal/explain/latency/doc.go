// Package latency says where the time of writes went, and what blocked them.
//
// Path is the critical path of one write, in a simulated run, on the wall clock or on real servers. The write may have
// succeeded, failed or still wait. Each [PathStretch] is its own work, or a wait with a chain of blockers that ends at the root:
//
//	s := latency.Last(latency.Path(v, exec))
//	s.Name()      // commit waits for n2's disk
//	s.Sentence()  // has waited 62 ms for n2's main goroutine, which is writing the later entry 7 to a slow disk (rule 1)
//	s.Operation() // append#9
//
// A write can meet one Cause in many stretches, so no stretch speaks for it. [Totals] adds them up, and every view words those sums.
// Waits has them without words. A Survey adds up the finished writes of a run part by part, and only keeps values.
//
// Every count of writes begins with their [FinishedAttempts], and every percentile comes from a [Histogram].
// An [Observer] gets the exact times of all waits, which package periods adds up. [CulpritsOf] names the causes of one write.
// A [DiskOperation] looks the other way, from an operation to those that wait for it.
//
// A [pathTracer] builds paths. It finds what a write waits for in each stage, and follows each wait to its root. During a stall, it
// also names the other followers that could have completed the majority. A [PathCache] shares that work among many writes.
//
// [BarSpans] divides the life of a machine into the spans of a bar, and [WaitRows] picks the waits that get a row in a tree. The
// screen, pictures and pages only differ in how they draw these.
//
// # Add a cause of a slow write
//
//  1. Add a [Resource] and its words: resourceWords in cause.go.
//  2. Use it where the tracer follows that wait, as node_disk.go does with [OnPersist].
//  3. If its sentence needs new words, add a type: Blocker in blocker.go.
//  4. Add a case to path_test.go, and a row to the table of causes in docs/reference/causes.md.
//  5. Let the experiments test it, as internal/explain/facts/doc.go describes.
//  6. If no link leads from the write to what it waits for, let long runs keep that: see replay/keyframe_selection.go.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - path: the critical path of one write: its stages, its retries, and its totals by cause
//   - cause: the resources that a write can wait for, and which of them made it slow
//   - blocker: what a chain of waits consists of, with the words for each blocker
//   - tracer: how a path is built, and how writes share and report their waits
//   - leader: the stages in which a write only depends on its own node
//   - node: waits for a node's main goroutine, disk or state machine, and for a paused process
//   - replication: waits for a follower: its requests, their retries, and its absence
//   - stall: times in which a leader lacks a majority, and what delays each late follower
//   - waiters: the reverse of a path: who waits for a disk operation
//   - survey: how the finished writes of a run are added up, part by part
//   - histogram: durations and their percentiles
//   - summary: the results of a survey as figures, text, JSON and lists of writes
//   - bars: the bars, the rows of waits and the time axis of a tree
package latency
