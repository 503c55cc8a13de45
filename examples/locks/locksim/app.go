// Package locksim describes the lock service to raftscope. It is a package of its own, so that servers do not link raftscope.
package locksim

import (
	"fmt"
	"math/rand/v2"

	"github.com/hashicorp/raft"

	"raftscope/examples/locks"
	"raftscope/sim"
)

// App has two clients compete for two locks.
var App = sim.App{
	Name: "locks",
	New:  func(node, dir string) (raft.FSM, error) { return locks.NewTable(), nil },
	Command: func(r *rand.Rand) []byte {
		op := []string{"lock", "unlock"}[r.IntN(2)]
		return fmt.Appendf(nil, "%s job%d c%d", op, r.IntN(2), r.IntN(2))
	},
	Once: true,
}
