package tui

import (
	"strings"
	"testing"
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
