// Package sim runs your own raft.FSM in raftscope's simulated cluster, on unmodified hashicorp/raft.
//
// Describe your application in an [App], and call [Test] to search it for bugs. [Use] and [raftscope/sim/cli] give you
// the whole debugger for it. The other names are the types that raftscope uses in the optional fields of App.
//
//	var App = sim.App{
//		New:     func(node, dir string) (raft.FSM, error) { return newFSM(), nil },
//		Command: func(r *rand.Rand) []byte { return fmt.Appendf(nil, "add k%d 1", r.IntN(5)) },
//	}
//
//	func TestFSM(t *testing.T) { sim.Test(t, App, 10*time.Minute) }
//
// Each cluster runs in a process of its own, which is your program, started again. So everything before
// the call of Test or Use runs once more for each cluster. All nodes of a cluster share its global variables.
//
// docs/your-system/fsm.md is the guide, and docs/reference/invariants.md lists what is checked.
//
// # How states are compared
//
// raftscope reads the state by reflection, including unexported fields:
//
//   - Nil equals empty. Times compare as instants, and errors as text.
//   - sync.Map, lists, binary trees, go-memdb, go-immutable-radix and the B-trees of Google and tidwall compare by their elements.
//     Name the links of your own binary tree left and right, or l and r. Otherwise, equal trees must also have the same shape.
//   - Locks, channels, functions, loggers, connections and *raft.Raft are skipped.
//   - So are fields that already differ right after New, such as a node's name. If a command changes such a field, the test fails.
//
// # Limits
//
//   - Early in a run, snapshots are tested after every command. Later, they are only tested after some.
//   - The spare state machines that test snapshots only get batches of one entry.
//   - Your own store only has to keep Log.AppendedAt if your Apply reads that field.
//   - A call of a handler does not count as a hang if it waits for a time.Timer that fires within 10 minutes.
//   - After a hang or a goroutine leak, the failing scenario is not shrunk.
//   - Clusters run one at a time if you set RAFTSCOPE_OUTPUT, or if Command keeps state between calls.
//   - On Linux, your code may block for 2 s of real time, compute for 5 s, and allocate 1 GiB. On other systems, it may take 20 s.
//   - The views show no message for a request that a handler forwards, and no queue inside the handler.
package sim
