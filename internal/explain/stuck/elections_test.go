package stuck_test

import (
	"testing"

	"raftscope/internal/explain/stuck"
)

func TestNonvotersWithoutALeader(t *testing.T) {
	const (
		start    = "cluster nodes=4 voters=2 nonvoters=2 leader=n1\nrun until leader; advance 500ms; crash n1; "
		noLeader = "elections: the cluster has had no leader for 6 s: no voter is running, and "
	)
	for _, c := range []struct{ name, text, want string }{
		{"no voter", "crash n2; advance 6s", noLeader + "n3 and n4 are nonvoters"},
		{"one nonvoter", "crash n2; crash n3; advance 6s", noLeader + "n4 is a nonvoter"},
		{"one voter", "advance 8s", "elections: # elections in 8 s had no winner. Now only 1 of 2 voters is running, and n3 and n4 are nonvoters"},
		{"not for long", "crash n2; advance 900ms", ""},
		{"all are down", "crash n2; crash n3; crash n4; advance 6s", ""},
		{"a nonvoter starts first", "crash n2; crash n3; crash n4; advance 6s; restart n4; advance 100ms", ""},
		{"the voters are back", "crash n2; advance 6s; restart n1; restart n2; advance 100ms", ""},
	} {
		t.Run(c.name, func(t *testing.T) { expect(t, stuck.At(end(t, start+c.text)), c.want) })
	}
}
