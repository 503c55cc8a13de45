package tui

import "testing"

func TestTheSourceViewSetsAVariable(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader", "advance 1s", "cut n1 | n2 n3")
	c.keys("6", "v", "down").shows("set a variable of raft on n1", "an entry is only committed once a majority")
	c.keys("enter", "enter").isFine()

	c.command("write n1 set x 1 wait")
	c.keys("1").shows("○ 2 copies", "○ safe", "✓ committed")
	c.command("advance 4s")
	c.says("Before that, you set n1's commitment.matchIndexes[n2] to 3")
}

func TestTheMenuExpiresATimer(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader", "advance 1s")
	c.keys("6", "l", "l", "x", "t", "1").isFine()
	c.says("since you made its heartbeat timer expire")
	c.hides("heard from no leader")

	c.keys("6", "x", "t", "1").isFine()
	c.says("election timer expire, which ends its election")
}

func TestAStartWarnsOfImpossibleTerms(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster start=off", 80, 24, "forge n1 terms=1,1,2", "forge n2 n3 terms=1,1")
	c.command("start all ; run until leader")
	c.says("forge n2 n3 term=2")
}
