// Package dqlite reads the traces of dqlite, a database in C with a raft of its own. It turns them into the events of a
// recording.
//
// With LIBDQLITE_TRACE=1, dqlite prints a line whenever one of its state machines moves, and when one causes another:
//
//	LIBDQLITE[007529] 2026-11-22T11:04:27.362997056 007530 DEBUG   sm_obs               src/lib/sm.c:25  exec pid: 7529 sm_id: 2 START |
//	LIBDQLITE[007529] 2026-11-22T11:04:27.363211382 007530 DEBUG   sm_relate            src/lib/sm.c:31  apply-request-to-entry opid: 7529 dpid: 7529 id: 3 id: 4 |
//	LIBDQLITE[005966] 2026-11-22T11:02:17.948941122 005967 DEBUG   sm_attr              src/lib/sm.c:42  append-follower-attr pid: 5967 sm_id: 32 new_entries_nr 2 |
//
// A [Reader] needs little memory, however long the traces are:
//
//	r := dqlite.NewReader(file)
//	for {
//		events, err := r.Next()
//		if err == io.EOF {
//			break
//		}
//		...
//	}
//	kinds := r.Kinds()
//
// Only the whole trace shows which states the unknown machines have. To get the kinds before the events, read the trace twice.
// Both times, the events are the same. [Save] writes a recording.
//
// # Nodes and messages
//
// The lines about machines name no node, index or term. The other lines of dqlite's raft do, and become ordinary events: machines of
// the kinds node and append-rpc, subjects, and links whose roles say that they are inferred. A line passes three stages:
//
//   - The resolver finds its machine, and an event loop or a test fixture finds its node. A dqlite node has its own thread. In the tests of
//     dqlite's raft, all share the main thread. If a node's ID is unknown, it has the name of its thread.
//   - The reorder window sorts it by time. Meanwhile, later lines can say the ID of its node, or show that lines are missing.
//   - The writer follows each node's role and log, and matches messages. It holds its events back, until later lines have said the
//     terms of entries. A term that stays unknown is 0.
//
// Messages have no IDs. An arrival is linked to a send only if no other one in flight has the same nodes, term, previous index and
// count, and no line between them is known to be missing. One mistake remains possible: of two equal requests, the trace lacks
// the send of one and the arrival of the other.
//
// Derived machines need numbers too. If a machine has another number than in the trace, the attribute sm_id has the original.
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - reader: how traces are read, and the warnings about them
//   - line: how lines are parsed: those of machines, those of raft, and crash traces
//   - resolve: which machine and which node a line is about
//   - order: how lines are sorted by time, and where some are missing
//   - clock: how the clocks of several traces differ
//   - writer: how lines become events
//   - kind: the kinds of machines in a trace, known or inferred
//   - node: each node's role, log, configuration and cluster
//   - message: AppendEntries requests, as their senders and receivers see them
//   - save: how a recording is written
package dqlite
