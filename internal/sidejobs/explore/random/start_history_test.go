package random

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/replay/grammar"
)

var seven = strings.Fields("n1 n2 n3 n4 n5 n6 n7")

// The commands must describe states that have the properties of figure 3 in the raft paper.
func TestForgedStatesAreLegal(t *testing.T) {
	var conflicts, snapshots int
	for seed := range uint64(500) {
		rnd := rand.New(rand.NewPCG(seed, 0))
		voters := 1 + rnd.IntN(5)
		p := newForgedHistory(seven[:voters+rnd.IntN(2)], voters)
		p.electPartialLeaders(rnd, 5, 3)
		var all []grammar.Forge
		for i := range p.nodes {
			f, ok := grammar.Recorded(p.nodes[i].forge(rnd, true).String()).(grammar.Forge)
			if !ok {
				t.Fatalf("seed %d: %+v gives no command", seed, p.nodes[i])
			}
			all = append(all, f)
		}
		for i, a := range all {
			if why := illegal(a, all, voters, i < voters); why != "" {
				t.Fatalf("seed %d: %s %s: %v", seed, a.Nodes[0], why, all)
			}
			if n := min(len(a.Terms), len(all[0].Terms)); a.Terms[n-1] != all[0].Terms[n-1] {
				conflicts++
			}
			snapshots += int(min(a.Snapshot, 1))
		}
	}
	if conflicts < 100 || snapshots < 250 {
		t.Errorf("only %d conflicting logs and %d snapshots", conflicts, snapshots)
	}
}

// illegal says why raft cannot have left a node like this, or returns "".
func illegal(a grammar.Forge, all []grammar.Forge, voters int, votes bool) string {
	last := func(f grammar.Forge) []uint64 { return []uint64{f.Terms[len(f.Terms)-1], uint64(len(f.Terms))} }
	var supporters, reached int
	for _, b := range all[:voters] {
		if slices.Compare(last(a), last(b)) >= 0 {
			supporters++
		}
		if b.Term >= last(a)[0] {
			reached++
		}
	}
	if reached <= voters/2 {
		return "has an entry of a term that can get another leader"
	}
	for _, b := range all {
		for i := range min(len(a.Terms), len(b.Terms)) {
			if a.Terms[i] == b.Terms[i] && !slices.Equal(a.Terms[:i], b.Terms[:i]) {
				return "breaks log matching"
			}
		}
		if votes && supporters > voters/2 && !slices.Equal(a.Terms[:min(len(a.Terms), int(b.Snapshot))], b.Terms[:b.Snapshot]) {
			return "can be elected, but lacks entries of a snapshot"
		}
	}
	return ""
}
