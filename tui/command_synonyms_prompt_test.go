package tui

import (
	"testing"

	"raftscope/internal/testing/tier"
)

func TestSynonymsAtThePrompt(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader", "advance 300ms")
	c.command("transfer n3 wait ; sleep 100ms ; isolate leader 1s")
	c.shows("cut n3 | n1 n2 for=1s")
	c.command("run 1s")
	c.shows("n3 is no longer cut off from n1 and n2, because the time is up")
	c.keys("u").shows("undid isolate leader 1s")

	c.command("goto -150ms ; restart leader")
	if v := c.at(); v.Node("n1").Life != 2 || v.Node("n3").Life != 1 {
		t.Errorf("the leader of that moment has not restarted: %+v", v.Node("n1"))
	}
}

func TestReleaseNeedsNoName(t *testing.T) {
	t.Parallel()
	c := plain(t).types("hold append n1 count=1 ; set x 1 wait")
	held := len(c.at().Held())
	c.types("release").isFine()
	if left := len(c.at().Held()); held != 1 || left != 0 {
		t.Errorf("%d operations were held, and %d still are", held, left)
	}
}
