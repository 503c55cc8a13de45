// Package truncation finds the faults that make raft truncate a log, and reads their result from the events.
//
// Every plan does the same: it keeps an entry from a majority, lets that majority elect a leader, and heals. [PlanFor] returns
// it as ordinary commands, in one of two forms:
//
//	truncate exec@1            cut n2 | n1 n3 ; run until leader n1 or leader n3 ; ... ; heal ; run until ...
//	truncate exec@1 wait=off   cut n2 | n1 n3 for=1m until=commit-term > 2
//
// The first form waits for each stage. A run records the commands of its plans, so stored runs repeat even if the plans change.
//
// The second form only injects faults, and the cluster heals by itself once the entry's fate is decided. Nothing is pending
// outside the cluster, so steps, breakpoints, branches and recordings need no state for it. The plan's note names its [Goal].
// A [Tracker] finds that note, and derives the [Progress] at any later moment.
//
// With acknowledged=, both forms first let the client be told ok, and make nodes forget the entry: see plan_forget.go.
//
// Either form may have to advance the clock before it can inject its faults, and breakpoints do not stop it meanwhile. A node that
// is down keeps its copy until it restarts. If a snapshot replaces the entry first, it is lost without a truncation.
//
// The package runs nothing. The cluster runs the first form, engine.Session the second, and the cockpit's menu words it.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - plan: the commands that lose an entry in each situation, and what else they lose
//   - planner: choosing and building a plan
//   - tracker: finding the injected truncations in a run
//   - progress: how far a truncation has come, why it is stuck, and its result
//   - step: where step and finish stop during a truncation
//   - words: sentences about plans, progress and refusals
package truncation
