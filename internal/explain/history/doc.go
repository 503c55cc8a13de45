// Package history checks whether the answers that clients got are linearizable: is there one
// order of all calls that explains every answer? Each call must take effect between its start
// and its answer. To the clients, the cluster then looks like one map on one computer.
//
//	history.CheckRun(ctx, view).WriteLines(os.Stdout)
//
// # How it works
//
// Each key is checked by itself:
//
//  1. The raft log suggests an order (order_log.go). If this order explains all answers, the key
//     is linearizable. The order is checked like any other, so a bug in raft cannot hide.
//  2. Otherwise, a few answers often contradict each other, and porcupine can prove that fast
//     (order_contradiction.go).
//  3. Otherwise, porcupine searches all orders (order_search.go).
//
// # Which calls count
//
//   - A call that was told ok took effect between its start and its answer.
//   - A read that was told an error had no effect. Nor had a write whose error rules out that it
//     was stored (stored=never). A refused cas says nothing about the value, because a deposed
//     leader may have refused it.
//   - Any other write may take effect at any time after its start, or never.
//   - A stale read promises nothing. It is left out and counted.
//
// Calls are ordered by their events, not by their times, because many events can happen at one
// instant.
//
// # What is not decided
//
// The check is limited by steps and memory, never by real time, so every computer comes to the
// same result. A key that needs more is "not decided". That can only happen if the order of the
// log does not explain its answers.
//
// A run that comes in windows gets a [LongChecker], which forgets old calls. If the order of the
// log does not explain one of its keys, only a contradiction among the newer calls decides it.
// If it has more keys than fit into memory, it is read several times.
//
// Nothing is decided after lost events.
//
// A key is "not checked" if the events do not say enough: the recording has no payload, a forged
// log writes the key, or a restore has set it back. The recordings of real servers are never checked.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - call: a client's call, and the keys and values in its request and its answer
//   - check: the check of a run and of each key, and what keeps a key from being checked
//   - order: the three ways to find an order of the calls, or to prove that there is none
//   - long: the check of a run that does not fit into memory
//   - verdict: the result as text, as a table of calls and as JSON, with the reason for a violation
package history
