package scenariotest

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Lives returns a random scenario whose entries outlive their leaders. It has 3 to 9 nodes, and some seeds have nonvoters or load.
// Each round interrupts a write with restarts, a cut or a bad disk, or leaves a node behind a snapshot.
// With two seeds in three, the last node then loses its disk once or twice, and catches up by a snapshot.
func Lives(seed uint64) string {
	r := rand.New(rand.NewPCG(seed, 1))
	nodes := 3 + int(seed%7)
	voters := nodes - r.IntN(3)
	var b strings.Builder
	say := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }

	say("cluster nodes=%d seed=%d leader=n1 TrailingLogs=2", nodes, seed)
	say("run until leader\nadvance 100ms")
	for n := nodes; n > voters; n-- {
		say("demote n%d\nadvance 100ms", n)
	}
	if seed%2 == 0 { // only the leader's next life can send this write
		say("write n1 set first 1\nrun until entry n1:2/%d stored", 3+nodes-voters)
		say("crash n1\nstart n1\nelect n1\nadvance 100ms")
	}
	if r.IntN(2) == 0 {
		say("client rate=2 set=1")
	}

	for round := range 3 {
		write := fmt.Sprintf("write leader set k%d 1 x%d\nadvance %dms", round, 2+r.IntN(2), 1+r.IntN(9))
		say("run until leader\nadvance 50ms")
		switch r.IntN(5) {
		case 0:
			say("%s\ncrash leader\nstart all", write)
		case 1:
			say("%s\ncrash all\nstart all", write)
		case 2:
			say("%s\ncut leader\nadvance 3s\nheal", write)
		case 3:
			say("fail append n%d count=1\n%s\ncrash all\nstart all", 1+r.IntN(nodes), write)
		case 4:
			say("crash n%d\nadvance 10ms\nrun until leader\n%s", nodes, write)
			say("write leader set more 1 x4\nadvance 300ms")
			for n := 1; n < nodes; n++ {
				say("snapshot n%d", n)
			}
			say("advance 100ms\ncrash leader\nstart all")
		}
		say("advance 4s")
	}

	for range (seed + 1) % 3 {
		say("crash n%d\nadvance 10ms\nrun until leader", nodes)
		say("write leader set late 1 x3\nadvance 300ms")
		for n := 1; n < nodes; n++ {
			say("snapshot n%d", n)
		}
		say("advance 100ms\nforge n%d empty\nstart all\nadvance 2s", nodes)
	}
	return b.String()
}
