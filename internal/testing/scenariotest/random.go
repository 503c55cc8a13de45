package scenariotest

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Troubled returns a short scenario in which single writes meet faults. Some are lost, and some are committed by a later leader.
// The same seed gives the same scenario.
func Troubled(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 0))
	nodes := []int{3, 3, 5, 1, 4}[seed%5]
	var b strings.Builder
	say := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }

	say("cluster nodes=%d seed=%d", nodes, seed)
	for round := range 4 {
		say("run until leader")
		say("run for 50ms")
		node := fmt.Sprint("n", 1+r.IntN(nodes))
		before, after := "", ""
		switch fault := r.IntN(6); {
		case nodes == 1 || fault == 0:
			before = "delay append " + node + " by=30ms count=1"
		case fault == 1:
			before = "cut leader"
			after = "heal"
		case fault == 2:
			before = "crash " + node
			after = "restart " + node
		case fault == 3:
			before = "fail append " + node + " count=1"
		}

		say("write leader set k%d 1", round)
		say("run for %dms", 1+r.IntN(9))
		say("write leader set k%d 2", round)
		say("%s", before)
		say("run for 4s")
		say("%s", after)
		say("run for 2s")
	}
	return b.String()
}
