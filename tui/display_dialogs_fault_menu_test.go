package tui

import (
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// sending returns a small cockpit in which two messages leave in the row of the cursor.
func sending(t *testing.T) *cockpit {
	t.Helper()
	c := liveCockpit(t, "cluster seed=1", 80, 24, "run until leader ; advance 200ms").keys("w", "enter", "3", "s", "s", "s", "s")
	c.shows("─entry 3─║›entry 3─")
	return c
}

func TestSelectedMessageStaysSelected(t *testing.T) {
	t.Parallel()
	c := sending(t)
	c.keys("x", "H", "x").shows("faults on AppendEntries to n3", "H  release")
	if c.keys("H"); len(c.at().Held()) > 0 {
		t.Errorf("the second x H has not released the message:\n%s", c.screen())
	}
	c.keys("x", "H", "left").shows("›entry 3─║─entry 3─")
	c.keys("x", "H", "x").shows("faults on AppendEntries to n1", "H  release")
	c.keys("esc", "right", "x").shows("faults on AppendEntries to n3")
}

func TestMenuOffersTheLateMessage(t *testing.T) {
	t.Parallel()
	c := sending(t).keys("x", "H", "x", "N", "shift+tab", "c")
	c.command("advance 3s")
	c.keys("x").says("› 1 release AppendEntries from n2 to n3")
	c.shows("release append-rpc#49", "It continues to n3")
	if c.keys("enter"); len(c.at().Held()) > 0 {
		t.Errorf("enter has not released the message:\n%s", c.screen())
	}
}

func TestTabGoesFromTopToBottom(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	press := func(c *cockpit, key string, want ...screenRegion) {
		t.Helper()
		for i, r := range want {
			if c.keys(key); c.focus() != r {
				t.Fatalf("%s number %d leads to region %d, want %d:\n%s", key, i+1, c.focus(), r, c.screen())
			}
		}
	}
	c := settled(t).keys("w", "enter", "f")
	press(c, "tab", regionCluster, regionSubject, regionExplain, regionWords, regionCluster)
	press(c, "shift+tab", regionWords, regionExplain, regionSubject, regionCluster)

	c = underLoad(t, 120, 36)
	press(c, "tab", regionCluster, regionSubject, regionWords, regionCluster)
	c.keys("down", "tab", "up", "up", "up", "up", "up", "enter")
	if w := c.subject(); !w.Known() || w.Kind().Model() != catalog.Exec {
		t.Errorf("enter has not opened a write:\n%s", c.screen())
	}
}

func TestStraightToTheTruncation(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	starts := []string{"advance 200ms", "write leader set x 1 ; step", "client rate=200 ; advance 100ms"}
	for _, first := range starts[:tier.Size(len(starts))] {
		begin := func() *cockpit {
			c := liveCockpit(t, "cluster seed=7", 80, 24, "run until leader", first).keys("X", "3")
			c.shows("◆ losing")
			return c
		}
		want := begin().stepThrough().truncation()
		for _, keys := range [][]string{{"f"}, {"s", "f"}, {"s", "s", "[", "[", "f"}} {
			c := begin().keys(keys...)
			if got := c.truncation(); got.Fate != replay.FateTruncated || got.EndAt != want.EndAt || got.Entries != want.Entries {
				t.Errorf("%s: %q ends with %+v, and steps with %+v:\n%s", first, keys, got, want, c.screen())
			}
		}
	}
}

func TestMenusNameTheirKeys(t *testing.T) {
	t.Parallel()
	c := settled(t)
	for key, want := range map[string]string{"L": "digit do it", "X": "1-9 lose that many new entries", "x": "letter do it"} {
		c.keys(key).shows(want)
		c.keys("esc")
	}
}

func TestLeaderForAName(t *testing.T) {
	t.Parallel()
	c := settled(t)
	for typed, want := range map[string]string{
		"stop leader": "stop n1", "freeze leader": "freeze n1", "disk leader full": "disk n1 full",
		"delay disk leader by=20ms": "delay disk n1 by=20ms", "cut leader | n2 n3": "cut n1 | n2 n3",
	} {
		c.keys(":", typed).says("enter runs " + want)
		c.keys("esc")
	}
	c.keys(":", "cut n1 | leader", "enter").says("expected another node")
	c.keys(":", "crash lea", "tab", "enter").shows("n1 ✗ crashed")
	c.keys(":", "crash leader", "enter").says("there is no leader")
}

func TestMenuOffersTheNodeInItsTitle(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader ; advance 200ms")
	c.command("cut n2 ; delay append n3 by=50ms")
	c.keys("w", "enter").command("advance 10ms")
	c.keys("x").shows("faults on n1  leader")

	c.keys("esc").selectRow("AppendEntries to n3").keys("x").shows("faults on AppendEntries to n3", "c  crash n3", "all faults on n1…")
	c.keys("D").shows("It has arrived, and there is no response yet. Press tab for the next one.")
	c.keys("c")
	if c.at().Node("n3").Up || !c.at().Node("n1").Up {
		t.Errorf("want only n3 to be down:\n%s", c.screen())
	}
}
