// Package locksim describes the lock service to raftscope. It is a package of its own, so that servers do not link raftscope.
package locksim

import (
	"context"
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
		if r.IntN(3) == 0 {
			return fmt.Appendf(nil, "owner job%d", r.IntN(2))
		}
		op := []string{"lock", "unlock"}[r.IntN(2)]
		return fmt.Appendf(nil, "%s job%d c%d", op, r.IntN(2), r.IntN(2))
	},
	Serve: func(ctx context.Context, n sim.Node) sim.Handler {
		return func(request []byte) (any, error) { return locks.Handle(n.Raft, n.FSM.(*locks.Table), request) }
	},
	Once: true,
}
