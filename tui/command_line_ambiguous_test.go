package tui

import "testing"

func TestThePromptOffersBothMeanings(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader", "crash n3")
	events := c.run().Events()
	for line, both := range map[string][2]string{
		"set delay 10ms":  {"delay message all>all by=10ms", "write leader set delay 10ms"},
		"set theme light": {"theme light", "write leader set theme light"},
		"set load 5":      {"client rate=5 set=1", "write leader set load 5"},
		"get nodes":       {"print nodes", "read leader get nodes"},
		"del 1":           {"delete 1", "write leader del 1"},
		"recover n3":      {"recover n3", "restart n3"},

		"set r.commitIndex = 1": {"write leader set r.commitIndex 1", "corrupt raft n1 commitIndex=1"},
	} {
		c.command(line)
		c.shows("1  "+both[0], "2  "+both[1])
		c.keys("esc")
	}
	if c.run().Events() != events {
		t.Fatal("something ran before the user had chosen")
	}
	c.keys(":", "set load 5; recover n3; set load 7", "enter", "1", "2", "2").isFine()
	if v := c.at(); v.RunningClients() != 1 || !v.Node("n3").Up {
		t.Errorf("the choices gave %q", c.actions())
	}
	c.says("set load 7")
}

func TestHealSaysWhatRemains(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader")
	c.command("drop 50% ; cut n2 ; heal all")
	c.says("rule 1 (drop message all>all p=0.5). To end that, type: clear all")
	c.command("cut n2")
	c.keys("x", "0").hides("What remains")
}
