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
package sim
