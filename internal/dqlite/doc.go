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
// The trace does not say everything, so the events have this from its context:
//
//   - Machines keep their numbers: sm_id 2 is exec#2. If there are several processes, the numbers of the others continue, and
//     attributes have the original ones.
//   - The node of a machine is the thread that created it. Each dqlite node runs in one thread, and gets a new one when it
//     restarts. But in the tests of dqlite's raft, all nodes share one: the main thread of the test's process.
//   - An apply-request is caused by the exec that was running on its thread.
package dqlite
