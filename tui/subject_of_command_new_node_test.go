package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

func TestAddNodeInThePast(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "advance 3s")
	c.command("add voter n4 wait; reload n4 TrailingLogs=5; print settings")
	c.shows("10240 on n1, n2 and n3; 5 on n4")
	c.keys("esc").command("goto 3s; client node=n4")
	c.shows(`got "n4"`)
	c.command("add nonvoter n4 wait; print settings")
	c.hides("5 on n4")
	if v := c.run().View(); strings.Join(v.Nodes(), " ") != "n1 n2 n3 n4" || v.Suffrage("n4") != "nonvoter" {
		t.Errorf("the branch has the nodes %v, and n4 is a %s", v.Nodes(), v.Suffrage("n4"))
	}
}

func TestNewNodeAndSnapshots(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).types("set a 1 wait ; add n4 wait")
	c.hides("TrailingLogs")
	c.types("snapshot leader wait ; add n5").says("n5 needs no snapshot: with TrailingLogs=10240")

	c.types("advance 1s").keys("x", "I").isFine()
	c.types("run until install@n6 DONE ; print settings").matches(`TrailingLogs +10240\b`)
}

func TestHintForANodeWithASnapshotLeadsToOne(t *testing.T) {
	t.Parallel()
	c := plain(t)
	c.command("add n4 with snapshot")
	c.types(linesIn(c.message(), hintPattern)[0]).types("run until install").isFine()
}
