package scenariotest

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftscope/replay"
)

// Elections returns a run in which random faults disturb the elections of 1 to 9 nodes. Equal seeds give equal runs.
func Elections(t testing.TB, seed uint64) *replay.Timeline {
	t.Helper()
	r := rand.New(rand.NewPCG(seed, 0))
	nodes := []int{3, 5, 3, 2, 4, 9, 3, 1, 5, 7}[seed%10]
	lines := []string{
		fmt.Sprintf("cluster nodes=%d seed=%d PreVoteDisabled=%t", nodes, seed+1, r.IntN(3) == 0),
		"run until leader",
		"delay fsm n1 by=1ms", // clear needs a rule
		"write leader set x 1",
		fmt.Sprintf("advance %dms", 1+r.IntN(12)),
	}

	if nodes > 1 && r.IntN(3) == 0 {
		lines = append(lines, "elect follower", fmt.Sprintf("advance %dms", 1+r.IntN(12)))
	}
	for _, i := range r.Perm(nodes) {
		lines = append(lines, electionFault(r, i+1, nodes))
		pause := []int{1, 3, 40, 900, 1700}[r.IntN(5)]
		lines = append(lines, fmt.Sprintf("advance %dms", pause))
	}
	lines = append(lines, "advance 12s", "heal", "clear all", "advance 4s")

	t.Log(strings.Join(lines, " ; "))
	return Lines(t, strings.Join(lines, "\n"))
}

// electionFault returns a command that disturbs the node with a number.
func electionFault(r *rand.Rand, number, nodes int) string {
	node := fmt.Sprint("n", number)
	var others []string
	for i := 1; i <= nodes; i++ {
		if i != number {
			others = append(others, fmt.Sprint("n", i))
		}
	}

	all := []string{"crash " + node, "crash " + node + " for=3s", "freeze " + node, "hold disk " + node, "delay disk " + node + " by=700ms"}
	if rest := strings.Join(others, " "); rest != "" {
		link := node + ">" + others[r.IntN(len(others))]
		all = append(all, "cut "+node+" | "+rest, "cut "+node+" > "+rest, "cut "+rest+" > "+node,
			"drop vote-rpc "+link, "hold prevote-rpc "+link, "delay vote-rpc "+link+" by=300ms")
	}
	return all[r.IntN(len(all))]
}
