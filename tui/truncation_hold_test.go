package tui

import (
	"testing"

	"raftscope/sm/catalog"
)

func TestHoldTruncationFromTheRowOfItsWrite(t *testing.T) {
	c := settled(t).keys("w", "enter", "s", "s", "X", "enter")
	for i := 0; i < 40 && len(c.at().Unfinished(catalog.Truncate)) == 0; i++ {
		c.keys("s")
	}

	c.keys("g", "H").types("advance 50ms")
	if removal := c.at().Newest(catalog.Truncate, ""); !removal.IsHeld() || !removal.Open() {
		t.Fatalf("H has not held it:\n%s", c.screen())
	}

	c.keys("g", "H").types("advance 50ms")
	if c.at().Newest(catalog.Truncate, "").Open() {
		t.Errorf("H has not released it:\n%s", c.screen())
	}
}
