package stuck_test

import (
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
)

func TestNonvotersWithoutALeader(t *testing.T) {
	tier.Slow(t)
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

// A test can give up before the last voter has lost two elections.
func TestTooFewVotersInATest(t *testing.T) {
	run := servertest.Join(t, servertest.Record(t, servertest.Options{InTest: true}, func(c *servertest.Cluster) {
		c.Sleep(time.Second)
		c.Servers[0].Stop()
		c.Servers[1].Stop()
		c.Sleep(1100 * time.Millisecond)
		c.Fail(calls.Fail{Test: "TestA"}, time.Time{})
	})...)
	expect(t, stuck.At(stuck.End(run.View())), "elections: the cluster has had no leader for # s: only 1 of 3 voters is running")
}
